"""Names of makes, medicines, methods, systems and charities that single nobody out.

Written for this project from general knowledge; ``public_names`` holds what everybody knows, this
what a ward, a school office, a police station or a high street knows. A word that is also
somebody's name stands here only in a phrase ("pandora bracelet").
"""
# ruff: noqa: E501 - running lists

from __future__ import annotations

from services.redaction.detectors.wordlist import words


def _phrases(text: str) -> frozenset[str]:
    return frozenset(phrase.strip() for phrase in text.replace("\n", " ").split("|"))


# On prescriptions, in cupboards and on drug charts.
MEDICINES = words(
    """duraphat fluorigard corsodyl jelonet pregabalin gabapentin sertraline citalopram mepitel mepilex mepore inadine tegaderm opsite melolin steri-strips steristrips dermabond comfeel duoderm flamazine hypafix micropore tubigrip viscopaste
    adalimumab adcal adizem advagraf aerochamber airomir alimemazine allevyn alprazolam alvesco amantadine ambrisentan amikacin aminophylline
    amisulpride amitriptyline amphotericin anapen anbesol apidra aquacel arcoxia aricept atrovent avamys aveeno avonex aymes azilect azopt bactroban
    balneum baraclude basiliximab beclomethasone bendroflumethiazide benperidol benserazide benzylpenicillin bepanthen betahistine betnovate bexsero
    bimatoprost biotene botox bricanyl brivaracetam briviact bromazolam buccolam budenofalk bumetanide buprenorphine bupropion byetta calcipotriol
    calcitriol campral canagliflozin cannabidiol captopril carbachol carbimazole carbocisteine carbomer carboplatin carboprost cardura carobel
    carvedilol caspofungin cavilon cefaclor cefotaxime cefradine ceftazidime cefuroxime cephalexin cerazette cetraben chlorhexidine chloroquine
    chlorpheniramine chlorpromazine ciclosporin cimetidine cipralex circadin clarityn clexane clinitas clomipramine clopixol clozaril colecalciferol
    colestyramine colief colofac comirnaty convulex corsodyl cosmocol creon cyclogest cyproterone dabigatran dalacin dalivit dalteparin dapagliflozin
    deltacortril dentinox depakote depixol depo-medrone dermol desloratadine desogestrel dexamfetamine dextrose dianette diconal differin digoxin
    dihydrocodeine diltiazem diphenhydramine diprobase dipyridamole docusate donepezil dosulepin dothiepin doublebase dovobet doxazosin doxepin
    dulcolax dupilumab dupixent dutasteride dymista edoxaban efexor effexor elocon emerade emollin empagliflozin enalapril enbrel entocort entresto
    epaderm epanutin epiduo epilim epinephrine eplerenone eprex equasym ergocalciferol ergometrine esbriet eslicarbazepine esomeprazole espranor
    estradiol etanercept ethambutol ethosuximide etizolam etonogestrel etoricoxib eucreas eumovate evorel exenatide ezetimibe famotidine felodipine
    femodene fenofibrate fexofenadine finasteride flecainide flixonase flixotide fluconazole fludrocortisone flumazenil flupentixol fluphenazine
    flurazepam fluticasone fluvoxamine forceval fortini fortisip fosfomycin fostair fragmin frisium fucibet fucidin fultium furosemide fybogel
    galantamine gamolenic gardasil gaviscon gedarel gentamicin germolene glibenclamide gliclazide glimepiride glucagon glucogel glucojuice glucophage
    glycerol glycopyrronium glypressin granisetron halcion haldol hedrin heminevrin hiprex humalog humira humulin hydralazine hydroxocobalamin
    hydroxychloroquine hydroxyzine hyoscine hypnovel ibandronic ibugel imigran imipramine imodium imuran indapamide indometacin infanrix infliximab
    innohep instillagel insulatard intuniv ipratropium irbesartan isoniazid isosorbide isotretinoin itraconazole ivabradine ivermectin jaydess jext
    kaftrio kalydeco kenalog kendamil keppra ketamine ketoconazole ketoprofen ketotifen kliovance kwells kyleena labetalol lacosamide lamictal lamisil
    lantus largactil latanoprost laxido leflunomide lemsip lercanidipine letrozole leuprorelin levemir levetiracetam levocetirizine levofloxacin
    levomepromazine levonelle levonorgestrel levothyroxine librium lidocaine linagliptin linctus linezolid liothyronine lipitor liraglutide lisinopril
    livial lixisenatide loestrin lofepramine logynon loperamide loprazolam losartan lucette lumigan lurasidone lustral lyclear lymecycline lyrica
    magnaspartate marevan marvelon mebendazole mebeverine medroxyprogesterone mefenamic mefloquine melperone memantine menitorix menveo mepacrine
    mephedrone mercaptopurine meropenem mesalazine metanium metaraminol methenamine methocarbamol methotrexate methyldopa methylprednisolone
    metolazone metoprolol mifepristone migraleve millinette minocycline minoxidil misoprostol moclobemide modafinil modecate mometasone morphgesic
    motilium mounjaro moxonidine mupirocin mycophenolate nabilone naftidrofuryl naloxone naproxen naramig naseptin natalizumab natecal nebivolol
    nefopam neocate neurontin nicorandil nicotinell nifedipine niquitin nitazene nitromin nizatidine norethisterone norgeston noriday nortriptyline
    novofine novomix novorapid nozinan nurofen nutramigen nutrizym nuvaring nuvelle nystan nystatin nyxoid octreotide ofloxacin oilatum olmesartan
    omacor orlistat oseltamivir ovex ovranette oxazepam oxcarbazepine oxybutynin oxycontin oxynorm oxytetracycline oxytocin ozempic pabrinex
    paediasure palforzia palivizumab pancreatin pantoprazole parecoxib pediacel penicillamine pentasa peptac periciazine perindopril perphenazine
    pethidine phenelzine phenergan phenobarbital phenobarbitone phenoxymethylpenicillin phenytoin phosphenytoin picolax pilocarpine pimecrolimus
    pimozide pioglitazone piperacillin piriteze piroxicam pitocin pivmecillinam pizotifen plaquenil plavix posaconazole pramipexole prasugrel
    pravastatin praziquantel prazosin prednisone pregaday pregnacare prenoxad prevenar priadel priligy primidone primolut procainamide
    prochlorperazine procyclidine prograf proguanil propafenone propantheline propess propofol propranolol propylthiouracil prostin protamine prozac
    psyllium pulmicort pyrazinamide pyridostigmine pyridoxine questran quinapril quinine quinoderm qvar rabeprazole ramipril rapamune rapilysin
    reagila reboxetine relvar remicade remifentanil renitec repaglinide repevax requip revaxis rifampicin rifaximin rigevidon riluzole risedronate
    risperdal ritonavir rituximab rivastigmine rizatriptan roaccutane rocaltrol ropinirole rosuvastatin rotarix rotigotine rufinamide rybelsus sabril
    sacubitril salamol salbutamol salicylate salmeterol saxagliptin saxenda selegiline semaglutide senokot septrin seretide seroquel sertindole
    sevelamer sevoflurane sevredol sildenafil simeticone simvastatin sinemet singulair sirolimus sitagliptin slenyto slynd snufflebabe solifenacin
    solpadol somatropin sotalol spiriva sporanox stalevo stelazine stesolid stiripentol strepsils subutex sucralfate sudafed sulfasalazine sulpiride
    sultamicillin sumatriptan surmontil suxamethonium symbicort synacthen synagis syntocinon syntometrine tacrolimus tadalafil tambocor tamiflu
    tamoxifen tamsulosin tapentadol taptiqom tazocin tegretol teicoplanin telfast telmisartan temgesic tenecteplase tenofovir tenormin terbinafine
    terbutaline teriflunomide tetracycline tetralysal theophylline thiamazole thiopental thyroxine tibolone ticagrelor timodine timolol tinidazole
    tinzaparin tiotropium tizanidine tobradex tobramycin tocilizumab tolterodine topamax topiramate toujeo tradorec tranexamic tranylcypromine
    travoprost trelegy tresiba tretinoin triamcinolone trifluoperazine trihexyphenidyl trimbow trimipramine trintellix triptorelin trulicity trurapi
    twinrix tylex ulipristal uniphyllin urdox ursodeoxycholic utrogestan valaciclovir valganciclovir vallergan valsartan vancomycin varenicline
    varilrix vedolizumab ventolin verapamil vermox vesicare viagra victoza videne vigabatrin vimpat vivotif voltarol voriconazole vortioxetine vyepti
    wegovy xaggitin xagitin xalatan xarelto xenical xeomin xeplion xolair xylometazoline yasminelle zaditen zafirlukast zanamivir zanidip zelleta
    zimovane zineryt zithromax zoladex zolmitriptan zolpidem zomig zomorph zonisamide zopiclone zovirax zuclopenthixol zyban zydol zyprexa zyrtec
    zofran rocuronium hartmanns plasma-lyte plasmalyte nalmefene losec infatrini galfer vaxelis mmrvaxpro priorix nirsevimab protopic permethrin
    paliperidone benzatropine olbas atracurium vecuronium etomidate thiopentone hypostop mannitol spironolactone adenosine omalizumab genotropin
    decapeptyl desmopressin desmomelt nitrofurantoin trimethoprim metronidazole doxycycline adapalene implanon hemabate
    atosiban enoxaparin ferinject monofer butec palexia diclofenac celecoxib lisdexamfetamine matoride xenidate affenid tranquilyn guanfacine
    clonidine piracetam perampanel diacomit epidyolex fenfluramine maxijul duocal fresubin ensure nutriprem neosure peptijunior pregestimil alfamino
    comformil similac gaviscon-infant
    abacavir abatacept abiraterone acarbose acebutolol aceclofenac acenocoumarol acetazolamide acitretin aclidinium afatinib aflibercept agomelatine
    albendazole alectinib alemtuzumab alfacalcidol alfentanil alfuzosin alirocumab aliskiren almotriptan alogliptin alprostadil alteplase
    amifampridine amiloride amlodipine amoxapine ampicillin amsacrine anagrelide anakinra anastrozole anidulafungin apomorphine apremilast aprepitant
    argatroban artemether articaine asenapine asparaginase atazanavir atezolizumab atovaquone avanafil avatrombopag axitinib azelastine aztreonam
    baricitinib bedaquiline belimumab bempedoic benralizumab bevacizumab bezafibrate bicalutamide bictegravir bilastine bivalirudin bleomycin
    bortezomib bosentan brexpiprazole brigatinib brinzolamide bromocriptine buclizine burosumab busulfan cabergoline cabotegravir calamine cangrelor
    capecitabine capreomycin carbetocin carfilzomib cariprazine carmustine cefazolin cefepime cefixime ceftaroline celiprolol cenobamate cerliponase
    certolizumab cetuximab chlorambucil chlortalidone cholestyramine cidofovir cilostazol cinacalcet cinnarizine cisatracurium cisplatin cladribine
    clindamycin clobetasol clobetasone clofazimine clomethiazole clomifene co-beneldopa co-careldopa co-fluampicil co-trimoxazole co-magaldrox
    cobicistat colchicine colesevelam colistimethate crisantaspase crizotinib cyclopentolate cyclophosphamide cycloserine cyproheptadine cytarabine
    dabrafenib dacarbazine daclizumab dactinomycin danazol dantrolene dapoxetine dapsone daptomycin daratumumab darbepoetin darifenacin darunavir
    dasatinib daunorubicin deferasirox deferiprone degarelix delafloxacin demeclocycline denosumab desferrioxamine desflurane deutetrabenazine
    dexmedetomidine dexrazoxane dextromethorphan dicycloverine didanosine difelikefalin dithranol docetaxel dolutegravir dopamine doravirine
    dorzolamide doxapram doxorubicin dronedarone droperidol dulaglutide durvalumab efavirenz elagolix eletriptan eltrombopag elvitegravir
    emtricitabine enzalutamide ephedrine epirubicin epoetin epoprostenol eprosartan eptifibatide erenumab eribulin erlotinib ertapenem ertugliflozin
    esketamine esmolol estriol ethinylestradiol etidronate etravirine everolimus evolocumab exemestane febuxostat fesoterodine fidaxomicin filgrastim
    fingolimod flavoxate fludarabine flunisolide fluocinolone fluorouracil flurbiprofen flutamide fluvastatin formoterol fosamprenavir fosaprepitant
    foscarnet fosinopril fosphenytoin fremanezumab frovatriptan fulvestrant galcanezumab galsulfase ganciclovir ganirelix gefitinib gemcitabine
    gemfibrozil gemtuzumab glatiramer glecaprevir glucarpidase golimumab gonadorelin goserelin griseofulvin guselkumab heparinoid homatropine
    hydroxyethyl ibritumomab ibrutinib icatibant idarubicin idarucizumab ifosfamide iloprost imatinib imidapril imiglucerase imipenem imiquimod
    inclisiran indacaterol indoramin inebilizumab interferon ipilimumab irinotecan isavuconazole isocarboxazid isoprenaline ivosidenib ixazomib
    ixekizumab lacidipine lamivudine lanadelumab landiolol lanreotide lanthanum lapatinib laronidase lenalidomide lenvatinib letermovir
    levobupivacaine levocarnitine levodopa levosimendan lofexidine lomitapide lomustine lopinavir lorlatinib lumacaftor lumateperone lymphoglobuline
    macitentan maraviroc mavacamten mecasermin megestrol melphalan menadiol mepivacaine mepolizumab meptazinol mercaptamine mesna metformin
    methylthioninium metyrapone mexiletine mianserin micafungin miglustat milrinone mirabegron mitomycin mitotane mitoxantrone mivacurium mizolastine
    momelotinib moxifloxacin nadolol naldemedine naloxegol nalidixic nandrolone naratriptan nateglinide neostigmine nepafenac nevirapine nicardipine
    niclosamide nilotinib nimodipine nintedanib niraparib nitisinone nivolumab noradrenaline obeticholic obinutuzumab ocrelizumab ofatumumab olaparib
    olodaterol olopatadine omaveloxolone onasemnogene opicapone orphenadrine osimertinib oxaliplatin oxprenolol oxymetazoline ozanimod paclitaxel
    palbociclib palonosetron pamidronate pancuronium panitumumab papaveretum paricalcitol pasireotide patiromer patisiran pazopanib pegaspargase
    pegfilgrastim peginterferon pegvisomant pembrolizumab pemetrexed pentamidine pentostatin pentoxifylline pertuzumab phenindione phentolamine
    phenylephrine pholcodine phytomenadione pindolol pirfenidone pirtobrutinib pitolisant plerixafor pomalidomide ponatinib pralidoxime prasterone
    prilocaine primaquine probenecid procarbazine procaine progesterone propiverine prucalopride quinagolide raltegravir raltitrexed ramucirumab
    ranibizumab ranolazine rasagiline rasburicase ravulizumab regorafenib relugolix remdesivir reslizumab ribavirin ribociclib rifabutin rilpivirine
    rimegepant riociguat risankizumab roflumilast romiplostim romosozumab ropivacaine roxadustat rucaparib ruxolitinib safinamide sapropterin
    saquinavir sarilumab satralizumab sebelipase secukinumab selexipag selinexor setmelanotide silodosin siltuximab siponimod sofosbuvir solriamfetol
    somatostatin sorafenib sotorasib stavudine streptokinase streptomycin strontium sugammadex sulfadiazine sulindac sunitinib tafluprost talazoparib
    taliglucerase tebentafusp tedizolid teduglutide telavancin telotristat temocillin temozolomide temsirolimus tenoxicam terlipressin tetrabenazine
    tezacaftor elexacaftor thalidomide thiotepa tiagabine tiaprofenic tigecycline tildrakizumab tioguanine tirofiban tirzepatide tofacitinib
    tolbutamide tolcapone tolvaptan topotecan torasemide toremifene trabectedin trametinib trandolapril trastuzumab treosulfan treprostinil triclofos
    trientine trifluridine trimetazidine tropicamide trospium tryptophan umeclidinium upadacitinib urofollitropin ustekinumab valbenazine valproic
    vandetanib vardenafil velaglucerase vemurafenib venetoclax vernakalant verteporfin vilanterol vinblastine vincristine vinorelbine vismodegib
    voretigene voxelotor xipamide zidovudine ziprasidone zoledronic actiq adipine alvedon anquil aprovel aromasin arava arimidex artelac asacol
    avodart azzalure beclometasone betaloc betmiga bisodol braltus brintellix bonviva calceos calcichew camcolit caprelsa cardicor carbagen casodex
    celebrex celluvisc cialis cilest citramag clinutren coracten cosopt cozaar cymbalta daivonex detrusitol diamox diflucan diovan dostinex dramamine
    duodopa duoresp durogesic dyazide elantan eliquis enstilar entyvio episenta eviplera evista exelon faverin feldene foradil forxiga fosamax frumil
    ganfort gilenya glucobay glivec havrix hygroton hytrin imdur imukin inderal invega isotrex istin janumet januvia jardiance kivexa klaricid
    kolanticon lasix lescol lioresal lopid lopresor loceryl lucentis maxolon maxalt mestinon metoject micolette microlax minirin mircera mirapexin
    modalim mucodyne mucogel mycobutin myfortic mysoline nardil natrilix nebilet neo-mercazole neorecormon neupro nexium niferex nizoral nootropil
    norvasc norvir nplate octasa odomzo oxis oxactin pariet parlodel periactin persantin phosex physiotens plendil pradaxa prempak premarin proscar
    protelos prothiaden provera provigil rapitil reminyl renagel resonium restasis revatio rivotril rizamelt robinul sandocal sandostatin sativex
    seebri serc sevikar simponi slozem solian sotacor staladex stelara stemetil sustiva tecfidera tenif tildiem tracleer trileptal triptafen triumeq
    truvada tysabri ultibro utovlan vagifem valdoxan valtrex vascalpha vesomni viepax viread viscotears votrient xatral xeljanz xismox zaldiar zaponex
    zebinix zestril ziagen zispin zocor zonegran zumenon zyloric zytiga maintena chronosphere fersamal derbac norditropin omnitrope saizen prostap
    testogel sustanon nebido duac amgevita hydroxycarbamide adoport ivacaftor dnase pulmozyme podhaler ambroxol eculizumab spinraza nusinersen
    risdiplam zolgensma emicizumab hemlibra advate ataluren translarna fintepla mups decanoate picosulfate chloral ddavp acetylcysteine fasttab
    evohaler accuhaler easyhaler nexthaler respimat handihaler aerolizer spiromax ellipta turbuhaler nutropin increlex jinarc orkambi symkevi trikafta
    alyftrek voxzogo strimvelis libmeldy evrysdi elevidys givinostat vamorolone agamree emflaza deflazacort calcort
    benzylpen rhophylac surgiflo metonitazene protonitazene isotonitazene covonia
    epclusa harvoni maviret zepatier tren trenbolone dianabol winstrol clenbuterol stanozolol oxandrolone anavar proshield parafricta
    abasaglar abrysvo acetylcodeine acnecide acuphase adacel adaflex adepend alendronate alginate alimentum alveogyl alverine alvogyl ametop amfexa
    amoxil anafranil anhydroecgonine aproderm atarax ativan autohaler avomine axalid ayahuasca babyhaler bazuka benepali benilexa benzocaine
    benzydamine betadine beyfortus biktarvy biodentine biogaia biquelle bisacodyl boostrix britlofex buccastem buspar butrans calcough calogen
    cannabinol capasal carfentanil cathinone cathinones cefadroxil ceporex cerumol cetaphil ceyesto chloraprep chloromycetin ciclesonide cilique
    cipramil ciproxin citanest clemastine clinell clomid cocaethylene colistin colpermin conotrane cosmofer cotinine crotamiton curanail curasept
    curosurf cyklokapron cytisine daktacort dantrium daridorexant denzapine descovy desitrend desmospray desmotabs dextrogel diazoxide dienogest
    difflam dimeticone dioctyl diprosalic ditropan dobutamine docusol dolmatil dornase dovonex doxylamine drapolene drospirenone duphalac dysport
    earcalm ecgonine elecare elidel eltroxin emeside emulsiderm enfamil engerix entecavir epimax epival erythroped erythropoietin etonitazene
    etoposide eucerin excetra exjade fenbid fenpaed feroglobin flagyl flaminal florinef floxapen fluorescein flutiform fortijuce frebini fucithalmic
    fycompa gengigel glucotabs gonapeptyl guaifenesin haliborange hedex heparon hibiscrub hydromorphone hypromellose ibuleve imuderm infloran inhixa
    inovelon isentress isoflurane ispaghula junifen kapake kemadrin ketorolac ketovite kigabeq kindergen labinic lactase latuda ledermix levamisole
    levest levosert lignospan linicin liskonum locoid longtec loxapine lyrinel lyumjev macrobid malarone malathion matrifen medetomidine medihoney
    medised meflynate melanotan mercilon mescaline methadose methoxyflurane methylone micralax midodrine mifegyne modulen mogadon molipaxin molludab
    molutrex monoacetylmorphine monogen movelat mucoclear mysodelle nalorex naprosyn nebusal neokay nimenrix norbuprenorphine norcocaine noscapine
    novoseven nucala octenilin octenisan odontopaste oestrogel ontozry optibac optichamber opticrom orajel oranurse otovent palmitate pancrex
    papaverine paraldehyde paramol paxlovid pentazocine pericyazine perizam peroxyl phenacetin phosphatidylethanol piportil pirenzepine pneumovax
    polycal ponstan poractant pripsen promixin pronamel prontosan pseudoephedrine quickmist relaxit remedeine remsima renastart retrovir riboflavin
    rifater rifinah rocephin rohypnol salactol salofalk sanomigran scandonest scopoderm selincro selsun semglee septanest serenace seroxat shingrix
    shortec sialanar sinex sirdupla sixmo skinoren sominex soprobec spatone spikevax spravato sterets sterimar stilnoct sultiame survanta synalar
    syncrodin syndol teetha tetracaine thebaine thixo tisept tixylix tractocile transtec treclin trevicta trimovate ucerax unisept ursofalk vamousse
    varivax vasopressin venofer verrugon wellbaby wellkid wellteen xonvea xylazine xylocaine zaleplon zantac zarontin zerocream zeroderm zerodouble
    zypadhera"""
)
_CUPBOARD = _phrases(
    """adcal d3|aptamil anti-reflux|aptamil comfort|aptamil pepti|bach rescue remedy|bassett's vitamins|bio-oil|black mamba|boots own|
    calpol infant|calpol sixplus|codeine linctus|concerta xl|cow & gate comfort|day nurse|deep freeze gel|deep heat|depo provera|derbac m|
    derbac-m|diazepam rectal|dr beckmann|e45|ella one|ellaone|feminax|fluenz tetra|gripe water|healthy start vitamins|infanrix hexa|kalms|
    keflex|laughing gas|laxido orange|magic mushrooms|medikinet xl|milk of magnesia|monkey dust|movicol paediatric|nicorette inhalator|
    night nurse|nurofen for children|nurofen plus|nytol|olbas oil|oral b|oramorph|otrivine|pepto bismol|pepto-bismol|piriton syrup|
    purple drank|rescue remedy|savlon|sayana press|simple linctus|st john's wort|tcp|tiger balm|vicks|vicks vaporub|vitamin b6|vitamin d3|
    wellman|wellwoman|xanax bars|zinc and castor oil|
    accu-chek|actrapid|antabuse|buvidal|calpol six plus|canesten|canesten duo|cerelle|champix|clenil|clenil modulite|concerta|daktarin|
    delmosart|depo-provera|dermol 500|dermovate|dexcom|dioralyte|double base|elvanse|ensure plus|epipen|epistatus|fiasp|freestyle libre|
    gaviscon infant|hydromol|infacol|karvol|locorten|medikinet|microgynon|mirena|mirena coil|montelukast|movicol|nexplanon|nicorette|omnipod|
    optrex|otomize|piriton|ritalin|scandishake|sma gold|sofradex|strattera|suboxone|sudocrem|valium|ventolin evohaler|xanax|zerobase|zirtek
    |lyoplas|octaplex|beriplex|parvolex|nac infusion|fibrinogen concentrate|flexpen|novorapid flexpen|flextouch|kwikpen|humalog kwikpen|solostar
    |lantus solostar|juniorstar|novopen|novopen echo|glucagen|glucagen hypokit|hypokit|hypo kit|hypo box|glucorx|glucomen|glucomen areo
    |glucomen areo ketone|contour next|contour next one|onetouch|onetouch verio|one touch verio|fastclix|accu-chek fastclix|accu-chek mobile
    |freestyle optium|optium neo|t:slim|tandem t:slim|tslim|ypsopump|camaps|camaps fx|bd viva|bd microfine|unifine|unifine pentips|sharpsafe|ketostix
    |multistix|clinitest|cochlear implant|cochlear implants|cochlear|advanced bionics|med-el|phonak|oticon|soundfield
    |baha softband|connexin 26|connexin|gotalk|gotalk 9|big mack switch|bigmack|proloquo|touchchat|tobii dynavox|dynavox|eyegaze|tassels|emfit
    |emfit monitor|epi-assist|kangaroo pump|kangaroo joey|flocare|flocare infinity|freka peg|freka|corflo|corpak|guldmann|arjo|molift|acheeva
    |leckey chair|leckey bed|p pod|p-pod|safespace|safe space bed|tomcat trike|rifton|rifton pacer|piedro|piedros
    |piedro boots|theratogs|medi-safe|medi-safe box|celox|celox gauze|quikclot|russell chest seal|bolin chest seal|asherman chest seal|asherman seal
    |sam splint|sam splints|kendrick traction|kendrick traction device|autopulse|zoll|tempus pro|i-gel|igel|bougie
    |similac alimentum|nutrini peptisorb|infatrini peptisorb|xp maxamaid|fortini smoothie|d-dimer|hba1c|u&e|u&es|u & es|u and es|mc&s|g&s|d&v|n&v|d&t
    |c&fa|c&f|c&fas|b&b|m&b unit|mother and baby unit|mother & baby unit|mother and baby foster placement|hepb|dsm-iv|dsm-v|dsm-5|core-om|core-10
    |ciwa-ar|cyp-iapt|pedi-cat|asq:se|asq:se-2|n-acetylcysteine
    |epipen jr|chloral hydrate|street valium|omeprazole mups|cbd oil|1ml nevershare|nevershare|cali weed|lyca sim|lycamobile sim|meow meow
    |tobi podhaler|status epilepticus|necrotising enterocolitis|periventricular leukomalacia|chronic lung disease|plastics dressing clinic
    |plastic surgery|plastic surgeon|maxfax|max fax|max-fax|theatre recovery|high dependency unit|labour ward|mental state examination|low secure unit
    |medium secure unit|left without being seen|pecs book|podd book"""
)
# Signs, tests, instruments and illnesses known by a surname or a town.
_SIGNS = _phrases(
    """adelaide coma scale|alder hey criteria|alexander technique|allen test|allen's test|apgar|apgars|arnold chiari|arnold-chiari|bair hugger|
    baker's cyst|balint group|balint groups|barlow & ortolani|barlow and ortolani|barlow's test|barlow/ortolani|barrett's oesophagus|
    bartholin's|bartholin's cyst|bates method|batten disease|bayley-iii|becker muscular dystrophy|beckwith wiedemann|beckwith-wiedemann|
    behcet's|berger's disease|bohn's nodules|bolam|bolitho|boston naming test|bournewood|bournewood gap|braden scale|braxton hicks|
    braxton-hicks|brief resolved unexplained event|bristol stool form|broca's area|broselow|broselow tape|brown-sequard|buerger's|
    burch procedure|cafe au lait|café au lait|cambridge neuropsychological|chagas|charcot marie tooth|charcot's|charcot-marie-tooth|
    cheshire west|cheyne stokes|cheyne-stokes|chiari malformation|coombs negative|coombs positive|coombs test|cornelia de lange|
    creutzfeldt-jakob|cusco speculum|cusco's speculum|dandy walker|dandy-walker|de quervain's|dix hallpike|dix-hallpike|doppler|dravet|
    dravet syndrome|duke criteria|duke's staging|dupuytren|dupuytren's|edinburgh claudication|eisenmenger|epds edinburgh|epley|
    epley manoeuvre|epstein barr|epstein pearls|epstein's pearls|epstein-barr|epworth|epworth score|erikson's stages|eustachian|
    ewing's sarcoma|fallot's tetralogy|fanconi|finkelstein's test|foley catheter|foley's catheter|fontan|fordyce spots|fowler's position|
    fraser competency|friedreich ataxia|friedreich's ataxia|gastrografin|gilles de la tourette|gillick competency|glasgow antipsychotic|
    goldenhar|goodpasture|grey turner's|guedel|guedel airway|guthrie|guthrie card|guthrie spot|hackett continuum|hackett's continuum|
    hallpike|hamilton rating scale|hamilton scale|hand-foot-and-mouth|hartmann's|hartmann's solution|hashimoto's|hashimoto's thyroiditis|
    heimlich|heimlich manoeuvre|henoch schonlein|henoch-schonlein|hickman line|holmes-rahe|holter|holter monitor|hounsfield|howell-jolly|
    hurler syndrome|ishihara|ishihara plates|ishikawa|jacksonian|johari|jones criteria|kaposi's|kay pictures|kayser-fleischer|kernig's|
    kessler 10|kessler scale|kielland forceps|kielland's|kielland's forceps|kinsey scale|kiwi cup|kiwi delivery|kleihauer|klippel-feil|
    klumpke|koplik spots|koplik's spots|korotkoff|korsakoff|korsakoff's|kussmaul|kussmaul breathing|kussmaul's|lachman test|langerhans|
    legg-calve-perthes|leigh syndrome|leiter-3|lennox gastaut|lennox-gastaut|lesch-nyhan|lewy body|lewy body dementia|likert|likert scale|
    likert scales|liverpool care pathway|lloyd-davies position|london measure of unplanned pregnancy|luer|luer lock|mallory weiss|
    mallory-weiss|manchester scale|mantoux|mantoux test|mcburney's|mcburney's point|mccune-albright|mcroberts|mcroberts manoeuvre|
    mcroberts position|mendelian|meniere's|menieres|minnesota multiphasic|monro-kellie|montgomery consent|montgomery glands|montgomery ruling|
    montgomery v lanarkshire|montreal cognitive assessment|myers briggs|myers-briggs|neville barnes|neville barnes forceps|neville-barnes|
    newborn behavioural observation|norton scale|nottingham guidelines|ortolani & barlow|ortolani and barlow|ortolani/barlow|osgood schlatter|
    osgood-schlatter|oxford knee|paediatric glasgow|papanicolaou|patau|patau syndrome|patau's|perthes|perthes'|pierre robin|pierre-robin|
    pinard|pinard stethoscope|pinards|poland syndrome|ponseti|ponseti boots|ponseti casting|ponseti method|pott's fracture|potter sequence|
    purkinje|quincke's|ramsay hunt|ramstedt|raven's matrices|raven's progressive matrices|reye's|reye's syndrome|riley-day|rinne and weber|
    ritchie index|robin sequence|romberg|romberg test|romberg's|rorschach|rosenberg scale|rosenberg self-esteem|rosenberg self-esteem scale|
    ryle's tube|ryles tube|salter harris|salter-harris|salter-harris ii|schatzki|scheuermann's|schirmer|seldinger|semmelweis|sengstaken|
    sheffield model|shirodkar|simmonds' test|sims speculum|sjogren's|sjogrens|snellen|snellen chart|sonicaid|spurling's|stanford-binet|
    stevens johnson|stevens-johnson|stroop|stroop test|sturge-weber|sydenham's chorea|tanner-whitehouse|tay sachs|tay-sachs|
    tetralogy of fallot|thomas splint|thomas test|tinel's|tinel's sign|tommee tippee|toronto alexithymia|treacher collins|trousseau's|
    tuckman's stages|valsalva|valsalva manoeuvre|vanderbilt|vincent's angina|virchow's|volkmann's|von recklinghausen|waardenburg|
    walsall score|waterhouse-friderichsen|waterlow|waterlow score|weber and rinne|weber's test|wegener's|wegeners|weil's disease|
    wells' score|wenckebach|werdnig-hoffmann|wernicke korsakoff|wernicke's|wernicke-korsakoff|wharton's jelly|whipple's|wilms|wilms tumour|
    wilms' tumour|wisconsin card sorting|wolff parkinson white|wolff-parkinson-white|wong-baker|wong-baker faces|woods' screw|
    wrigley's forceps|yankauer|zimmer|zimmer frame|zollinger-ellison|zung scale|
    achilles|ages & stages|alzheimers|angelman syndrome|armanni-ebstein|baker's asthma|ballard score|
    barlow / ortolani|beck depression|beck inventory|beta hydroxybutyrate|beta-hydroxybutyrate|bordetella|bouchard's nodes|
    bowman's capsule|braden q|braden score|bristol chart|bristol scale|brugada syndrome|bundle of his|c difficile|c. difficile|
    campylobacter|candida albicans|churg strauss|churg-strauss|circle of willis|clostridium|colles fracture|colles' fracture|
    cornell scale|coxsackie|coxsackie virus|crohns|dennis browne|direct coombs|duchenne|duchenne muscular dystrophy|ebstein anomaly|
    edwards syndrome|edwards' syndrome|ehlers-danlos|entonox|epstein-barr virus|erb's palsy|escherichia coli|eustachian tube|
    factor v leiden|fallopian|fallopian tube|glasgow meningococcal|group a strep|haemophilus influenzae|
    hamilton rating|harrison sulci|harrison's sulci|hashimotos|hassall's corpuscles|heaf test|heberden's nodes|hep a|hep b|hep c|hodgkins|
    huntington disease|huntingtons|invasive group a strep|islets of langerhans|jacksonian seizure|kawasaki disease|kelly clamp|kendrick splint|
    kerr incision|klebsiella|le fort|lund & browder|lund and browder|lund-browder|mallampati score|
    meckel's diverticulum|neisseria meningitidis|non-hodgkin|non-hodgkin's|ortolani / barlow|ortolani test|
    panton-valentine|parkinsons|parkland formula|pavlik harness|perthes disease|pseudomonas|rotavirus|rule of nines|salmonella|
    schilling test|sever's disease|silverman score|smith's fracture|staphylococcus|streptococcus|tanner stages|toddler's fracture|
    ventouse|vineland-3|wallace rule of nines|wechsler scales|west syndrome|westley score|widal|yankauer sucker|young mania
    |sandell tape|galeazzi|monteggia|gartland iii|gartland ii|gartland 3|gartland 2|kocher-langenbeck|chiari|sandifer|sandifer's
    |sandifer syndrome|bayley-4|leuven score|schober test|schober's|rinne|rinne's
    |burkitt lymphoma|edward's syndrome|rett's syndrome|becker dystrophy|gaucher|gaucher's|fallot's|ebstein|ebstein's anomaly
    |glenn shunt|glenn procedure|mic-key|mic-key button|malone procedure|malone stoma|nissen's|kasai procedure
    |kasai portoenterostomy|keillands|kiellands|wrigley's|bakri balloon|brazelton|brazelton nbas|brazelton nbo|beck youth inventory
    |beck youth inventories|beck scale|beck scales|beck anxiety inventory|derbyshire language scheme|sandwell bear|cushing's triad|factor xiii
    |factor viii|factor ix|factor v|penicillin v|pen v|penicillin g|vit d|vit c|vit k|e. coli|e coli|men b|men c|men acwy|men b vaccine
    |harmony test|kardex|lifepak|corpuls|optiflow|vapotherm|volumatic|proqa|bipap|port wine stain|staph scalded skin
    |staphylococcal scalded skin|gua sha|urine tox|umbilical granuloma|phq-a|phq-2|yp-core|honosca|bdi-ii|snap-iv|qbtest|qb test|adi-r|scq|pews
    |peth|peth test|pims-ts|ten-4-facesp|ten-4 facesp|ten 4 faces|cardiff core info|core info|cardiff child protection systematic reviews
    |cri du chat|kabuki syndrome|sotos syndrome|apert|crouzon syndrome|hirschsprung|hirschsprung disease|jeune syndrome
    |menkes disease|moyamoya|krabbe|wolf-hirschhorn|von willebrand's|still's murmur|scheuermann's disease|madelung|sprengel
    |klippel-trenaunay|lund browder|wallace's rule|parkland|cormack-lehane|mallampati|aldrete|westley croup score
    |kocher criteria|kocher's criteria|canadian c-spine|catch rule|chalice rule|pecarn|pecarn rule|nexus criteria|ottawa ankle rules
    |ottawa rules|weber a|weber b|weber c|garden iv|frykman|wechsler intelligence scale|wechsler individual achievement test|wiat-iii|wiat-ii
    |wppsi-iv|bas-3|york assessment of reading|neale analysis|schonell|wrat5|wrat-5|dash-2|beery vmi|beery-buktenica
    |movement abc-2|m-abc2|bot-2|bruininks-oseretsky|ravens matrices|coloured matrices|goodenough-harris|house-tree-person|bene-anthony
    |family relations test|separation anxiety test|adult attachment interview|attachment style interview|parenting stress index
    |parenting daily hassles|hassles scale|eyberg|eyberg inventory|achenbach cbcl|cbcl|conners 4|spence anxiety scale
    |spence children's anxiety scale|columbia suicide severity rating scale|columbia scale|sad persons|sad persons scale
    |camouflaging autistic traits|cat-q|aq-10|aq10|raads|raads-r|diva-5|diva 5|weiss functional impairment
    |rigid oesophagoscopy|barium swallow|barium enema|barium meal|fluid bolus|feuerstein|feuerstein's|irlen|irlen lenses|meares-irlen
    |meares-irlen syndrome|b squared|gl assessment|p scales|star reader|stareway to spelling
    |wechsler preschool and primary scale of intelligence|wechsler preschool|wechsler individual achievement|wechsler abbreviated scale
    |hot clinic|fastab
    |ligament of treitz|harlequin change|harlequin ichthyosis|linea nigra|diffuse axonal injury|avpu = p|avpu = v|avpu = u|avpu = a
    |waddell's triad|chance fracture|hangman's fracture|jefferson fracture|lisfranc|lisfranc injury|maisonneuve|barton's fracture|bankart
    |hill-sachs|looser's zones|park-harris lines|growth arrest lines|perls stain|perls' stain|beta app|beta-app|candida
    |ludwig's angina|ludwig angina|pott's puffy tumour|b-lynch suture|rusch balloon|zavanelli|le fort ii|le fort iii|le fort i|nikolsky|wallace rule
    |logmar|port-a-cath|ayre's t-piece|neopuff|resuscitaire|airvo|babytherm|histoacryl|aquacel ag|acticoat|biobrane|minerva jacket
    |montgomery principles|mepilex border|denver ii|long qt|miller blade|nabothian|alagille|sanfilippo|morquio|post-mortem examination
    |post mortem examination|sandwell bears
    |achenbach forms|adams clasp|adie's pupil|alberta infant motor scale|ann arbor staging|atkins diet|ayres sensory integration|ayurvedic
    |bandl's ring|bartholin's gland|beck's triad|belbin roles|bender gestalt|benik vest|birthrate plus|blaschko lines|bobath approach|bobath therapy
    |bochdalek hernia|boston brace|bowen technique|bradford sling|camperdown programme|capgras delusion|carabelli cusp|cardiff acuity cards
    |chailey levels|childsmile|columbia suicide scale|conductive education|couvelaire uterus|coventry grid|dawes-redman|demirjian method|dilapan rods
    |eat sleep console|eatwell guide|epsom salts|essix retainer|feingold diet|ferber method|ferberising|feverpain|finnegan scoring
    |fitzpatrick skin type|floortime|frejka pillow|frisby stereotest|gartland type|gina ford routine|halliwick method
    |hammersmith infant neurological examination|hanen programme|harpenden stadiometer|hawley retainer|hazelbaker assessment|hegar dilator
    |herbst appliance|hickman lines|hodson's cycles|hospital at home|kasai operation|kay picture test|kegel exercises|kegels|kleine-levin
    |lassar's paste|leicester height measure|leopold's manoeuvres|li-fraumeni|lidcombe programme|lloyd george envelope|lloyd george notes
    |lloyd george record|lloyd george records|lloyd george wallet|loop of henle|lovaas method|lugol's iodine|lyme rash|marion blank questions
    |marmet technique|maryland bridge|mccormick toy test|mcdonald stitch|metaphon|mini mouth care matters|monospot|mullerian|nance appliance
    |nuffield dyspraxia programme|osler-weber-rendu|oxford grading|palin pci|papile grade|parkinsonian|peto method|peutz-jeghers|plaster of paris
    |prader orchidometer|prechtl assessment|qb check|qrisk|renfrew bus story|replogle tube|rhesus negative|rhesus positive|riga-fede|risser grade
    |robert jones bandage|robson classification|rome criteria|sarmiento brace|sarnat grade|sarnat stage|schofield equation|schroth method
    |sherborne developmental movement|shwachman-diamond|snomed code|swindon fluency pack|sylvian fissure|taylor spatial frame|theratog|tower of hanoi
    |twin block|velpeau sling|virchow's triad|vojta therapy|von rosen splint|whitfield's ointment|widmark calculation"""
)
# How practitioners work: tools, courses, models and programmes.
_METHODS = _phrases(
    """123 magic|aim project|alternative provision|big fish cutter|
    all about me|ask angela|ask for angela|baby steps|balanced approach|barnardo's dvrim|behaviour ladder|
    bereavement box|big emotions|blob people|blob tree|bonny babies|break4change|brief spousal assault form|brook traffic light|
    brook traffic light tool|bucket time|buddy system|building bridges|caring contacts|catch it bin it kill it|century tech|chance to change|
    change for good|charlie taylor review|child and parent service|circle of adults|circle of friends|clever never goes|colour monster|
    connect 5|county lines|cygnet programme|dad pad|dadpad|day in my life|day in the life|decider skills|delegated authority|disney elsa|
    domestic abuse recovering together|drawing and talking|duluth model|duluth power and control wheel|duluth wheel|early talk boost|
    ecosystemic|education other than at school|engage plus|engagement model|every sleep counts|exploitation risk assessment|fagan test|
    fairies and wizards|family hub network|family star|family star plus|family valued|fishbone|five ps|five whys|for baby's sake|
    foster carer toolkit|fostering changes|freedom project|functional family therapy|future men|girls allowed|good lives|good lives model|
    hear and now|hegarty maths|help at hand|hope box|hungry little minds|ican talk|icon message|improving futures|incredible 5 point scale|
    inform plus|jigsaw pshe|kids' skills|kimochis|kooth|ladder of participation|lego based therapy|letting the future in|lifelong links|
    little troopers|little wandle|marschak|marschak interaction method|mathletics|maybo|mellow dads|mellow futures|mind of my own|
    mind the gap|mockingbird|mockingbird constellation|mockingbird hub|mockingbird programme|motivational interviewing|my happy mind|
    myhappymind|nessy|non violent resistance|non-violent resistance|nuffield early language|numicon|nurture uk|oak national academy|
    one page profile|op hydrant|op soteria|op stovewood|op venice|operation bluestone|operation hydrant|operation march|operation soteria|
    operation stovewood|operation venice|outcome star|outcomes star|own my life|ox bow|pantosaurus|parent gym|parents plus|
    parents under pressure|partners in practice|pattern changing|pause programme|philosophy for children|picture exchange|pivotal response|
    positive behaviour support|power and control wheel|precision teaching|project alpha|project guardian|project servator|project vigilant|
    protective parenting|reclaim your power|recovery star|recovery toolkit|rediscovering you|reducing parental conflict|
    respect young people's programme|restorative early support|risk matrix 2000|roots of empathy|safe hands|safe lives|safe space bus|
    safe touches|safer me|safety house|say it your way|schwartz round|schwartz rounds|secure base|secure base model|seneca learning|
    sibling assessment|skills to foster|sleep scotland|social ggrraaacceeesss|social graces|solihull parenting|solutions focused|sparx|
    sparx maths|speak out stay safe|speakup|staying safe|steps to change|steps to safety|story stem|story stems|street pastors|
    strength to change|strengthening connections|stronger families|swiss cheese model|talk boost|talkabout|teen star|teen triple p|
    ten ten resources|the anna plan|the big blue book|the brain house|the incredible years|the invisible string|the nurture group|
    the recovery toolkit|the red house|the volcano in my tummy|theraplay|think family|think ninja|three islands|time out for parents|
    time tables rock stars|toe by toe|together and apart|together or apart|trauma recovery model|trauma symptom checklist|tree of life|
    tuning in to kids|tuning into kids|turn the page|understanding your child|video feedback intervention|vipp-sd|virtual ward|watch me play|
    watch wait and wonder|webster stratton|webster-stratton|well-being web|wellbeing web|wellcomm|wishes and feelings|wizards and fairies|
    women as protectors|words and pictures|work it out|worry box|worry tree|young minds|young person's star|zippy's friends
    |early evidence kit|street bail|command and control|paladin team|wetflag calculation|atmist handover|maudsley model|maudsley approach
    |maudsley family therapy|new maudsley|junior marsipan|marsipan|baby buddy|lausanne triadic play|lausanne trilogue|skin to skin
    |derbyshire scheme|duluth|duluth programme|chronolator|elklan|biff chip and kipper|sara v3|sara v.3|ihorizon
    |ihorizon programme|osp/c|osp/i|approved premises|choice based lettings|decent homes|decent homes standard|band a|band b|band c|band d
    |nsp notice|newborn bloodspot|neurosequential model|neurosequential|triple p teen|drive project|drive programme|safer recruitment|memory box
    |care leaver covenant|junior isa|hackney model|reclaiming social work|cook and eat|imagination library|dolly parton imagination library
    |conners' scale|coni plus|coni programme|care of next infant|treat as urgent|tau marker|london bar|birmingham bar|birmingham bars
    |london and birmingham bars|hollie guard app|hub of hope|bright sky app|headspace app|op sanctuary|operation sanctuary
    |project sunflower|silent solution|stable homes built on love|stable homes, built on love
    |intercollegiate document|purple book|dance of reciprocity|karpman|karpman triangle|karpman's drama triangle|miracle question
    |gibbs' reflective cycle|maslow's hierarchy|lundy model|pathways to harm
    |pathways to protection|pathways to harm, pathways to protection|complexity and challenge|new learning from serious case reviews
    |a study of neglect|out of routine|it was hard to escape|the myth of invisible men|bruising in non-mobile infants
    |multi-agency safeguarding and domestic abuse|i wanted them all to notice|race, racism and safeguarding
    |safeguarding children with disabilities in residential settings|daily briefing|cats eyes|five to thrive approach
    |mindful emotion coaching|circle of security parenting|parents as partners|incredible babies|incredible years baby|bump start
    |bumps to babies|preparing for parenthood|baby incredible years|nurturing parents|family links nurturing|family links nurturing programme
    |empowering parents empowering communities|epec|being a parent|safe and together model|safe & together model|respect accredited
    |caring dads programme|strength to change programme|choose 2 change|choose to change|make the change|men and masculinities
    |inner strength programme|power to change programme|freedom programme online|own my life course|recovery toolkit for children
    |dart programme|cedar programme|gateway programme|who's in charge?|tiny happy people|look say sing play|take 5|five a day|change4life
    |change 4 life|couch to 5k|daily mile|the daily mile|golden mile|walk to school week|bikeability level 2|heartstart|restart a heart
    |anti bullying week|safer internet day|purple mash|oxford reading buddy|project x code|catch up literacy|catch up numeracy|sound discovery
    |sounds-write|floppy's phonics|essential letters and sounds|twinkl phonics|talk about town|early words together|reading recovery
    |switch-on reading|ican talk boost|time to talk programme|socially speaking game|the incredible 5-point scale
    |incredible five point scale|5 point scale|the zones of regulation|alert programme|how does your engine run|sensory ladder|sensory diet
    |wilbarger|wilbarger brushing|deep pressure proprioceptive technique|makaton signs|cued articulation|shape coding|colour coding sentences
    |identiplay|attention bucket|bucket therapy|stage one bucket|now and next board|first then board|now next then|talking mats
    |communication passport|boardmaker|proloquo2go|grid 3|tobii|eye gaze
    |edge of care|dol order|national dol court|solo placement|telegram channel|gore site|com network|dvd colposcopy|fflm guidelines
    |lighthouse model|the havens|barnahus|barnahus model|memory making|asv meeting|premises risk|incident command|duty of candour|academy trust
    |multi academy trust|multi-academy trust|regional schools commissioner|business unit|business manager|inclusion fund|disability access fund
    |transit site|hotel contingency|initial accommodation|home fire safety visit|safe and well visit|premises search|family network meeting
    |family plan|prison phone|pin phone|cat b prison|cat c prison|cat d prison|category b prison|category c prison|sand pit|csc card|cscs card
    |vulnerable prisoners unit|care and separation unit|segregation unit|channel programme|regulatory reform
    |regulatory reform (fire safety) order 2005|fire safety order
    |adlerian|alan peat sentences|anima phonics|arnstein's ladder|arts award|at risk mental state|beanstalk reader|biderman's chart|big book
    |caledonian system|chatham house rule|chatham house rules|cherry garden branch maps|cognitive analytic therapy|corbettmaths
    |dialectical behaviour therapy|dialectical behavioural therapy|diamond model|digiduck|dolch words|dry january|dunning-kruger
    |dynamic maturational model|dynamo maths|earlybird plus|elkonin boxes|emotionally based school avoidance|emotionally based school non-attendance
    |emotionally related school avoidance|fischer family trust|frayer model|froebel approach|froebelian|gestalt therapy|habit reversal training
    |harold the giraffe|hawthorne effect|jump start jonny|jungian|junior citizen|kagan structures|kapow primary|karen treisman cards
    |kayleigh's love story|kiva programme|kleinian|launchpad for literacy|leuven levels|leuven wellbeing|linguascope|low arousal
    |manchester child attachment story task|minnesota model|morrison's 4x4x4|national house project|new forest parenting programme|new maudsley method
    |no outsiders|oxford owl|pen pals handwriting|pivats|prison voicemail|proact-scipr|propel website|reading eggs|reggio approach
    |rejection sensitive dysphoria|rights respecting school|risk need responsivity|rogerian|rugbytots|safewards|scratch jr|sensorimotor psychotherapy
    |shier's pathways|singapore maths|socratic questioning|stanley-brown safety plan|starving the anxiety gremlin|steiner waldorf|stoptober
    |summer reading challenge|superflex|talisman series|te whariki|teodorescu programme|venn diagram|wake and shake|winnie protocol"""
)
# Where it is written down, and through what people talk.
_SYSTEMS = words(
    """liberi
    accumail accurx adastra airtable azeus babysdays badgernet badgernotes bromcom buddi capita caredirector careflow carenotes careworks cellebrite
    cerner chatgpt childview classcharts clearpay controcc copilot crimint docman doctolib docusign drugwipe e-cins edukey edulink emisweb euroking
    everbridge evernote eylog famly govroam graphnet graykey groupcall inphase insta integris intoxilyzer kinderly lamplight languageline lightspeed
    liveperson lloydspharmacy mailchimp medisoft meditech mimecast mychart myclinic myconcern mygov mytutor ndelius nervecentre nhsmail nhsnet nomis
    notebooklm onenote ontrack parentmail parentpay patientaccess peppol piota progresso quizlet reachdeck safeguardsoftware scholarpack schoolcomms
    schoology schoolpod securly senso serco servelec sharefile signlive smoothwall sobrietor socrative spacetalk studybugs surveymonkey systmone
    teamup thinkuknow timehop tripadvisor truecaller tunstall weduc whisperbox wisepay wordwall yondr yubo zendesk
    pentip vist griffeye nspis silvercloud docobo steis carelink communicourt careplus openexeter pharmoutcomes ardens eclipsehealth
    sectra trakcare astraia infoflex epma careview wellsky
    aareon civica homeswapper homefinder
    studentsafe impero securus netsupport
    evolveforms evac egress egress-switch objectiveconnect sharepoint onedrive caselines egnyte box.com dropbox wetransfer
    doxbin bitchute 4chan 8kun 8chan rekt emaprisoner geoamey dfe dols sarcs neets rcpsych spoa vwf
    lextox alphabiolabs cansford synnovis randox labcorp eurofins cellmark orchid-cellmark concateno tusla garda interpol europol eurojust
    airmid allscripts alcidion patientrack vitalpac patientsource silverlink mediviewer winscribe bighand synertec sunquest winpath telepath labcentre
    clinisys blueteq chemocare palpac ortivus terrafix excelicare rldatix healthroster learnpro coreplus clearcare caredocs carelinelive rostr tri.x
    tri-x welfarecall galaxkey holistix carecentric qlik govtech granicus firmstep achieveforms verint salesforce whatdotheyknow smartcontact
    controlworks sopra redsigma smartstorm livescan optik offloc nicherms aceso photodna xhibit kinly btmeetme familyman caseman delius keyfax
    huume locata abritas rubixx openhousing homechoice homesearch streetlink idox orcuma safetynet charitylog faronics froglearn schoolgateway myed
    reachmoreparents truancycall xporter wonde educare judicium tootoot eyman parentzone kinderpass sisra mathswatch drfrostmaths tassomai gcsepod
    kerboodle languagenut blooket gimkit ttrockstars twinkl metastorm palantir medicus netcall docstore patientcentre bluespier cmis ccinform
    marvellousme criis paradice
    eduspot eurodac lunsers cobas
    wedinos
    adultwork appclose askfm askmygp c-nomis cashapp ce-file chatroulette cryptshare cycomms daylio edclass edshed educake encrochat eredbook esafe
    fabswingers famisafe fansly goodsam grayshift hegartymaths hollieguard iplato lexacom linkmaker medisec moneygram moviestarplanet muzmatch myhmcts
    mymaths netsweeper ometv ourfamilywizard ourpact picsart readiwriter recroom refernet scopay sendit showbie sumdog talkingparents tellmi
    thinkninja threema unifrog vivastreet vrchat wattpad webstorm wickr worldremit zepeto"""
)
_OFFICE = _phrases(
    """absolute interpreting|attend anywhere|buddi tag|cad log|capita one|capita sims|capita translation|care notes|cerner millennium|
    class dojo|coco by capita|cp-is|crisis text line|da languages|e-consult|econsult|edulink one|emis web|face time|facebook marketplace|
    facebook messenger|find my friends|find my iphone|find my phone|google classroom|google drive|google maps|google meet|google translate|
    gp connect|gp online|great north care record|hospital passport|k2 athena|language line|language line solutions|languageline solutions|
    lion intoxilyzer|messenger kids|microsoft teams|ms excel|ms forms|ms outlook|ms teams|ms word|my concern|my school fund|
    my school portal|nest camera|nhs app|nhs login|nhs spine|niche rms|oracle health|p-nomis|patient access|playstation network|
    plenty of fish|provision map|ring camera|rio system|safeguard my school|satchel one|show my homework|skype for business|snap map|
    snap maps|snapchat maps|system one|systm one|teams call|teams meeting|the big word|thebigword|what three words|what3words|
    whatsapp business|whatsapp status|whatsapp web|word 360|word360|xbox live|zoom call
    |silver cloud|silvercloud programme|athena investigation|merlin entry|merlin pac|merlin to notice
    |theseus record|halo record|halo system|nebula record|k2 system|mosaic record|mosaic case note
    |ulysses record|ulysses incident|medway system|northgate system|orchard system|google family link|cyber tip|cybertip|cybertipline
    |share point
    |kainos evolve|somerset cancer register|cgl criis|impulse nexus|thames valley together|athena nominal|athena nominals|athena ref|athena crime
    |merlin pacs|home office large major enquiry system|axon body 3|axon camera|magnet axiom|icac cops|national home office atlas
    |civica cx|aareon ql|opti-time|homechoice plus|salesforce in-form|paloma modus|impero edprotect|toot toot|kirkland rowell
    |lexia powerup|bedrock learning|dr frost maths|corbett maths|gcse pod|education city|inps vision|olm eclipse|power bi|analyst's notebook
    |prison video link|tes provision map|digital prison services|evidence.com|times tables rockstars|tt rockstars|dojo points|dojo point|mobile pronto
    |mersey burns|mersey burns app|rm integris|k2 maternity"""
)
# Charities and national bodies.
_CHARITIES = words(
    """aanchal adfam afasic afruca alateen apnahaq ashiana bpas centrepoint cerebra coram corambaaf cranstoun crimestoppers depaul fareshare foodcycle
    galop gamcare girlguiding glasspool ikwro imkaan kidscape llamau m-pact mankind mencap missingkids mumsaid nacoa nacro napac napo nightline
    nightstop nspcc nyas onside pac-uk pobl pohwer safeline safelives samaritans seetec serco shelterbox sibs sodexo ssafa stepchange streetgames
    survivorsuk togetherall turn2us unicef voiceability whizz-kidz whizzkidz womankind youngminds ywca
    medaille childnet abianda maytree bullybusters moodgym healthwatch
    adferiad asylumaid coramvoice deafblind drinkaware entitledto gamban gambleaware gamstop internetmatters migranthelp nar-anon narconon payplan
    signhealth sossen thirtyoneeight wearewithyou womensaid"""
)
_CAUSES = _phrases(
    """action fraud|admiral nurse|admiral nurses|air ambulance|anne frank trust|army welfare service|birth companions|birthrights|blue cross|
    boys brigade|boys' brigade|british dyslexia association|british heart foundation|buttle uk|cancer research|cancer research uk|
    care inspectorate wales|catch 22|catch22|cats protection|chance for childhood|chance uk|charlie waller trust|children heard and seen|
    children's food trust|christians against poverty|clearsprings|clearsprings ready homes|clic sargent|combat stress|community payback|
    contact the elderly|crisis pregnancy centre|dads unlimited|depaul uk|dog's trust|dogs trust|edward's trust|emmaus uk|
    english national ballet|fair share|families need fathers|family mediation|family nurse|financial conduct authority|food cycle|
    forward trust|forward uk|freedom from torture|friends, families and travellers|gamblers anonymous|gendered intelligence|girls' brigade|
    grandparents plus|grief encounter|growing well|guide dogs|halo project|health in mind|health inspectorate wales|helen bamber foundation|
    help for heroes|help the aged|hm revenue and customs|homes england|honour abuse helpline|hope for justice|hospital navigator|
    independent monitoring board|iranian and kurdish women's rights|jewish care|jewish women's aid|jo's trust|just for kids law|kicks count|
    kids company|kinship care|kinship compass|lighthouse project|macmillan cancer support|macmillan nurse|macmillan nurses|make a wish|
    make-a-wish|mankind initiative|mary's meals|medical foundation|medical justice|men in sheds|men's shed|migrant help|military police|
    ministry of defence police|money and pensions service|msi reproductive choices|muslim women's network|muslim youth helpline|my body back|
    national careers service|national landlords association|national lottery|national youth advocacy service|naz project|nelson's journey|
    nursing & midwifery council|office of the public guardian|outward bound|outward bound trust|parentkind|pdsa|phoenix futures|phoenix house|
    premier league kicks|project salama|raf police|rainbow trust|rape crisis|rape crisis england and wales|refugee education uk|
    respect not fear|respond uk|rethink|rethink mental illness|rights of women|ronald mcdonald house|safe families|safe families for children|
    safe passage|see it right|sex education forum|shared lives|shelter scotland|solace women's aid|south west grid|spurgeons|
    st andrew's healthcare|st basil's|st basils|st christopher's fellowship|st giles trust|st john's cadets|st mungo's|st mungos|
    st vincent de paul|st vincent de paul society|step change|stop hate uk|street league|street soccer|student loans company|suzy lamplugh|
    swan uk|talk to frank|tavistock centre|tavistock clinic|tavistock relationships|teaching regulation agency|terrence higgins|
    terrence higgins trust|the fostering network|the hygiene bank|the king's trust|the prince's foundation|the rainbow trust|the ripple pond|
    the survivors trust|the traveller movement|the wallich|the who cares? trust|twins trust|uk health security agency|war on want|
    we are with you|well child|wellchild|winstons wish|women in prison|women's refuge|woodcraft folk|working chance|young enterprise|
    young lives vs cancer|youth access|youth sport trust|youth zone|
    asthma + lung uk|asthma and lung uk|badger net|restraining order|non-molestation order|occupation order|prohibited steps order|specific issue order|child arrangements order|
    supervision order|care order|emergency protection order|sexual harm prevention order|criminal behaviour order|community protection notice|stalking protection order|
    forced marriage protection order|female genital mutilation protection order|recovery order|placement order|adoption order|secure accommodation order|mrcgp|mrcpch|frcpch|mrcpsych|frcpsych|sendco|senco|become charity|british cycling|class charts|classdojo|compact system|cpoms|
    d of e|datix|diabetes uk|ecb|emis|england boxing|england netball|epilepsy action|fa referral|fa safeguarding|fa welfare|fosterline|
    fran kinship|frank helpline|gmc|gphc|great britain|hcpc|hopeline|hopelineuk|huntington's disease association|kinship uk|liquidlogic|
    merlin number|modern slavery helpline|mpts|muscular dystrophy uk|national poisons information service|nmc|northern ireland|
    nrs|nrs healthcare|papyrus hopeline|redthread|rfu|rio notes|shelter helpline|sims.net|st john ambulance cadets|storm log|swim england|
    the football association|the scouts|toxbase|united kingdom|young epilepsy
    |daughters of eve|la leche league|la leche|children's society|albert kennedy trust|the albert kennedy trust|andy's man club|andys man club
    |andysmanclub|men's sheds|uk men's sheds|sky badger|share foundation|the share foundation|sands charity
    |mears group|eric the children's bowel & bladder charity|eric, the children's bowel & bladder charity
    |eric the children's bowel and bladder charity|eric, the children's bowel and bladder charity|royal courts of justice|sentencing council
    |send tribunal|sudden unexplained death in childhood|scottish cot death trust|the compassionate friends|compassionate friends
    |the laura centre|jigsaw4u|jigsaw 4 u|candle project|the candle project|rosie's rainbow fund|rainbows bereavement|seasons for growth
    |sebastian's action trust|together for short lives|genetic alliance|unique charity|contact for families|bapio|british society for paediatric
    |british association of social workers|british psychological society|british association for counselling|college of paramedics
    |community practitioners and health visitors association|school and public health nurses association|national education union|nasuwt
    |association of school and college leaders|national association of head teachers|voice community|child accident prevention trust
    |electrical safety first|gas safe|gas safe register|the fire fighters charity|fire fighters charity|police care uk|oscar kilo
    |samaritans volunteer|the air ambulance service|great north air ambulance|magpas|london's air ambulance|devon air ambulance
    |wales air ambulance|prisoners' families helpline|pact prison advice|prison advice and care trust|children heard & seen
    |partners of prisoners|unlock charity|nacro helpline|howard league|howard league for penal reform|the prince's trust|street doctors
    |streetdoctors|ben kinsella trust|the ben kinsella trust|redthread youth|st giles sos|the difference project
    |shannon trust|the shannon trust|storybook dads|turning pages|traveller movement|showmen's guild|roma support group
    |migrant access project|young roots|hibiscus initiatives|bail for immigration detainees|right to remain|asylum matters
    |city of sanctuary|school of sanctuary|schools of sanctuary|lunar house|bibby stockholm|eurotunnel
    |civil nuclear constabulary|royal life saving society|rospa|canal & river trust|canal and river trust|royal national lifeboat institution
    |mountain rescue|lowland rescue|search dogs|cruse bereavement support|widowed and young|the good grief trust
    |child death helpline
    |dna legal|an garda síochána|an garda siochana|garda síochána|police service of northern ireland|police scotland
    |children's hearings scotland|social work scotland|mental welfare commission|child and family agency|health service executive
    |international social service|children and families across borders|reunite international|reunite|central authority|icacu
    |evangelical alliance|thirty one eight|muslim council of britain|board of deputies|hindu forum|sikh council|churches together
    |whizz kidz|newlife charity|scotty's little soldiers|qwell|selfharm uk|savera uk|mosac|uk safer internet centre|ivison trust|safecall
    |missing people's safecall|escaping victimhood|the felix project|national debtline|baobab centre|kanlungan|aadd-uk|stamma|crohn's & colitis uk
    |crohn's and colitis uk|cicra|clapa|katie piper foundation|miscarriage association|the miscarriage association|ickle pickles|fatherhood institute
    |dope black dads|st john cadets|street games|kickz|parkrun|junior parkrun|malevoiced|baby bank|baby banks|mates in mind|freedom charity
    |medaille trust|sickle cell society|uk thalassaemia society|apna haq|waythrough|contact centre|mid staffs|mid staffordshire
    |triennial analysis|triennial review|polyvagal|polyvagal theory|monckton smith timeline|homicide timeline|morrison 4x4x4|4x4x4
    |mens rea|actus reus|aspen card|contingency hotel|road traffic|continuity sheet|hospital school|school council|toy library|toy libraries
    |chapel of rest|audit committee|scrutiny committee|leavers' assembly|complicating factors|manager's oversight|children's centre|safelives dash
    |safelives young people's dash|rcr/scor guidance|c-ssrs|beck hopelessness|beck hopelessness scale|ede-q|eat-26|heeadsss|clinical frailty
    |clinical frailty scale|solihull training
    |alice ruggles trust|birth trauma association|breck foundation|calvert trust|caudwell children|church army|cinnamon trust|dallaglio rugbyworks
    |damilola taylor trust|daniel spargo-mabbs foundation|frank buttle trust|hardman trust|henry smith charity|hourglass charity|khalsa aid
    |koestler arts|longford trust|michael palin centre|molly rose foundation|rees foundation|sick children's trust|sistah space|support through court
    |sutton trust|thomas coram research unit|variety club"""
)
# What is bought, worn, driven, eaten, smoked and played with.
_MAKES = words(
    """abercrombie absolut aeg alcatel almay andrex angelcare appletiser aptamil aquafresh arriva asos autoglass avent babybjorn babyliss bacardi
    balenciaga baxi beefeater beko belvita benylin bepanthol bhs birkenstock birkenstocks blackberry blu-tack bodyform boppy bosch bovril brabantia
    braun brothermax buckfast budweiser bugaboo bulmers buzzballz cadbury cadbury's calgon canderel carex carhartt carling casio cheerios cheestrings
    chupa cif clearblue cluedo coca-cola colgate cosatto courvoisier crayola crunchie currys cussons dacia daewoo dairylea danone debenhams decathlon
    delonghi dettol dhl digestives dkny dockatot doritos dreamies dremel dulux dunelm duplo duracell durex easyjet elastoplast electrolux elfbar
    ellesse ergobaby eurolines eurostar everlast evian evri fairtrade fanta febreze ferrero fila filofax fitbit flixbus freddos freederm funko garmin
    giffgaff gillette glenmorangie goodyear gopro gore-tex goretex greggs grolsch gucci halfords haribo hasbro havaianas heineken hellmann's hennessy
    hermesetas hipp hitachi homebase hotpoint hubba huggies icandy imodium indesit irn-bru jagerbomb jagerbombs jagermeister jammie jellycat joie juul
    karcher kellogg's kerrygold kevlar kitkat kitkats kleenex kopparberg kronenbourg kwikfit lacoste lambrini lebara lego lemsip listerine londis
    loreal lotto lucozade lurpak lycamobile lycra lypsyl madri magners maltesers maoam marmite mastercard maxi-cosi maybelline mcflurry mcvities
    medela megabus megane milka millets missguided moncler mondeo monzo moonpig mothercare munchies myprotein nando's nandos nescafe nespresso nesquik
    netgear next2me nintendo nisa nivea nutella nytol ocado oculus oreo oreos organix ovaltine pampers panasonic parkdean paypal peperami peperamis
    pepsi persil philips pimms plasticine playdoh playmobil playstation polyfilla portacabin portakabin portaloo poundstretcher prada
    prettylittlething pringles pritstick pritt puffa pukka puma purplebricks pyrex quavers quorn radox reebok reeboks ribena ricola rimmel rizlas
    rolex rolos ryanair ryobi samsonite sanatogen schuh schweppes sellotape sensodyne shloer shreddies skechers skittles smarties smeg snapfish
    snickers snuz snuzpod sodastream soreen spar specsavers speedo squishmallow squishmallows stabilo stagecoach stihl superdrug superdry sur-ron
    surron swarfega swarovski tampax tango tannoy tassimo tefal teflon tena tesco tetra thermomix timberlands timotei tippex topshop toshiba twiglets
    twix twixes typhoo tyrells uggs uniqlo vaillant vaseline vauxhall velcro velvetiser vent-axia viennetta vimto volvic vosene vtech vuse wagamama
    wagamamas waitrose walkmans waterwipes whiskas wickes wispa wotsits wowcher yakult yazoo yeezy yeezys yorkie zafira zaful zanussi zizzi zovirax
    jumperoo jumperoos bumbo doona nuk owlet farleys qustodio nerf jackloc akita stardawg miaow tecsos kinderkraft silvercross hauck chicco
    babyzen yoyo uppababy cybex britax mamaroo snuggledown sleepyhead munchkin haakaa lansinoh
    stokke lelo freestyle-libre libre accuchek fluenz medtronic tubifast steri-strip cica-care kelo-cote elastogel snugglebundl
    fireangel aico kidde nest-protect
    uno dobble boggle yahtzee rummikub rapidough hedbanz pictionary bananagrams knex k'nex meccano magnatiles magna-tiles sticklebricks bigjigs
    leapfrog leappad smoby lamaze furreal hatchimal hatchimals shopkins aquabeads scoubidou scoubidous shrinkles spirograph orbeez popit rubiks eevee
    yu-gi-oh yugioh adrenalyn beyblade beyblades bakugan tonka airsoft subbuteo swingball spacehopper spacehoppers heelys segboard ripstik trunki
    splatoon v-bucks robux bloxburg skyrim terraria gacha wordle akinator igglepiggle tombliboos waybuloo rastamouse catboy pinkfong supertato
    balamory fimbles noddy superworm ratburger narnia heartstopper pumbaa grogu slenderman bionicle ninjago brio laa-laa pokédex pokedex pokeball
    fruitella chewits frazzles chipsticks niknaks lunchables biscoff alphabetti spaghettios indomie oatibix activia actimel supermalt
    mauby wysoy nannycare calgel lupilu mamia nuby mcnuggets filet-o-fish wingstop frappuccino frappuccinos hellofresh meritene cruzcampo skol okocim
    rekorderlig ciroc sourz disaronno superkings iqos zyn moët moet vapormax huaraches ultraboost asics hoka hokas jibbitz timbs arc'teryx
    arcteryx nuptse lululemon bershka footasylum versace stussy stüssy spanx tresemme tresemmé pantene cerave eastpak fjallraven fjällräven kanken
    wallabees geox boohooman ecosport cupra ocarro venicci exersaucer lindam babydan sniglar malm kallax eufy tapo tado homepod sonos
    soundcloud freesat humax haier kitchenaid nutribullet crock-pot lenor domestos harpic nitromors cuprinol loctite araldite sharpie sharpies bic
    leatherman opinel tweezerman energizer calor campingaz dimplex superser megaflo ariston nuaire xpelair manrose aqualisa bristan grohe karndean
    artex velux kwikset lightwriter cricut envirovent greenstar duo-tec ecotec vokera ferroli viessmann drimaster redring paypoint payzone thule nido
    lactogen bebelo similac-alimentum puramino peptisorb vitaflo ketocal anamix maxamum maxamaid lophlex juvela glutafin optipro cowbell cuddlecot
    flexmort respisense snuza nanit owletcam
    switchee beldray nextbase protimeter stormdry elux edulast tumblr thinspo
    theraputty nellcor wicksteed groclock hikvision dahua swann-cctv dormeo kinetic-sand
    rodine roban neosorexa maxforce advion rentokil servicemaster vanquis natco nutilis malem syneo frube ecoeco cadent hikmicro wonga quickquid
    sunny-loans cashfloat amigo-loans perfecthome lottoland
    aircast arjohuntleigh atrauman babymoov biatain biliblanket bilichek bilicocoon bilimeter bilisoft braillenote brailler brailliant chewbuddy
    chewelry chewigem chunc claroread clinifast clippasafe coloplast comfifast convatec cosmopor cosytherm dermasilk dinamap docsplus drynites dycem
    enfit ergopouch essix fabulosa fastgas gatorade geekbar granuflex groegg hemocue inprint invacare invisalign kaltostat kanmed labubu lactofree
    liquiband lofric magformers mefix minimed momcozy myhummy needoh neoblue neoflon nik-naks ninjamas nutri-grain nutricia obaby oranjeboom ottobock
    passy-muir peristeen permobil pjama primapore purflo qufora readybrek recaro sangenic scotchcast shnuggle sleepform smiggle softband softcast
    sorbsan speedicath supertalker symmetrisleep symwriter tempadot texthelp theraband therapressure thermoscan toniebox transpore upsee urgotul
    vaporesso whisbear widex zoomtext"""
)
_GOODS = _phrases(
    """gift aid|holy days|cath kidston|laura ashley|vivienne westwood|paul smith shirt|jimmy choo|jimmy choos|joe browns|kurt geiger|dorothy perkins|barbour jacket|merc vito|mercedes vito|transit van|lime bike|lime bikes|ivy league|oyster card|daft as a brush|little village|wisdom teeth|wisdom tooth|pixie dust|pixie cut|air force 1|air force 1s|air force ones|air jordan|air jordans|air max|airpods pro|amazon fire|amazon prime|american express|
    apple watch|appleby fair|appleby horse fair|baby bjorn|bacardi breezer|baylis and harding|belgian malinois|bengal cat|benson & hedges|
    bikeability|birds eye|black & decker|blossom hill|blu tack|blue badge|blue peter|bogeyman|boots pharmacy|brewers fayre|britannia hotel|
    build-a-bear|cafe nero|caffe nero|canada goose|carte d'or|champions league|chelsea tractor|chicco next2me|christmas jumper day|
    chupa chups|circle time|clarks shoes|co-op funeralcare|coca cola|commonwealth games|cornflake tart|creamfields|crest award|dairy milk|
    disney+|domino's pizza|dove soap|dr martens boots|echo falls|ella's kitchen|evening standard|fa cup|fairy liquid|famous grouse|
    farley's rusk|farley's rusks|fever tree|findus crispy pancakes|first aid|fisher-price|five guys|ford ka|ford kuga|frankie & benny's|
    frankie and benny's|fruit pastilles|galaxy a12|galaxy a14|galaxy s21|galaxy s22|galaxy s23|gangsta granny|glasto|glastonbury|
    glen's vodka|glens vodka|golden time|goldilocks|good housekeeping|gordon's gin|gordons gin|grand national|grey goose|gucci belt|
    guinea pig|hansel and gretel|hardys wine|harry ramsden|harvey nichols|head & shoulders|head and shoulders|heinz beans|holland & barrett|
    holland and barrett|hot wheels|hubba bubba|huda beauty|i'm a celeb|inset|inset day|isolation booth|jack & jones|jacob's creek|jiffy bag|
    jim beam|johnson's baby|jordans trainers|kellogg's corn flakes|kentucky fried chicken|kinder bueno|king charles|lambert & butler|
    land rover defender|laughing cow|leeds fest|lego friends|little red riding hood|little tikes|lloyds bank|lloyds pharmacy|loose women|
    lynx africa|maccies|maccy d's|maccy ds|macky d's|malibu and coke|maltesers bar|marks and sparks|match attax|maxi cosi|
    mcdonald's drive-thru|micro scooter|midas touch|mini cooper|mini eggs|miss selfridge|monster energy|monster munch|morrisons cafe|
    motability|motability car|mr freeze|mr porky|mr sheen|munch bunch|nike air|nike air force|nike air max|nike tech|nike tech fleece|
    notting hill carnival|old spice|olympics|oral-b|panda pop|pandora bracelet|pandora charm|pandora ring|papa john's|papa johns|
    paralympics|pepsi max|persian cat|petits filous|philips avent|pot noodle|pot noodles|premier league|premier store|pritt stick|pukka pie|
    pumpkin patch|quality street|rambo knife|range rover evoque|range rover sport|ray ban|ray bans|ray-ban|ray-bans|reading fest|
    reading festival|red riding hood|red stripe|rolls royce|russell hobbs|santa claus|scotch egg|scotch eggs|scotch whisky|secret santa|
    show and tell|six nations|ske crystal|skip hop|slush puppie|snap on|sony xperia|southern comfort|special k|staffordshire terrier|
    stanley blade|stanley cup|stanley knife|stella artois|stone island|strictly|sure deodorant|swiss army|swiss army knife|t.k. maxx|
    teddy bear|terry's chocolate orange|the daily mail|the gruffalo's child|the north face|the sun|top gear|top trumps|tour de france|
    travel lodge|trojan horse|tu clothing|tunnock's|vent axia|victoria's secret|vw transporter|walking bus|well pharmacy|wendy house|
    worcester bosch|world cup|yale lock|yankee candle|yorkshire tea|zombie knife
    |gro bag|gro-bag|gro bags|love to dream swaddle|ashton & parsons|ashton and parsons|ellas kitchen|dragon soop|k cider
    |amnesia haze|crystal meth|presa canario|xl bully|xl bullies|american xl bully|pocket bully|bully xl|alsatian cross|staffie cross
    |staffy cross|skibidi toilet|sprunki|grimace shake|prime hydration|lost mary vape|elux vape|hayati vape|gold bar vape|ivg vape
    |ske crystal bar|pall mall|players jps|jps players|l&b blue|richmond blue|mayfair cigarettes|white star cider|dark fruits
    |desperado|skol super|carlsberg special brew|karpackie|tyskie|zywiec|zubr|vladivar|kraken rum|malibu rum
    |four loko|hooch|wkd blue|smirnoff ice|barefoot wine|casillero del diablo|19 crimes|jam shed
    |massey ferguson|case ih|claas|fendt|kubota|david brown tractor|ford transit|ford transit connect
    |citroen berlingo|vauxhall vivaro|renault kangoo|renault trafic|volkswagen caddy|luton van|nike air force 1s|yeezy slides|ugg boots|crocs
    |timberland boots|moncler coat|trapstar|trapstar tracksuit|corteiz|syna world|hoodrich|gym king|lip filler|ghd straighteners|ghds
    |dyson airwrap|dyson hoover|hetty hoover|shark hoover
    |monopoly junior|junior monopoly|cluedo junior|scrabble junior|dobble kids|lego technic|lego ninjago|lego city|stickle bricks
    |cozy coupe|beanie boo|beanie boos|ty beanie|l.o.l. surprise|moshi monsters|zhu zhu pet|zhu zhu pets|calico critters
    |barbie dreamhouse|barbie dream house|aqua beads|hama beads|hama bead|koosh ball|pogo stick|switch lite|nintendo ds|nintendo dsi|crash bandicoot
    |v bucks|counter-strike|nba 2k|wwe 2k|gran turismo|forza horizon|stardew valley|tomodachi life|toca boca|toca life|gacha life
    |my talking tom|sarah & duck|tinky winky|skye from paw patrol
    |andy's dinosaur adventures|maddie's do you know|jojo & gran gran|jojo and gran gran|jojo siwa|kanga and roo
    |jemima puddleduck|maisy mouse|highway rat|the highway rat|oi frog|oi frog!
    |dork diaries|dennis and gnasher|billionaire boy|mr stink|the hobbit|noughts & crosses
    |hakuna matata|finding nemo|lightning mcqueen|the grinch
    |hotel transylvania|bart simpson|rick and morty|my hero academia|attack on titan|momo challenge
    |vr headset|ea sports|blue's clues|bunny vs monkey|huge bag of worries|the huge bag of worries|hot wheels track
    |connect four|connect 4|hula hoops|takis crisps|blue heat takis|fuego takis|wheat crunchies|koka noodles|maggi cube|maggi cubes|blue riband|cherry bakewell|cherry bakewells|petit filous
    |muller rice|müller rice|little angels nappies|chicken cottage|pepe's piri piri
    |pizza gogo|pret a krispy kreme|krispy kremes|dunkin' donuts|dunkin donuts
    |diamond white|whitley neill|whyte & mackay|whyte and mackay|remy martin|rémy martin
    |tequila rose|apple sourz|lucky strike|geek bar|geek bars|pablo snus|nordic spirit|malted milk|malted milks|cutter's choice|mini milk|mini milks
    |ka black grape|big mac|big macs|bombay bad boy|iced gems|thatchers cider|thatchers gold|thatchers haze|jd and coke|marlboro gold
    |marlboro lights|nike tns|nike tn|nike dunks|adidas campus|adidas gazelle|adidas gazelles|stan smiths|chuck taylors|vans old skool|ugg slippers
    |lelli kelly|lelli kellys|cp company|helly hansen|le coq sportif|sweaty betty|urban outfitters|tu at sainsbury's
    |emporio armani|kate spade bag|tag heuer|palm angels|true religion jeans|sol de janeiro|dior sauvage|chanel no 5
    |coco mademoiselle|paco rabanne|jean paul gaultier|lady million|imperial leather|shea moisture|ors olive oil|hydro flask|desert boots|golf gti
    |isuzu d-max|can-am|pit bike|pit bikes|voi scooter|voi scooters|tier scooter|carrera bike|bailey pegasus
    |hobby caravan|britax römer|britax romer|babystyle oyster|my babiie|poddle pod|gro egg|gro-egg|gro-clock|clair de lune
    |east coast cot|tripp trapp|close caboo|le creuset|ariel pods|ariel capsules|persil capsules|air wick|samurai sword|samurai swords
    |halogen heater|halogen heaters|albion cylinder|albion ultrasteel|albion mainsflow|heatrae sadia|triton shower|triton t80
    |armitage shanks|tower air fryer|ninja air fryer|weber bbq|land rover|land rovers|land rover discovery|worcester greenstar
    |little tikes car|hobby horse|stat dem
    |mangar elk|mangar camel|ferno chair|ferno stretcher|drager 6820|copa mundials|copa mundial|predators boots|sin bin|forest friday|pharmacy first
    |o'tom hook|otom hook|istanbul protocol|western jet foil|jet foil|lisch nodules|lisch nodule|pro-ana|cath lab|ben kinsella exhibition
    |index of exempted breeds|mega link|high ropes|low ropes|lurcher|touchline row
    |fromage frais|calico dolls|calico doll|medi derma-s|medi derma|joie nitro|joie litetrax|clergy discipline measure
    |clergy discipline|messy church|covenant of care|spirit of jezebel|past cases review|past cases review 2|promoting a safer church
    |wheels on the bus|non-mol|non-mols|hse f2508|bs en 1176|rail to refuge|breathing space|supporting families|sunflower lanyard|trim trail
    |monkey bars|cradle seat|duck tape|duct tape
    |language empire|lowell financial|lowell group|marston bailiffs|marston holdings|iceland food club|bakers dog food|rodger alarm|malem alarm
    |henry hoover gun|neocate syneo|dr brown's preemie|smira
    |a kaye walker|akhand paath|akhand path|alaris pump|alkindi granules|anderson shelter|angel delight|ardo pump|ashtons powders|aspen payment
    |axon footage|baby brezza|bee-bot|bee-bots|belfast sink|billy bear ham|bivona tube|bowie knife|breezi chair|buttle grant|closomat|convaid buggy
    |day of ashura|dienes apparatus|dienes blocks|doidy cup|elden ring|elvie breast pump|elvie pump|emery board|emla cream|emla patch|etac chair
    |ewan the sheep|faraday bag|garten of banban|genshin impact|graseby pump|grimm's rainbow|gulab jamun|haberman feeder|heathfield chair
    |heras fencing|his kaye walker|immersive reader|jenx chair|jenx stander|jenx standing frame|juliet balcony|kaye frame|kaye posture walker
    |kaye walking frame|keema curry|koko milk|kura care cutlery|leckey seat|leckey stander|leckey standing frame|liko hoist|maclaren buggy
    |maggi noodles|manila envelope|masimo monitor|masimo probe|maundy money|mawlid al-nabi|meywalk|milad un nabi|month of muharram|muzz app
    |nagar kirtan|nimbo frame|noorani qaida|nuna pram|nyda spray|ollie the owl|oxford hoist|perkins brailler|pikler triangle|podd books
    |quickie wheelchair|raspberry pi|roger radio aid|roger receiver|rubicon juice|saag aloo|sara stedy|schleich animals|shiley tube
    |spaghetti carbonara|stanley blades|stanley knives|talaria bike|the kaye walker|their kaye walker|tonies box|tracoe tube|velo pouches
    |wendylett sheets|wesak day|wobbel board|woodward's gripe water|wysa app|yoto cards|yoto player|zippie wheelchair"""
)
# Posts that lists of roles lack.
_POSTS = _phrases(
    """local authority solicitor|medical secretary|occupational therapist|parish priest|practice secretary|team leader|year leader|school secretary|office manager|site manager|facilities manager|
    agency nurse|anti-social behaviour officer|antisocial behaviour officer|bank nurse|bank staff|care navigator|child life specialist|
    community connector|community navigator|community offender manager|consultant community paediatrician|consultant obstetrician|
    consultant paediatrician|consultant psychiatrist|cover supervisor|debt advisor|dinner ladies|dinner lady|domestic abuse navigator|
    eating disorder service|fraud investigator|hospital navigator|independent scrutineer|lollipop lady|lollipop man|mash navigator|
    midday supervisor|money advisor|park ranger|parking warden|peer mentor|play ranger|play rangers|portfolio holder|practice educator|
    primary mental health worker|prison offender manager|pupil welfare|repairs operative|school crossing patrol|social prescriber|
    social prescribing|speciality doctor|speciality registrar|specialty registrar|supervising social worker|tenancy sustainment|
    tenancy sustainment officer|traffic warden|trustee|wellbeing practitioner|youth pastor
    |family liaison coordinator|designated doctor|designated nurse|named nurse|named doctor|named gp|named midwife|named professional
    |tissue viability nurse|looked after children's nurse|lay justices|lay justice|lay bench|port alert|disabled facilities grant
    |sure start maternity grant|discretionary housing payment|third party material|assured shorthold|demoted tenancy
    |station commander|group commander|area commander|watch commander|crew commander|station manager|group manager|leading firefighter|ba team
    |regional director|chair of governors|designated safeguarding lead
    |deputy designated safeguarding lead|safeguarding lead|head of safeguarding|director of children's services|lead member|chief nurse
    |medical director|caldicott guardian|senior investigating officer|independent chair|independent author|lead reviewer|independent reviewer
    |lead practitioner
    |labour ward coordinator|labour ward co-ordinator|ward clerk|ward sister|lay member|junior counsel|leading counsel|union rep|union representative
    |specialty doctor|transport escort|operational commander|art therapist|gp registrar|responsible individual|senior rcw|form f assessor
    |pa to director|ed psych|premises manager|room leader|community safety advisor|community safety adviser|dog warden|fire investigator
    |vice principal|cafcass fca|newly qualified paramedic|bank hca|alcohol liaison|alcohol liaison nurse|dog handler|court usher|court clerk
    |area coroner|paralegal officer|ophthalmic pathologist|crown prosecutor|senior crown prosecutor|squadron sergeant major|regimental sergeant major
    |company sergeant major|sergeant major|unit welfare officer|visiting officer|field intelligence officer|single competent authority"""
)

TRADE = (
    MEDICINES
    | _CUPBOARD
    | _SIGNS
    | _METHODS
    | _SYSTEMS
    | _OFFICE
    | _CHARITIES
    | _CAUSES
    | _MAKES
    | _GOODS
    | _POSTS
)
