"""Words of social care, health, police and school records that everyday lists do not hold."""

from services.redaction.detectors.wordlist import words

RECORD_WORDS = words(
    """a-level a-levels abdomen absconding acamprosate aciclovir acupuncture advisor advisors
    advisory airpods airtag alevel alevels alleyway allotment allotments ambulatory
    amitriptyline anaesthetics anaesthetist annually anorexia antabuse antibiotic
    antibiotics antidepressant antidepressants antihistamine antihistamines antipsychotic
    antipsychotics apnoea apnoeas aptamil arcade archery aripiprazole armchair armpit
    arraignment asexual asperger asperger's aspergers assemblies assembly asystole atheism
    atheist athletics atomoxetine attainment attic audi aupair authorised avoidant awol
    badminton badoo baggie bailiff bailiffs ballroom bandage bandages banister bannister
    bargains barista barnardo's bartender basket batman beans beclometasone bedbugs
    bedsharing bedsit befriending benzodiazepine benzodiazepines bibs bifida bimonthly
    bipolar bisexual blister blisters bluey boiler boisterous bong bonjela bored borough
    bottlefed bradycardia breast breastfed bridleway british broadband bronfenbrenner
    brownies brucellosis brushfield buddies buggy bulimia bungalow bunkbed burglar burglars
    bursary buttock buttocks buvidal cabin cadets calf callus cannabinoid cannabinoids
    cannula caravan caravans carbamazepine cbeebies cellar census centrepoint cerebral
    cetirizine chalet chapati chaplain chaplaincy chauffeur checklist cheekbone cheerful
    chickenpox childminding chiropractor chlorphenamine circulated cisgender clarithromycin
    clavicle cleft clingy clobazam clonic clozapine co-codamol co-dydramol cockroaches
    cocodamol codydramol coke collarbone collated colostrum comic competence compulsive
    concerta conjunctivitis conservatory contactpoint conversely cordial cornflakes cornish
    coronavirus coroner's corsa countersigned courier couriers coursework covid
    craniosynostosis creche crohn crohn's crohns croup crutch crutches cubs cuckooed
    cuckooing cul-de-sac curriculum curtain curtains custard cystic dealer dealers
    declarator defibrillator dejected delight deliveroo depo-provera detergent dictated
    dietitian dioralyte discord discretionary disengagement dishwasher disinfectant
    disruptive disseminated dissociative distraught disulfiram dodgeball domino's doorman
    drama driveway drowned drowning drowsy drums dryer dtap duchenne duloxetine dust dyadic
    dyscalculia dysplasia dysregulated dystrophy earlobe eastenders ecchymosis eclampsia
    ecomap ectopic egress elated elvanse embarrassed encephalitis encephalopathy encopresis
    enrichment ensuite epidural epipen erythromycin escort escorted escorts espranor estyn
    ethnic euphoric evening excited excrement expartner extradural extremism extubated
    eyebrow eyebrows eyelid eyelids fabricated faltering febrile fennel fentanyl festival
    fiance fiancee fibrosis fibula finalised findmy fingertip fingertips fireguard firstborn
    flatmate flatmates fleas flucloxacillin fluenza flustered foggy foil fontanelle foodbank
    forceps foreword fortnight fortnightly frantic frenulum frosty fruit frustrated furious
    garage gaslighting gastrostomy gaviscon gestational giggly gingerbread ginnel godfather
    godmother gonorrhoea governor governors grazed greenstick grievance grindr grumpy
    guanfacine guitar gumtree haemophilia haloperidol handyman hanukkah harvest hashtag
    hazardous hazards headbutt headbutted headship heater heel heels hep heparin hepatitis
    heritage heterosexual highchair hips hoarder hoarding hockey homicide homosexual hospice
    housemate housemates humanist humankind humid hydrocephalus hygienist hyperglycaemia
    hypernatraemia hyperthermia hypertonia hypnotherapy hypoglycaemia hyponatraemia
    hypothermia hypotonia hypoxia hypoxic impaired imperfecta impetigo implanon incredible
    infested inflicted intruder intruders intubated irate ironing irritable janitor jawline
    jeep jejunostomy jenga judo karpman kernicterus ketchup keyworker keyworkers kfc
    kitchenette klarna kneecap knuckle knuckles kooth lactulose lado laminate lamotrigine
    larder laxative laxatives lego lesbian leukaemia levetiracetam lino liquidlogic
    lisdexamfetamine litem literacy lithium livestream livestreamed lochia locksmith locum
    loft lollipop lorazepam lunar lymphoma magistrates maisonette makaton manx maslow
    massage mastitis matron matrons mayonnaise measles medikinet menb mencap mercedes
    mermaids metformin metropolitan mice microcephaly midazolam milkshake mirena miserable
    mmr mongolian montelukast monzo mortgage mosaic movicol mumps muscular muted naan
    naltrexone narrowboat nasogastric nationality nativity navel nebuliser nervosa nervous
    netball neuroblastoma neurodevelopmental neurodivergent neurodiverse neurosurgeon
    nexplanon niche nitazenes nitrazepam nitrous nominated noodles nostril nostrils oasys
    oblique obsessive obstetrician occipital ofcom omegle omeprazole onlooker onlyfans
    opiate opiates opioid opioids oppositional optometrist oramorph orthodontist orthopaedic
    orthopaedics orthoptist osteogenesis osteopath otitis oven overstayer overwhelmed oxfam
    oxide oxycodone paddling pagan painkiller painkillers palate pale palsy pampers panicky
    pansexual pantry papyrus parents parietal passerby pasta patrol pavilion paw pelvis
    penicillin pensive peppa perplexing petechiae petechial phlebotomist photocopied
    phototherapy physeptone piano pinched pinching piriton placenta placental plagiocephaly
    playgroup playpen pneumonitis podiatrist pokemon polite porch pornhub postmortem praevia
    pram pre-eclampsia precinct prednisolone preeclampsia prefect prefects promethazine
    psoriasis psychotherapist psychotherapy punctual punctuality quarterly radiator
    radiators radiographer radius rainbows rainy ranitidine ratified rats reconvened redbook
    reddit reflective reflux reg regulatory relief remorseful rescue restorative
    resuscitated retinoblastoma revolut ribcage rickets rizla rodents roll-ups roofer
    roommate rosh rota rotas rotavirus roti rounders rubella sabbatical sacristan
    sainsbury's sanctuaries sanctuary sausage sausages scab scabs scaffolder scapula
    schizoaffective scottish scouts sedative sedatives seesaw selfie selfies sendco sendiass
    sepsis septic septicaemia sexting sexuality shaky sharepoint shelterbox shin shins
    shisha shoot showman showmen showpeople sickle sims sis skateboard skatepark slavery
    sluggish smartphone smartphones smiley smirnoff smothered snicket snowy snus sombre
    sonographer soup specialist spider-man spina spiral spiritualist spitting splint squalid
    squalor squatter squatters staircase sternum steroid steroids stimulant stimulants
    stonewall stormy strand strands strattera strep streptococcus stroller strongbow
    subarachnoid subdued suboxone sudic sudocrem sulky sullen supine surrogacy suture
    sutures swaddling syllabus syphilis syringe syringes systemic systmone tachycardia
    taekwondo takeaway takeaways talipes tardy teammate telegram temazepam tennis tense
    terrace terraced tertiary thalassaemia theraplay threadworm thrive timid tinder tobacco
    toes tongue-tie tonic tonsil tonsillitis tonsils tourette tourette's tourettes
    tourniquet towpath tracheostomy trampette transcribed transgender traveller travellers
    tremulous tricycle trimester trimethoprim tuberculosis tumble twitch ukulele ulna
    unauthorised uncooperative unitary unsteady vacant vacuum vaisakhi valium valproate
    vaporiser varicella vauxhall venlafaxine ventilator ventouse vertebra vertebrae
    viability vinted violin vipor visor vitamin voice voicemail voicemails voicenote
    wardship warfarin warm weary weetabix welsh welt welts wetherspoons whooley whooping
    wifi windowsill windy witchcraft women's womens' wraparound x-ray x-rays xanax yogurt
    malodorous impetiginised verrucae eczematous vitiligo alopecia trichotillomania
    dermatillomania anisocoria nystagmus ptosis proptosis papilloedema hyphaema hypopyon otorrhoea
    haemoptysis melaena haematuria proteinuria ketonuria glycosuria polyuria polydipsia dysuria
    anuria paraphimosis balanitis varicocele cryptorchidism epididymitis gastroschisis exomphalos
    omphalitis hepatomegaly splenomegaly lymphadenitis quinsy epiglottitis bronchiectasis
    pneumothorax empyema atelectasis pericarditis endocarditis dextrocardia tetraplegia athetoid
    areflexia opisthotonus lordosis demineralised subgaleal subaponeurotic contrecoup gliosis
    encephalomalacia retinoschisis neutropenia thrombocytopenia medulloblastoma hyperkalaemia
    alkalosis rhabdomyolysis pellagra angioedema agonal lividity adipocere neonaticide filicide
    thrombophlebitis parenteral intramuscular suppository suppositories lozenge lozenges sachet
    sachets antiemetic antipyretic anticonvulsant anxiolytic neuroleptic buspirone flubromazepam
    psilocybin khat qat betel paan gutka kratom barbiturate barbiturates sandtray intercollegiate
    pica atopic tinea giardia shigella trichomonas bruxism legionella haemotympanum
    phytophotodermatitis coining resus bullous multiforme sclerosus lichen sclerae granuloma
    bloodspot straddle ammonia tipstaff demoted shorthold mortis varum genu mitrofanoff portacath
    ecchymotic blanching maculopapular papular vesicular pustular scaphoid protuberant distended
    peritonism introitus dorsal ventral volar zygomatic maxillary mandibular periorbital
    infraorbital supraorbital frenula coronal lambdoid sagittal metopic hemihypertrophy
    macroglossia micrognathia retrognathia hypertelorism epicanthic clinodactyly dysmorphic
    dysmorphism syndromic consanguineous proband karyotype microarray exome mosaicism monosomy
    aneuploidy cachectic cachexia rachitic bowing hypocalcaemia hypophosphataemia amylase lipase
    prothrombin thromboplastin eosinophils monocytes reticulocytes haemoglobinopathy haemolysis
    haemolytic spherocytosis carboxyhaemoglobin ethanol methanol ethylene glycol cannabidiol
    norketamine nordiazepam oxazepam ischaemia ischaemic anoxia anoxic infarct thrombus embolus
    aneurysm polyp polyps nodule nodules lipoma fibroma papilloma callosity bunion keloid keloids
    striae telangiectasia livedo reticularis acanthosis nigricans folliculitis intertrigo
    seborrhoeic pityriasis rosea versicolor psoriatic urticarial angular cheilitis stomatitis
    pericoronitis caries cariogenic hypodontia amelogenesis enamel dentine pulpotomy sealants
    externa mastoiditis sinusitis pharyngitis tracheitis bronchospasm bronchodilator nephrostomy
    cystoscopy laparoscopy laparotomy colonoscopy appendicectomy tonsillectomy adenoidectomy
    herniotomy orchidopexy osteotomy arthroscopy craniotomy craniectomy shunt ventriculostomy
    arthralgia myalgia cephalgia otalgia odynophagia dyspnoea dysarthria apraxia hyperlexia
    palilalia coprolalia alexithymia anhedonia dysthymia cyclothymia hypomania hypomanic euthymic
    dysphoric labile circumstantial olfactory gustatory catatonia catatonic akathisia dyskinesia
    tardive extrapyramidal parkinsonism oculogyric serotonergic anticholinergic
    linea nigra hyoid epiglottis thymus pericardium myocardium endocardium aortic atrium atria
    mitral tricuspid bronchus lobar hilum hilar pleura mediastinum duodenum jejunum caecum sigmoid
    mesentery mesenteric omentum peritoneum retroperitoneal testis epididymis prostate talus
    calcaneus metatarsal metatarsals phalanx phalanges metacarpal metacarpals manubrium xiphoid
    costochondral vertebral ilium ischium pubis acetabulum sphenoid ethmoid calvarium dura dural
    arachnoid cerebrum cerebellum pons medulla hippocampus thalamus hypothalamus callosum
    parenchyma cortex cortical subcortical axonal uncal effacement sulci gyri sternocleidomastoid
    trapezius deltoid biceps triceps quadriceps hamstring gastrocnemius gluteal gluteus masseter
    temporalis platysma fascia fascial meniscus synovial bursa cruciate vitreous macula fovea
    choroid corneal conjunctiva lacrimal cochlea ossicles tragus helix lobule auricle auricular
    turbinate uvula palatal parotid salivary histological haemosiderin siderophages macrophages
    macrophage osteoarticular necropsy autolysis putrefactive tardieu wedging diastatic angulated
    sclerosis lucency lucent radiopaque hyperdense hypodense isodense artefact
    wt ht hb mmol mortem decant decants decanted decanting brokerage playworker playworkers
    adjutant padre guardroom regimental cardholder hypo hypos abx sats resps bili plts cryo fent
    midaz infusion infusions cannulated ventilating extubation reintubated paralegal ophthalmic
    biochemical gene genes genome genomic exome cochlear methane mamba bugle
    nank bando trapping boydem citric resin mkat shrooms tusi xans vallies pregabs
    gabbies cunch smartwhip smartwhips ket epilepticus necrotising enterocolitis periventricular
    leukomalacia complicating
    abstinent amulet anhedonic anogenital anointing aqeeqah arraigned ascites ataxic
    atresia babysat belligerent blindcord bmxing brachycephalic callipers capacitous
    capoeira casket catastrophising challah chargesheet charring cheder chlamydial cladding
    collusive colposcope comedown confirmatory congealed craniotabes crepitus curdled cystogram
    decamped decerebrate decorticate degloving dyscalculic dyslexic dystonic echolalic
    encopretic enuretic erythrodermic euthymia fingermark firepit flashover fossa fourchette
    garrulous gastrojejunal ghusl gonococcal gouching hairpulling havan heelprick herpetic hifz
    hyperreflexia hypophosphatasia hypostasis hypotonic incapacitous incised insomniac
    intentionality janaza jinn juju kesh khatna kippot laryngomalacia longboarding macrocephalic
    mahram marasmic meningitic microcephalic microcytic mikveh monosyllabic monoxide
    mundan navicularis nikkah normotensive notch obtunded ogbanje omphalocele opisthotonic
    orthorexic osteopenic otoacoustic paraffin parasuicidal pediculosis peekaboo peripatetic
    peristalsis phonological photophobic plagiocephalic powerlifting purdah pylorus refurb
    rehoused rhonchi rigidity ruqya scabetic scaphocephalic sheitel shomer shortfall
    steristripped suctioned surah surfactant synagogue taraweeh tarot tasbih taweez titrated
    totem tracheomalacia transferrin turgor tympanogram ululating uncarpeted uncontactable
    unrousable urodynamics velopharyngeal venepuncture wiccan wudu
    dopplers gloop hydrocarbon hydrocarbons keywork pagers perimetry spalling spidergram
    spidergrams spuds tacho tachograph touchline touchlines kit kits
    clergy clergyman clergywoman covenant covenants econ frais fromage hymns liturgy ordination
    pews wetpour
    budgies creditors debtors preemie tube tubes verminous
    abductor achalasia achondroplasia acneiform adductor adenitis adenoidal adnexal adrenarche
    aerophagia agenesis agnosia agranulocytosis albinism allodynia amniotic anasarca anastomosis
    anencephaly angiogram anhidrosis aniridia anisometropia anorectal anosmia antalgic
    anthropometry antiepileptic antifungal antihypertensive antiretroviral antispasmodic aphakia
    aphonia aphthous aplasia aplastic appendicular areola arteriovenous arthrogryposis
    aspergillosis asphyxial asplenia astrocytoma atheroma athetosis atopy atrial
    atrioventricular auscultate autoimmune autosomal avascular azoospermia bacteriuria bariatric
    barotrauma basilar bicornuate bicuspid bifid biparietal biphasic blepharitis borborygmi
    bradykinesia bronchomalacia bulbar bullae bursitis calcaneal calcaneovalgus calcinosis
    calculi candidiasis carbuncle carotid cartilaginous cataract catecholamine caudal cerumen
    cervicitis chalazion chemosis choanal cholangitis cholecystitis chondromalacia chordee
    choreiform chorioretinitis chylothorax ciliary circumferential circumoral cirrhosis
    clavicular clitoral coagulase colitis collagen comedones condylar condyle condylomata
    contralateral copropraxia corticosteroid costochondritis craniofacial craniopharyngioma
    cremasteric cricoid cuboid cystitis cytotoxic dacryocystitis dactylitis debride debridement
    decubitus dehiscence demyelinating depigmented dermatome dermatomyositis dermatophyte dermis
    dermographism dermoid detrusor diaphoresis diaphragmatic diaphysis diastasis diastema
    diathermy diathesis diplopia discoid diuresis diverticulitis dizygotic dorsiflexion
    dysaesthesia dysautonomia dyschezia dysgenesis dysmetria dysmorphia dysmotility dyspareunia
    dyspepsia dysphonia dysplastic dysraphism dyssynergia echopraxia ectodermal ectropion emesis
    emetic encephalocele endometrial endometriosis endometritis endoscopic endotracheal enteric
    enteritis enterobiasis entropion eosinophilia ependymoma epicondyle epidermal epidermis
    epidermolysis epigastric epileptiform epiphora epiphysis epispadias epithelial epithelium
    equinovarus equinus erysipelas erythroderma euthyroid exanthem exfoliative exophthalmos
    exostosis expectorant expiratory faecalith fasciitis fibromyalgia flexion flexor flexural
    follicular fontanel foreskin frontonasal fulminant furuncle gallstones ganglia ganglion
    gastritis gastroparesis gavage genotype gingiva glabella glenoid glioma glomerular
    glomerulonephritis glossitis glycogen goitre granulomatous guttate gynaecomastia
    haemarthrosis haematochezia haemophilus haemorrhagic haemostasis halitosis hallux hamartoma
    helicobacter hemianopia hemiparesis hemivertebra hepatoblastoma hepatotoxic herpangina
    herpeticum heterochromia heterozygous hidradenitis hirsutism histamine histiocytosis
    holoprosencephaly homocystinuria homozygous hordeolum humeral hydramnios hydronephrosis
    hydrops hyperalgesia hypercapnia hyperhidrosis hyperinsulinism hyperkeratosis hyperphagia
    hyperplasia hypersomnia hypertrichosis hypertrophic hypnagogic hypnopompic hypochondriasis
    hypochromic hypogonadism hypoparathyroidism hypopituitarism hypothalamic hypothenar
    hypsarrhythmia ichthyosis ictal imperforate incisal incisional inotrope inotropes
    inspiratory interictal interphalangeal interstitial intrathecal ipsilateral iritis ischial
    isotonic jugular keratin keratitis keratoconus keratosis kerion ketosis ketotic koilonychia
    kyphoscoliosis labyrinthitis laparoscopic laryngospasm lavage lentigo leucocytosis
    leukoplakia ligamentous lissencephaly lumbosacral lymphangioma lymphoblastic lysosomal
    macerated macrocytic malignancy malunion mastocytosis meatus megacolon melanin melanocytic
    melasma menarche meningeal meninges meningism meningocele metastases metastatic metatarsus
    microbial micronutrient microphthalmia microtia miliaria miosis mitochondrial mittelschmerz
    monocular mononucleosis monozygotic morbilliform motility mucocele mucolytic
    mucopolysaccharidosis mucosal mucositis myalgic myasthenia mycobacterium mydriasis myelin
    myelitis myeloid myeloma myelomeningocele myocardial myofascial myositis myotonic myringitis
    necrotic nephritis nephroblastoma nephrocalcinosis nephrotic neuritis neurogenic neuronal
    neuroplasticity neurotransmitter neutropenic nocturia nodular normothermic nummular
    nystagmoid oculomotor odontogenic oesophagitis oestradiol onycholysis onychomycosis
    onychophagia ophthalmia ophthalmoscope orchitis orthopnoea orthostatic osmolality osmotic
    osseous osteochondritis osteochondroma osteomalacia osteosarcoma ototoxic paediculosis
    palatine pancreatitis pancytopenia papillary paracentesis parainfluenza paranasal paraspinal
    paravertebral paresis parotitis patellar patellofemoral patency pectoral pectus pedunculated
    pemphigus peptic percutaneous periodontitis perioral periosteum peritoneal pessary
    phalangeal phenotype phlebitis photosensitive photosensitivity physeal pigmentary pilonidal
    pinnae plantarflexion plasmodium pleuritic pneumatosis pneumomediastinum poliomyelitis
    polyarticular polycystic polymicrogyria polyphagia polypharmacy polysomnogram porphyria
    postprandial postural prepubertal prepuce priapism primordium proctitis progestogen
    prostaglandin pruritic pseudoseizure pseudoseizures psoas psychotropic pterygium pubarche
    pubertal pudendal pulsatile punctate punctum pupillary purulent pyelonephritis pyoderma
    pyogenic pyuria quadriparesis radicular radiographic radiolucent ranula recurvatum
    refractive regurgitant retinitis retinol retractile retroverted rhabdomyosarcoma rhesus
    rhinosinusitis rotator sacroiliac salpingitis sarcoidosis sciatic scleral scleroderma
    sclerotic scotoma sebaceous sebum serological seroma seronegative seropositive
    serosanguinous sesamoid sialadenitis spondylitis spondylolisthesis spondylolysis squamous
    staphylococcal steatosis sternomastoid stertor stertorous subclavian subcostal subglottic
    submucous subungual sulcus suppurative supraclavicular suprasternal sutural synaptic
    syncopal synechiae synostosis synovitis syphilitic syringomyelia syrinx tamponade tarsal
    temporomandibular tendinitis tendonitis tenesmus teratogen teratogenic teratoma tetany
    thalamic thelarche thoracolumbar thrombin thrombocytosis thrombophilia thyroglossal
    thyroiditis thyrotoxicosis tonsilloliths toxoid transcutaneous transdermal transvaginal
    trichobezoar trigeminal trigonocephaly trismus trochanter trophic tuberculin tuberosity
    tuberous ulcerative urachus urate urethritis urobilinogen urogenital urosepsis uveitis vagal
    vaginismus vaginitis vaginosis valgus valvular varices varicose vasculitis vasodilator
    vasovagal vibrissae viscera vulvitis xerosis xerostomia xiphisternum zoonotic zygote"""
)
