"""Words of reports and letters that everyday lists lack, written down for this project.

Offices, science, the body, the mind, argument. With a capital they begin a sentence or dress a
heading and name nobody.
"""

from services.redaction.detectors.wordlist import words

FORMAL_WORDS = words(
    """abeyance abnormality aboriginal abreast abstain abstinence abundance abyss academia
    accelerant accentuate accrual acidosis acoustic acquaint acquit activist acuity adaptability
    addictive adept adequacy adhesive adjective adjunct admonish adolescence adrenal adulthood
    adversary aesthetic affluent affordability aftercare aftermath afterthought aggravating
    agility agonist agrarian airborne aircraft airline airtight airway albino alcoholism algae
    algebra alimony alkaline allegiance alliance alloy aloe altitude aluminium amateur
    ambassador ambience ambivalence ambivalent amenity amnesia amplify amputate anaemic
    anaesthesia analyst anarchy anatomical anatomy anecdotal anecdote angina animosity annoyance
    anomaly antagonism antagonistic antibody anticoagulant antidote antipathy antisocial apex
    apparatus appetising appliance appointee apprehend apprenticeship aquatic arid aristocracy
    armoury aromatherapy arrhythmic arrogance arsonist arthritic artisan asbestos ascertain
    ascribe asphyxia aspirational assailant assassin assiduous assistive asthmatic astronomy
    asymmetry asymptomatic atmosphere atonement atrophy atypical auditor auditory auspices
    austerity authoritarian autocratic autograph autonomous autonomy avian bacteria bacterial
    bailiwick ballot banknote bankrupt barrage bedridden belief beneficiary benevolent benign
    bereaving bespoke biannual bidding biennial bigamous bigotry bilingual biodiversity
    biographical blockade blockage bloodline blueprint bodyguard borderline botulism bountiful
    boycott brainstorm brainwash breadth breadwinner breakthrough brewer bricklayer bronchial
    budget budgetary budgeting bullish buoyant bureaucratic burial busily businesslike buttress
    byproduct calamity calorie campaign cancer candidacy canopy cantankerous capitalise
    captivity carbohydrate carbon carcass caregiving cartilage casework cashless castigate
    catalogue catalyst catapult catastrophic categorical categorise causal cauterise cautionary
    cavity ceasefire celibate cellular censor censorship censure centenary centimetre
    centralised certainty chamberlain charisma charitable chastise chauvinist chemical chemist
    chemistry chemotherapy chieftain childbirth childlike childminder's chlorine cholesterol
    chromosomal chromosome chronological circa circadian circumcise circumcised citizenship
    civic clairvoyant clandestine claustrophobia clearance clemency clerical clientele climate
    climax coastline cognitive coherence cohort collateral colloquial collude colonial commerce
    commodity communal communicative communique commuter companionship comparative compartment
    compartmentalise compendium competency complacency complainant's complicit complicity
    comprehend concede conceivable concentrate conciliatory conclusive concoct condone conducive
    confidant confinement confiscate confiscated congenital congress conjecture conjoined
    conquer consensual conspiracy constipated constituency constructive consul consultancy
    consular consultative contaminate contaminated contempt contemptuous contentious contestant
    contextualise contingency contingent continuity contractor contractual contradict
    contraindicated controversy convalescence convent converge conveyancing convoy convulsing
    copious corollary corporal corporate corrective correlate corroborate corroborated
    corroborating corrosive counteract counterfeit counterproductive covert covertly craftsman
    cranial credibility creditor cremated crematorium crescendo crevice criminality crippling
    criticise critique crossbar crossfire crucifix crusade cubicle culminate culminated
    culpability cultivate curator custodian cutoff cyanotic cyberbullying cyclone cynicism cyst
    damning dazzlingly dearth debatable debilitating debtor decentralised deceptive decimate
    decontaminate decor decorum deductive defamatory defensible deference deficiency definable
    delicacy delineate delinquency delinquent deluge delusional demographic
    demonstrable demonstrative demoralising denigrate denounce density dentistry depleted deport
    deported deposit depot depraved depravity depressant depressing derail desirability
    destabilise destabilised deter deteriorating deterrence deterrent detoxify detract devalue
    devalued deviant devolved diagonal dialogue dialysis diaphragm dichotomy dictator didactic
    dietary dietetic diffuse digestive dilapidated dilemma diligence diminish diminished
    diminishing diplomacy diplomat diplomatic disappearance disapproval disarmed disassociate
    disband disbursement discern discerning disciple discoloured discount discourse discredit
    discredited discursive disempower disempowered disenfranchised disfigure disfigured
    disfigurement disharmony disincentive disinclined disinfect disinfected disinhibited
    disintegrate disjointed dislocate dislocated dismantle disobedience dispel dispensary
    dispense dispenser dispersal displace displaced displacement disprove disputable
    disqualified disqualify disquiet disrepute dissect dissent disservice dissipate dissociate
    dissociated dissolve dissuade dissuaded distil distinctive distractibility distractible
    distributive disturbance disuse diuretic diurnal divergence divergent diversity dividend
    divisive divorcee docility doctorate doctrine documentary dogma dogmatic domesticated
    domicile dominance dominant dominate dominated dominating domineering donor dormant
    dormitory downplay downplayed downsize downstream downturn dreadlocks dredge dressmaking
    drily droplets drudgery durability dwelt dysentery dyspraxic dystonia earthquake
    ecclesiastical eclectic ecological economist ecumenical edible edict edifice educationalist
    educator efficacy effluent egalitarian egotistical elasticity electorate electric electrical
    electrician electrocuted electrode elegance elementary eligibility elite elongated eloquence
    elucidate elude emaciated emanate emancipated embalm embark embellish embellished embezzle
    embezzlement emblem embolism embryo embryonic emerge emergent emigrate emigrated eminent
    emphysema empirical employability empower empowered empowering empowerment enactment enclave
    enclosure encroach encyclopaedia endanger endangered endangering endeavour endeavoured
    endemic endocrine endoscopy endothelial enema engender engrained engulfed enigmatic enmeshed
    enmeshment enmity enquire enquirer enrol enrolment ensued entangled entourage entrant
    entrapment entrenched entrepreneur enunciate envelop envisage envisaged envoy enzyme
    epicentre epidemic epilogue episode episodic epitome equestrian equidistant equilibrium
    equity equivocal eradicate erode errand esoteric espionage essence esteem estrangement
    eternal ethical ethics ethnographic ethos eulogy euphemism euphoria euthanasia evacuate
    evacuated evaluative evaluator evangelist evaporate eventuality evident evidential evocative
    evoke exacerbate exacerbated exacerbating excavate excellence exemplar exemplify exert
    exhibitionism exhume exile existential exodus exonerate exonerated exorbitant exorcise
    exorcism expansive expectancy expedient expedite expedited expenditure experiential
    expertise explicable exploratory expressive extempore extenuating exterior externalise
    externalised externalising extinct extinguisher extort extorted extracurricular extradite
    extradited extraordinarily extraordinary extrapolate extravagance extremist extremity
    extricate extrinsic exude eyesight eyesore facade facelift facilitator facsimile fallacy
    fallible falsehood falsified falsify familial familiarise familiarity famine fanaticism
    farmland fascism fascist fastidious fatherhood favouritism feasibility feat felony feminine
    feminism feminist fertile fertiliser fertility fervent fervently fetish feverish fictional
    fictitious fidelity figurative figurehead filial finalist finality finance finesse
    firefighter fiscal fishery fissure fixated flagrant flagship flammable flattery flogged
    flogging flue fluency fluorescent foliage follicle foothold footwear foraging forbearance
    forcible forecast foreclosure forefather forefront foregone foreman foremost foresee
    foreseeable foresight forestall foretell forewarn forewarned forfeit forfeiture forger forgo
    formalise formalised formality formative formulate formulated fortuitous fortunate
    fortunately fossil fracas fractious fragility franchise fraternal fraternity fraudster
    fraudulent fraudulently freebie freehold freelance freight fringe frontier frontline
    frostbite fugitive fulsome fungal furnace furnishing furthest fusion futility futuristic
    gaiety gallant gallbladder gallon gambler gambling gangrene gaseous gastrointestinal
    gatekeeper gatekeeping gearing genealogy generalise generalised generality generosity
    generous geneticist genocide genre genteel gentlemen geographic geological geriatric
    germinate gigantic glamour glandular glaucoma goldsmith governance governess graduated graft
    gramme grandiose granular grassroots gratifying gravitate greenery gregarious grievous
    grinding groundbreaking groundwork guerrilla guild guillotine gullible gunfire gunman
    gunshot guru gynaecological habitat habitual habitually haemorrhoids hairdresser
    hairdressing hallmark hallucinatory handicap handicapped handicraft handmade handout
    harassing harmonise hatchet headline headquarters headstone headway healthily hearsay
    heartache heartbeat heartbreak heartbreaking heatstroke heatwave heavyweight hedonistic
    heightened heirloom hemisphere hepatic hereditary heredity heresy hermit hernia heroism
    hiatus hilarity hindsight hinterland historian histrionic hoarse holistic homecare homeland
    homemade homeopathic homeowner homeschool homeschooled homeschooling homespun homestead
    homicidal homogeneous homophobia homophobic honeymoon honorary hormonal hormone horoscope
    horticulture hospitalise hospitalised hostess housebound housekeeper housemaster housewife
    howsoever humanitarian humidity hundredth hydrate hydrated hydraulic hydrotherapy hygienic
    hymen hymn hyperarousal hyperbole hypersensitive hypersensitivity hypertonic hyperventilate
    hyperventilating hypervigilance hypervigilant hypnosis hypocrisy hypodermic hypothermic
    hypothesise hypothyroidism hysterectomy iconic ideological idiosyncrasy idiosyncratic ignite
    illegality illegitimate illicit illiteracy illuminate illustrative imagery imbalance imbued
    immaterial immeasurable immediacy immerse immigrant immigrate imminent imminently immobile
    immobilise immobility immoderate immortal immovable immunity immunodeficiency impairing
    impart impasse impassive impeachment impediment impel impending impenetrable imperative
    imperfect imperil impersonal impervious impetus impinge implausible implicate implicated
    impotence impotent impound impounded impracticable imprecise imprint improbable impropriety
    impunity impurity inaccuracy inadequacy inadvisable inaugural inbuilt incalculable
    incapacitate incapacitated incarcerate incarcerated incentive incentivise incessant
    incessantly incest incestuous incidence incite incited incitement incline inclined
    incoherence incomparable incomprehensible inconceivable inconclusive incongruent incongruous
    inconspicuous incontinence incorrigible incredulous incubator incumbent indebted indecency
    indecent indecently indicative indictable indigenous indiscreet indiscriminate
    indiscriminately indisputable indistinct individualised individualistic individuality
    indoctrinate indoctrinated indulgence indulgent industrious ineffectual inefficiency
    ineligible inequality inequitable inert inertia inescapable inevitability inevitable
    inexcusable inexplicable infallible infamous infanticide infantry inferiority infertile
    infertility infidelity infiltrate infirm inflame inflamed inflammatory inflatable inflicting
    influential influx infrequent infrequently infuse infused ingested ingesting ingrained
    ingratiate ingratiating ingratitude ingredient inhabitant inhibitor inhumanity injurious
    injustice innate innately innocuous innovate innovative innuendo inoculate inoperable
    inordinate inorganic insecticide inseparable insidious insignificance insipid insistence
    insofar insolvent inspectorate inspirational instigate instigated instigating instigator
    instil instilled institutionalised instructive instructor insular insulate insulated insure
    insured insurmountable intangible intellect intelligence intelligible intensified intensify
    interject interjected interlude interminable intern internalise internalised internalising
    internment intersect intersectionality interspersed interventionist intestinal intestine
    intimacy intimate intimately intolerance intricate introspective inundated invade invader
    invading invariable invertebrate invest investigative investigator investigatory investment
    investor invigilate invigilator invigorating invisibility invoice irony irreconcilable
    irregularity irrelevance irreparable irreplaceable irresponsibility irretrievable irreverent
    irreversible irritability irritant issuance itemise itemised itinerant itinerary jargon
    jeopardy jetlag jobseeker journalism journalist jubilee judiciary judicious jumpstart
    juncture juror justifiable kerosene kickstart kilometre kilometres kindred kinsfolk
    kleptomania knifepoint laborious landmark larceny laryngitis latitude laudable laundered
    laundering laxity leadership league legalise legendary legible legislate legislative
    legitimacy lengthen leniency lessen lessened lethality libel libelled liberate libido
    librarian lifeline lifespan lifestyle ligament limbo linguist liquid liquidity literate
    litigant litigious livelihood livestock lobby lobbying localised lockout locomotive
    logistical longevity longitudinal loophole lubricant lucrative luncheon lymphatic lynch
    macho magnetic mainland mainstay mainstream maladaptive malaise malevolent malign malignant
    malleable malpractice maltreat maltreated maltreating maltreatment managerial manhandle
    manhandled manhood mania manifesto manoeuvre manpower manslaughter manufacture manufactured
    manuscript marginalise marginalised marital maritime martyr martyrdom masculine masculinity
    masochistic masquerade massacre masturbate masturbated masturbating materialise
    materialistic mathematician matriarch matriarchal matrimonial maturity maxillofacial
    maximise mechanic mediate mediated medic medicated medicinal medieval mediocrity meditate
    meekness melanoma membrane memento memorandum memorise menopausal menopause menstrual
    menstruate menstruating mentality mercenary merchandise meritorious metabolism metallic
    metaphor metaphorical meteorological methodical methodological metropolis microscopic
    midlife midline midterm midwinter migraine migrant mileage militant militarily militia
    millennium millilitre millimetre millimetres millionaire mimicry mindset miniature
    miraculous mirage misappropriated mishap misnomer misogynist misogynistic misogyny
    misperceived missionary mobilise mobilised mobilising modality modernise molester
    momentarily momentous momentum monarch monarchy monastery moneylender monogamous monogamy
    monologue monopolise morale moralistic morality moratorium morbidity mortuary motherhood
    motif motivator motorcyclist motorist mouthpiece movable multifaceted multilingual
    multiplicity multitude mundane murderous myriad mystical mystique myth mythical narcissism
    narcissist narcissistic narcotic narcotics narrate narrated narrator nasal nationalism
    nationalist nationwide naturalised naturalist naught nautical navigator necrosis needlework
    negativity negligent negligently negligible negotiable negotiator neoplasm neural neuralgia
    neurological neurosis neurosurgical neutral neutralise neutrality newcomer newlywed
    newsworthy nicety nightlife nihilistic nocturnal nomad nomenclature nominee normalise
    normalised normalising normality normative nostalgia notary noticeboard notifiable notoriety
    novelty novice nucleus nudist nullify numerate nutrient nutritional nutritionally
    nutritionist obituary objectivity obligatory obliterate oblivion obscurity observance
    observant obsessing obstacle obstacles obstinacy occupancy occupant oceanic octagonal ocular
    odour odourless oesophagus offender's offhandedly officialdom officiate offshoot offspring
    oilfield ominous oneself onus opera operative opponent opportune opportunism opportunist
    opposing oppress oppressor optic optical optics optimum orator orchestrate orchestrated
    ordained organic organiser organism orgasm orientate orientated originality originator
    orphanage orthodoxy oscillate oscillating ostensible ostentatious ostracism outage outbreak
    outbuilding outcry outdo outermost outgrow outgrowth outlast outlaw outlawed outlay outlet
    outlive outlying outnumber outnumbered outpatient outperform outpost outpouring outsource
    outsourced outsourcing outstretched outstripped outweigh outweighed outweighing outwit
    ovarian ovary overarching overawed overburdened overcompensating overcomplicate overeat
    overheat overpriced overrated overreliant overrode overseer overstepped overstretched
    overtones overture overwrought oxygen oxygenated pacifist paganism pageant painstaking
    painstakingly palatable palpate palpated paltry pandemic panorama panoramic paperwork
    parable paradigm paradise paradox paradoxical paralyse paralysed paralysis paralytic
    paramilitary paramount paranoia paranormal paraphernalia paraplegic parasite parasitic
    parasitical parenthood parentified parochial parody paroxysm parsimonious participatory
    particle passageway passenger pasteurised pasture paternalistic pathogen pathogenic
    pathologise patriarch patriarchal patriarchy patriot patriotic patriotism patron patronage
    paucity pauper pawn pawnbroker pawned payback payday payee payoff payout payroll peacemaker
    peacetime peasant pedagogic pedagogical pedagogy pedestal pediatric pedigree pejorative
    penalise penalised penance penetrate penetrated penetrating penetrative peninsula
    penitentiary penniless perceptible perceptual perennial perfectionism perfectionist
    perforate perforated perilous periphery perish perishable perjure perjury permanency
    permeable permeate permeated perpendicular perpetrating perpetuate perpetuated perpetuating
    persecute persecuted persecutor persona personalise personalised personified personnel
    perspiring perturbed pervasive perverse perversely pervert perverted perverting pessimism
    pesticide pharmaceutical pharmacological phenomenal phenomenally phenomenon philanthropic
    philanthropy philosopher philosophical philosophy phobia phobias phobic phonetic photocopier
    photocopy photographer physics physiological physique pianist pickup pictorial pictorially
    picturesque pigmented pilgrim pilgrimage pillar pimping pinnacle pinpoint pinpointed
    pinprick piracy pitfall pitfalls placebo plagiarism planetary plaque plasma plastic plateau
    platonic plausibility playback playwright pledge pledged plenary plunder plurality poach
    podiatry poet poetic poisonous polarised polarising polemic politician politics polygamous
    polygamy pompous pondered populace porous portfolio portray portrayal portrayed portraying
    positivity posse possessor posterity postgraduate posthumous postoperative postulate
    postulated posture posturing potency potent pottery powerhouse practicality pragmatic
    pragmatism precedent precept precipitate precipitated precipitating precocity predator
    predators predicament predictability predictive predisposed predisposing predominance
    predominant predominantly predominate preemptive prefecture prelude premeditated
    premenstrual premier premised preponderance prerogative prescriber preservative presided
    presidency presidential presiding pressurise pressurised pressurising prestige prestigious
    presuming presumptive presumptuous pretence pretences pretentious prevailed prevalence
    prevalent preventative primacy primal primate prioritise prioritised prioritising pristine
    privatised problematise proclaim proclaimed procrastinate procrastinating procreate procure
    procured procurement procuring prodigious productive productivity profess professed
    professionalism proficiency proficient profitable profiteering profusely progeny prohibitive
    projectile proletariat proliferate prologue prominence promiscuity promisingly pronouncement
    propensity prophecy prophet prophetic prophylactic proponent proportionate proportionately
    propositioned proprietor propriety prosecuted prosperity prosperous prosthesis prostrate
    protagonist protein protracted protrude protruded protruding provenance proverb proverbial
    provincial proviso provost proximity prying psychic psychodynamic psychometric psychopath
    psychopathic psychopathy psychosexual psychosocial psychosomatic pubescent pubic publicise
    publicised pulsating pundit pungent purgatory purified purify purist puritanical purity
    purport purported purportedly purporting pursue pursued pursuer pursuing pursuit pustule
    putative pyromania quadriplegic quadruple qualitative quandary quantifiable quantify
    quantitative quarantine quarantined quell quelled quest quintessential racial racially radar
    radical radicalise radicalised radicalising rampant ransom rarity rasping ratify rationalise
    rationalised rationalising rationality rationing reacclimatise reactionary readership
    reaffirm reaffirmed realism realist reappoint reappraise rebate rebuttal recalcitrant recant
    recanted recapitulate recede receded receding receivable recency receptacle receptive
    receptor recess reciprocal reciprocate reciprocated reciprocating reciprocity recital
    recline reclined reclining recognisable recoup recreational recruit recruited recruiting
    recruitment rectum recur recurred recurrence recyclable redeeming redress referee reflexive
    refrigerate refrigerator refurbish refurbished refurbishment refute refuted refutes regimen
    regimented regressive regret regrets regretted regularise regularity regulating regulator
    rehabilitate rehabilitated rehabilitative reinvent reinvest rekindled relatable reliant
    relinquish relinquished relinquishing remarry remedial remit remittance rendezvous renounce
    renovate renovated reoffended reorganise repatriate repatriated repayable repeal repealed
    repertoire rephrased replenish repossess repossessed reprehensible repressive reprieve
    reproach reproductive repugnant reputable reputed reputedly rescind rescinded reseller
    resemblance resembled resembling resettle residency residual residue resonance resonate
    resonated resounding resultant resurfaced resurgence resurrect resuscitating retailer
    retaliatory retentive retina retracting retrained retrievable retrospect reuniting revenues
    reverberate revere revered reversible revitalise revival revive revived revolve revolved
    revolves revolving rhetoric rhetorical rheumatic rhythmic rife rightfully rigorous rigour
    ringleader ringworm ripple risen ritualised ritualistic rivalry roadblock roadside
    roadworthy robbed robber roster rudiment rudiments rulebook ruminate ruminating rung rupture
    ruptured rural sabotage sabotaged sabotaging saboteur sacred sacrifice sacrificed
    sacrificing sadism sadist safekeeping saline saliva salivate salivating salmonella salutary
    salvage salvaged sandbags sanitised sanitiser satanic satellite satirical satisfactorily
    saturated savagely saviour scaffolded scandalous scapegoat scapegoated scapegoating scarcity
    scene scenery scenic schematic schism schizophrenic scholar scholarly scholarship scholastic
    sciatica scientist scoreboard scourge scripture scrupulous scrutineer scrutinise scrutinised
    scrutinising sculpt seasonal seasonally seasoned secrecy secretarial secretariat sect
    sectarian secular sedentary sediment seepage seismic seize seized seizing selectivity
    sensational sensitised sensor sensual sentiment sentiments sequel sequestered setback
    setbacks settling sewage sexism sexist shaded shakily shareholding sharpen shelving sheriff
    shipwreck shirk shoplifted shoplifter shortage shortages shortlist shortlisted shrapnel
    shrewdly shrinkage shroud shrouded shuttered sibling's sickened sideline sidelined sidestep
    siege sightings silhouette silicon skinned skirmish slackened slanderous slaughtered
    slippage slum smallholding smallpox smuggler sobriety sociability socialise socialised
    socialising socialism socialist societal socioeconomic sociological solace solemnity
    soliciting solidarity solidify solvency somatic somatise sovereign sovereignty sparingly
    sparked spasmodic spastic spatial spatially spearhead spearheaded specialising specialism
    specialisms specificity specimen specimens specious spectacle spectacles spectator
    spectators spectre speculate speculated speculating speculum speechwriter sphere spherical
    sphincter spiked spillage spinster spiritual spirituality spiritually spokesman spokesperson
    spokeswoman spontaneity spotlight spousal sprawling springboard spurn spurned spurred squad
    squadron stabilise stabilised stabilising staggered staggering stagnant stagnate stagnated
    stainless stalemate stance stances standardise standardised standpoint standstill starkly
    statesman stationery statistician stature statute statutes statutorily steadfast steadfastly
    steadier stealth steered steering stepfamilies stepfamily stereotype stereotyped stereotypes
    stereotypical stereotyping sterile stethoscope stewardship stigma stigmas stigmatise
    stigmatised stigmatising stimuli stimulus stipend stipulates stockpile stockpiled
    stockpiling stockroom stony stopgap storeroom storytelling straightaway straighten strains
    strangler strangling strategist strengthen strengthened strengthening stressor stressors
    stricken strident strife striving strove struggled struggles studious stupor subcontractor
    subcutaneous subjective subjectivity subjugate subjugated submissive subpoena subservience
    subsided subsidence subsidies subsidise subsidised subsidy subsistence subterfuge subtlety
    suburb suburban suburbs subversive succinct succinctly sufficiency suffrage suggestibility
    suggestible suitor summarily summarising summative summoning sunstroke superhuman
    superimposed superintendent superiority supernatural supersized supervising supplant
    suppressant supremacist supremacy supreme surcharge surety surgical surmise surmised
    surmount surmountable surpass surpassed surreptitious surveyor survival survivor survivors
    susceptibility suspense sustainability sustainable sustaining sustenance sweepstake swiftly
    swindle swindled switchboard sworn syllable syllables symbolise symbolises symbolism
    symmetry symposium symptomatic synchronise synchronised syndicate synergy synthesis
    synthesise synthesised tabloid tacit tacitly taciturn tandem tangent tangential tangentially
    tantamount tariff tarmac taxpayer teamwork technicality technician teleconference telegraph
    telepathy telescope televised temporal tenacity tendencies tendency tendered tendon tenet
    tenets tenor tenth tenuous terrain terrestrial territorial terrorise terrorised terrorising
    testament testicle testicles testicular testified testify testifying testimonial textbook
    textile thematic theologian theological theorem theorise theorist therapeutic thereupon
    thermal thicken thickening thickness thorax thrombosis throwaway thwart thwarted tidal
    timber timbre timekeeping timidity tinnitus titanium tokenism tokenistic toll tonality tonne
    tormentor tortuous torturous totality tourism tourist tournament toxicity toxicological
    toxin toxins traders traineeship trajectories trajectory tranquilliser tranquillisers
    tranquillity transact transatlantic transcend transcriber transference transformative
    transgress transience transitory translucent transmissible transpire transpired transplant
    transplanted transpose transverse transvestite traumatising travelled treadmill treatise
    trending triangular triangulate triangulated tribal tribe tributary tribute tributes
    trigonometry trilogy triumph triumphs trivialise trivialised trivialising troops tropical
    troupe trustee trustees tuberculous tumour tumours turbulence turnout turnover turntable
    tutelage twelfth twentieth typeface typhoid typify tyrannical tyranny ubiquitous ulcer
    ulcerated ulcers ulterior ultrasonic ultraviolet unabashed unabated unabridged
    unaccommodated unaccountable unaccustomed unacquainted unadulterated unaffordable unaided
    unanimity unanimous unanswerable unappreciative unapproachable unarticulated unashamedly
    unassailable unattainable unbeknown unbeknownst uncharted uncivilised uncommunicative
    uncomprehending uncompromising uncontested uncooked uncoordinated uncorroborated undeniable
    undercurrents underestimating undergraduate underinvestment underlay undermanned
    undernourished underplayed underrated understaffed understaffing understimulated undertones
    underutilised undervalued undetectable undeterred undifferentiated undiluted undiminished
    undisciplined undoubted undoubtedly undulating unearthed unearthing uneducated unenviable
    unequalled unequipped unequivocal unequivocally unethical unevenness uneventful uneventfully
    unexplored unfailingly unfamiliarity unfashionable unfasten unfeeling unfettered
    unforeseeable unforgettable ungainly unguarded unhealthily unheeded unhesitating unhindered
    uniformity unilateral unilaterally unimaginable unimpeded uninhabitable uninhibited
    uninsured unjustifiable unjustly unknowable unknowingly unleashed unmedicated unmistakable
    unobtainable unobtrusive unorthodox unpalatable unparalleled unperturbed unplayable
    unpopularity unprecedented unpredictability unpredicted unpreparedness unpretentious
    unprincipled unproductive unprofessionally unprofitable unpronounceable unpunished
    unquantifiable unquestioned unreceptive unrecognisable unrefined unrelenting unremarkable
    unremitting unrequited unreservedly unrivalled unroadworthy unsaleable unsatisfactorily
    unsaturated unscrupulous unselfconscious unserviceable unshakeable unshaven unsighted
    unskilled unsolicited unstimulated unstimulating unstoppable unsullied unsupportable
    unsurpassed unsurprisingly unsuspecting unsustainable unsweetened unswerving untamed
    untangle untapped untenable unthinkingly untouchable untraceable untrained untreatable
    untroubled untruths untwist untying unvalued unveiled unveiling unwarranted unwary
    unwavering unwieldy unwisely unwitting unwittingly unwonted unworkable unworldly upfront
    uphill upholstered upholstery upkeep upland upright uprising uprisings uproot uprooted
    uprooting upscale upside upskill upskilled upskilling upstage upstanding upsurge uptake
    uptown upturn upturned uranium urbane urge urging urological usher usurp utensil utensils
    utilise utilised utilising utilitarian utmost utopia utopian utterance utterances vacancies
    vacancy vacate vacated vacating vaccinate vaccinated vaccinating vacillate vacillated
    vacillating vagrancy vagrant vagrants valve vaporised variability vasectomy vegetative
    vehicular velocity venereal vengeance vengeful ventilating veracity veranda verdict verdicts
    verifiable veritable vernacular versatility verse verses vestibule veterinary veto vetoed
    vetted vetting viable vibrate vibrating vicarious vicissitudes victimise victimised
    victimising victorian vigil vigilance vigilante vigour villagers vindicate vindicated
    vintage virgin virginity virile virility virtuoso virulence virulent viscous visionary
    visualise visualised visualising vitality vitriol vitriolic vividness vocabulary volitional
    voltage voluminous volunteered volunteering vomitus voodoo vote voted voter voters votes
    voting vouch vouched voyage voyages voyeur voyeurism voyeuristic vulva vulval waistline
    waitress walkabout walkthrough walkway wardens warfare warheads warily warlord warlords
    warrior warriors wartime wastage watchword watchwords waterlogged watershed watertight
    wavelength wayside wayward wealth wealthier wealthy weaponise weaponised weaponry wearable
    weightier western westernised wheelhouse whereupon wherewithal whimsical whistleblower
    whistleblowers whistleblowing whittle wholesale wholesaler wicket wield wielded wielding
    wildfire wildlife willpower windfall windpipe windswept winnings wintertime wintry withered
    withstand withstanding withstood womanhood womaniser womb wondrous workaholic workbook
    workbooks workday workhouse workman workmanship workmate workmates workplace workplaces
    workroom worksheet worksheets worksite wrangle wrangling writhe writhed writhing wrongdoer
    wrongdoers wrongdoing wrongdoings wrongfully xenophobia xenophobic yardstick yardsticks
    yearbook yearlong youngster youngsters zealot zenith zodiac
    abhorrent abrasive abridged absconder abysmal acclimatise acerbic acrimonious aerosol
    alienated allotted austere averted befriended begrudgingly blinkered blithely bluster bout
    bristled broached brusque bungled caricature caustic chaffed charred chatterbox
    cheerily chequered chided clique clouted clumped clung coddled coined congregated contagious
    convoluted crass deft detonated devoid disheartened disoriented distasteful doused
    draped eloped embroiled feigned fizzled flaccid flitted fobbed forsaken frayed frazzled
    frosted gingerly glazed gloomily goaded gobsmacked gormless grating grungy herded
    hounded hungover hushed hysterics insufferable jaded jammed jaunty jostled kinked lacklustre
    languid lewd lonesome maimed maudlin nauseated nervy nifty nondescript obtrusive offbeat
    onerous pampering peckish pilfered plaintive ponderous quavering rabid ramshackle ransacked
    ravaged rickety riveted rueful rummaging rundown rushed saggy savvy scribbly
    shattered shoddy sidetracked skulking slapdash slipshod slovenly smitten smouldering snuffly
    sordid spattered splintered sundry tantalising tardily tearaway teetering thudding traipsed
    twinge unseemly vapid vexed vociferous waddled walloping wavering wedged wheedling whiny
    wistful wizened
    abasement abatement abdicate aberrant abhor abject ableism ableist abominable abortive
    abound abrogate absentee absenteeism absentminded absorbent abstemious abstruse accede
    accelerationism accessorise accost accountancy accreta acetone achievable acidic acidity
    acolyte acquiesce acquiescence acquisitive acrid acrimony acrobatics acrylic activism
    actuality actuarial acumen adage adenovirus adherent adjudicate adjudicator admixture adorn
    adornment adroit adulterated adultery adultified adverb advert affiant affix afflict
    affluence affront aficionado afoot aforesaid afresh afterbirth aftereffects afterlife
    aftershock aftertaste ageism ageist aggrandise aggressor agoraphobic agronomy airbrush
    airfare airlift airspace akimbo alacrity alight allegory allude alogia altruism altruistic
    alumni amalgam amalgamate amanuensis ambidextrous amblyopia amnesiac amniocentesis amoral
    amorphous amplitude amputee amygdala anachronism anaerobic analytic analytics anarchic
    anathema andragogy androgynous angst ankyloglossia annihilate annuity anodyne anomalous
    antagonist antecubital anteroom anthrax anthropomorphic antibacterial anticlimax
    antipathetic antiperspirant antiquated antiquity antisemitic antisemitism antithesis
    antithetical antitoxin antiviral antonym aperture aphorism aplomb apocalyptic apocryphal
    apolitical apoplectic apostasy apostate apparel appointeeship apposite appraise apprise
    arbitrage arbitrate archaeological archetypal archetype archival archivist ardour armament
    armistice aromatic arousal arsenic artifice artwork ascendancy ascent ascetic aseptic
    asinine askance askew asphyxiate aspirant assassinate assortment assuage asteroid astringent
    astronaut asunder athleticism atmospheric atone atonic atrocity attire auctioneer audacious
    audacity audiobook audiovisual auditorium auspicious autobiographical autodidact autofill
    automaton automobile automotive autonomic autopilot avarice averment averred averse aversive
    avowed avuncular awash awestruck axiomatic babyhood babyish backbiting backbone backdrop
    backfill backhanded backpedal backsliding backstory backstreet backwater ballpark ballpoint
    baloney bamboozle bandwagon baneful bankroll barbaric barcode barefaced bathwater battalion
    battlefield battleground bawdy bedfellow beekeeping beeline beeswax befall befit befuddled
    beget beguile behead behemoth behest beholden beleaguered belie believable bellicose
    bellyache bemoan benefactor bequeath beseech beset besiege besmirch bestial bestseller
    betrothal beverage bewail bewitched bicultural bifocals bifurcated bilingualism bilious
    billionaire biodegradable biofeedback biohazard biomarker biomechanics biomedical
    biopsychosocial bipartisan biracial birdwatching birthdate birthplace birthright bisexuality
    bitewing bitewings bittersweet blameworthy blandishments blasphemous blindsided bloodbath
    bloodshed bloodstream blotch blowout bludgeon boardroom bodybuilder bodywork bombastic
    bombshell bondage boneless bookkeeper bookmaker boorish bootleg borehole botanical bowlegged
    boyhood brachycephaly braggart brainchild brainwave breadcrumbing breadline breakneck
    breakup breastbone breaststroke breathalyse breathtaking bribery brickwork brinkmanship
    broaden broadsheet bronchitis brotherhood browbeat brutalise bucolic buffoon bugbear bulbous
    bulimic bulkhead bulldoze bulletproof bulwark bumptious buoyancy bureaucrat burgeoning
    burlesque burnout businessman businesswoman busybody butchery buttermilk buyout buzzword
    byelaw bygone bylaw byword cabaret cabinetmaker cacophony cadre caffeinated calamitous
    calcify calibrate calorific calumny camaraderie candlelight cannibal cannibalise capacious
    capitalism capitulate capricious capsize captious captivate captor carbonated carcinogen
    carcinogenic carcinoma cardinality carjacking carnal carnivore carouse carpool cartridge
    carvery casebook cashflow castaway castrate cataclysmic catacomb cataplexy catarrh
    catchphrase catharsis cathartic catwalk causality causative cavernous celebratory celibacy
    cellist cellulite cellulose censorious centigrade centrifugal cephalohaematoma cerclage
    ceremonial certiorari certitude cesspit chafe chagrin chairlift chalkboard chaperon
    charlatan chasm chattels chauvinism checkup chessboard chicanery childbearing chiropractic
    chivalry chivvy cholera choleric cholesteatoma choreograph choreographer chorioamnionitis
    chorionic chorister chronosystem chrysalis churchgoer churlish cinematic circuitous
    circuitry circularity circulatory circumference circumscribe circumspect circumstantiality
    citrus civilise civility clampdown classwork claustrophobic cliche clickbait cliffhanger
    climactic clinch clipart clockwise cloistered closeted coachload coagulate cocksure codebook
    codeword codicil codify cogency cogitate cognate cognisance cognisant coinage coitus
    collapsible collectivism collectivist collegial collegiate colloquialism coloboma
    colonialism colonise colossal colourblind colourism columnist combatant combustible comeback
    comeuppance comity commandeer commemorative commensurate commentator commiserate commodious
    commonality commonsense communicable communism comparator compatriot compendious
    compensatory competitor complaisant complexion comportment composure computerise concave
    concentric conceptualise concerted conclave concomitant concomitantly concordance concordant
    concubine concuss condiment conductive conductor confectionery confessional confidante
    conflate conflictual confluence conformist confound congenial conglomerate congruence
    congruent conjoint conjugal conjure connective connoisseur conscript consecrate conservatism
    conserve consign consignment consonant consort conspiratorial constrict constructionist
    constructivist consulate consumerism consummate contagion contaminant contemplative
    contemporaneous contemptible continence continental contort contour contraband contraceptive
    contrarian contretemps contrivance conundrum convalesce convergent conversant convertible
    convex conveyor convivial convulsive cookware coolant copycat corkboard coronary coronial
    corporeal corpulent corpuscle corrigendum corroborative corrode corrugated coruscating
    cosmopolitan cosplay cosset coterie countenance counterbalance counterfactual countermand
    counterpoint counterterrorism countertransference countervailing countywide courthouse
    courtroom courtship coveralls covet cowardice crackdown craftsmanship craftwork creativity
    credence credulous crevasse criminogenic crisscross crossbite crotch crotchety crustacean
    crybaby cryptocurrency cryptosporidium crystallise cuisine culinary culturagram cupidity
    curable curative curmudgeon curricula curricular cursive curtail curtailment curtsey
    curvature cutback cuticle cyanide cyberattack cybercrime cyberflashing cybersecurity
    cyberspace cyberstalking cylindrical cynic cytomegalovirus dalliance darken darkroom
    dastardly databank deadbeat deadpan deadweight dealership deathbed debacle debar debase
    debauchery debility debit debunk decadent decaffeinated decapitate decarbonise decelerate
    decency decentre decibel deciduous decile declassify decodable decolonise decompensate
    decongestant deconstruct decorative decrepit decriminalise decry deduct deductible deepfake
    deepfakes defame defecate deferential defile deformity defraud defray defrost defunct
    degenerative dehumanise deign deinstitutionalise deleterious deliberative delicatessen
    delouse delve demagogue demented demerit demise demobilise democratise demonise demotivated
    demur demystify denizen denominational denouement deodorise depersonalise deplore deponent
    depopulate deportee depose depository depreciate depressive deprioritise deputise deputyship
    deregister deregulate derisive derisory derogate desecrate deselect desensitise desiccated
    desist desistance deskill desolate despondency despot despotic destigmatise desultory
    detente determinant determinative determinism detour detractor detritus deviance devotee
    devotional devout dexterity dexterous diabolical diachronic diagrammatic dialectic
    dialectical dialogic dialogical diamniotic diarise diarist diaspora diatribe dichorionic
    dictatorial dictum diffident digestible digitise dignify dignitary digraph digraphs digress
    dilatory dilettante diminutive dioxide diphthong directorate disabuse disadvantageous
    disaffected disaggregate disavow disbar disbelieve disburse disciplinarian discombobulated
    discomfit disconsolate discontinuity discordant discrepant disembark disembodied disembowel
    disenchant disenchanted disentangle disequilibrium disfavour disgorge dishwater disingenuous
    disinherit disloyalty dismember dismount disparate disparity dispassionate dispensable
    displeasure dispossess disreputable disrobe dissatisfy dissemble dissident dissimilar
    dissolute dissonance distaste distraint diversify diversionary divulge doable doctrinal
    dogfight doggedly dogsbody doldrums doleful domesticity domiciliary doomsday dopaminergic
    dorsum doublespeak downtrodden downwards dramatise dressmaker droll dropout drunkard dualism
    duality duplicitous duplicity dustman dwarfism dynamism dyskinetic dysphoria dystocia
    dystopian earpiece earshot earthenware ebullient ecchymoses echoic economise edentulous
    edify educative efface effeminate effervescent efficacious effigy effrontery effusive
    egocentric egoism egotism egotist egregious eighteenth ejaculate elasticated electoral
    electrify elevator elicit elitism elitist emancipatory emasculate embattled embitter
    emblematic embody embolden embossed embroider emend emigrant emigre emissary emoluments
    emoticon empiricism enact enamoured encircle encumber encumbrance encyclopaedic endearment
    endgame endogenous endorphin endorphins endow energise enervate enfeeble enfold enjoin
    enliven ennui enormity enrapture ensconced ensemble enslave ensnare enterovirus enthral
    enthuse enthusiast entomb entrails entrap entreat entrepreneurial entryway entwine
    environmentalist eosinophilic epigenetic epigenetics epistemic epistle epitaph epithet
    epitomise eponymous equable equalise equanimity equate equator equine erasure erectile
    ergonomic ergonomics erotic errant erratum ersatz erstwhile erudite erupt escapade escapee
    escapism eschar eschew esotropia espouse essentialism estimable ethnocentric eugenics
    euphemistic eurocentric evacuee evanescent evangelism everlasting eviscerate evolutionary
    exalt examinee exceptionality excise exclusionary exclusivity excommunicate excrete
    exculpate excusable execrable executrix exegesis exfoliate exhibitionist exhort exigencies
    exigent exogenous exorcist exosystem exotropia expatriate expediency expeditious expendable
    expiate expletive explicate expository expound expunge extemporaneous exterminate extol
    extortionate extrafamilial extramarital extravert exuberance exult eyestrain facet facile
    facilitative factional factitious factotum factsheet fallacious fallibility falsetto falsity
    fanbase fandom fantasist farcical fasten fastener fatalism fatalistic fateful fatten fatuous
    fealty fearsome feckless fecund felicitous fellatio femininity feral ferment ferocity
    fertilise fervour festivity fetid fiasco fibreglass fibrous fiduciary fiefdom fieldwork
    fiendish fiftieth filibuster filmmaker filtrate fimbriated financier firebomb firefighting
    firsthand fistfight fixative flagellate flashpoint flatline flatulence fledgling flippancy
    flipside floodgates floorplan flounder flowchart flummoxed fluorosis foible foist foment
    foodstuff foolhardy foolproof footfall footwork foray forbear foreclose foreplay forerunner
    forerunners foreshadow forethought forgivable formulaic formulary fornicate forsake fortieth
    foundling fragmentary frailty fraternise freehand freeloader freephone freestanding
    freestyle freewheeling frenetic freshen freshet freshwater frightful frigid frivolity frizzy
    frontage froth frotteurism fugue fulminate fumigate functionary functus fundamentalism
    fundamentalist funereal furore furthermost fuselage gaffe gainsay galactagogue gallivant
    galvanise gamekeeper gameplay gamut gangland gangster gardnerella gargantuan gasket
    gatecrash gauche gaudy gelatine genderfluid generalist generative gentility geopolitical
    germane gerrymander gesticulate gestural getaway ghoulish girdle girlhood giveaway glacial
    glamorise globule gnash godless goosebumps grandiloquent grandiosity grapheme graphemes
    graphite graphomotor gratuity gravamen graveside gravidarum gravitas grease gridlock grouchy
    groundsman groupthink groupwork guardrail guesswork guesthouse guidebook gullet gumshield
    gunpoint gunpowder guttural gyrate habeas habituate hairdo hallucinogen hallucinogenic
    hamstrung handiwork handpicked handprint hangout harangue hardback hardline haulier
    headcount headdress headfirst headgear headlock headlong headroom heartburn hearten
    heartrending heartwarming hebephilia heckle hedonism hegemonic hegemony henchman herbalist
    herbicide herbivore heretic heretical heretofore hermeneutic hermetic heroine hesitancy
    heterodox heterogeneity heteronormative hexagon heyday hidebound hideout hindmost hitchhike
    hobbyist holidaymaker holism hologram homage homebound homecoming homegrown homemaker
    homeopath homeostasis hometown homogeneity homogenous homophone honorarium honorific
    hoodwink horseplay hortatory horticultural hospitality hotbed hotchpotch hotelier hotline
    housebreaking housewarming hovercraft hubris humanise humanism humanistic hunchback hurtle
    hydrogen hygroma hymnbook hyperbolic hypermetropia hypnotics hypnotise hypnotist
    hypoallergenic hypoarousal hypochondria hypochondriac hypoplasia hypotheses iatrogenic
    iconoclast idealise idealism idiocy idiographic idolatry idyllic ignoble ignominious
    ignominy iliac illiberal illusory illustrator illustrious imbecile imbibe imbroglio immanent
    immersive immodest immorality impale impassable impassioned impeach impecunious
    imperceptible imperious impermanence impermeable impermissible impersonator impertinence
    imperturbable impish implacable implode imponderable importune imposter impostor impregnate
    impressionistic improvident imprudent impudence impure impute inalienable inane inapt
    inauspicious inauthentic inborn inbred incandescent incarnate incendiary inchoate incinerate
    incinerator incipient incisive incisor incisors incivility inclement inclusivity incognito
    incommunicado incongruence incongruity inconsequential incontestable incontrovertible
    incredulity incubate inculcate indecipherable indefatigable indefensible indelible
    indelicate indenture indescribable indigent indignity indiscernible indiscipline indisposed
    individualism indolence indolent indomitable indubitable inductive inebriated inedible
    ineffable ineluctable ineptitude inequity inestimable inexact inexhaustible inexorable
    inextricable infamy infantilise infectious inferential infernal infidel infighting
    infinitesimal infirmity inflammable inflexibility infographic informality infrared ingenuity
    inhalant inimical inimitable iniquitous iniquity injudicious injunctive inland inmate
    innermost innumerable inoffensive inopportune inquire inquisitorial inroads inscribe
    inscrutable inseminate insensible insensitivity insentient insolence insoluble insouciance
    instinctual insubordinate insubstantial insulator insuperable insurgency insurgent
    integrative intelligibility intemperate intercede interlocutor interloper internecine
    interpretive interregnum interrogative interweave intestacy intifada intoxicant intractable
    intransigence intransigent intricacy intuit inure invective inveigle inventor inveterate
    invidious invincible inviolable invulnerable ionomer irascible iridescent ironclad irradiate
    irrecoverable irredeemable irreducible irrefutable irremediable irrepressible irreproachable
    irresolute irrigate islamophobic isomorphic jailbreak jaunt jettison jihadist jilted
    jingoism jocular joinder journalistic joyless joyride joyrider junkie jurisprudence jurist
    justiciable justificatory juxtapose ketogenic keynote keystroke kickback killjoy kilogram
    kilowatt kinaesthetic kinfolk knave knighthood knockout kowtow lability labyrinthine
    lacerate lachrymose lackadaisical laconic lactic lacunae ladylike laggard laissez lambast
    lampoon landfill landform landlocked landmine languor largesse larvae lascivious lassitude
    latchkey latecomer latex latrine lattice laudatory laundromat lawbreaker layoff layperson
    leaderboard leasehold lecherous legalese legalistic legitimise legroom legume legwork
    leitmotif lengthwise leprosy lessee lessor letdown levity lexicon libellous liberalism
    libertarian licentious lifeblood lifelike lifesaving lighten lighthearted liken limbic
    limelight liminal liminality limpid linchpin lingerie lipid lipread liquefy liqueur
    liquidate liquidise listeria litany literalism litigate litmus liturgical loanword lobbyist
    localism locomotor logbook logistics longhand lookalike loquacious lorryload loudmouth
    lovesick loyalist lubricate lucidity lugubrious lustful luxuriant lymph lynchpin macabre
    machinist machismo macrocosm macrosystem madhouse magisterial magnanimous magnate magnetism
    mailshot mainframe maladjusted maladroit malaria malcontent malevolence malfeasance
    malingering malleolus malware mammogram manageress mandamus manhunt manifold manikin
    manipulator marauding marginalia marketable marketplace marksman masochism masonry masseur
    masseuse masterclass mastermind masterpiece masticate matchmaker materialism materiality
    matricide matriculate matrilineal matrimony maturational mausoleum mawkish mechanise
    mechanistic medallist meddlesome meditative megalomania melancholia melancholic mellifluous
    melodic melodrama memoir memorabilia memoranda menagerie mendacious mendacity menial
    menswear mentalising mentee menthol mentorship mercantile mercurial meretricious meritocracy
    merriment mesial mesosystem messianic metabolise metacognitive metamorphosis metaphysical
    meteorite miasma microbe microcosm microfiche micromanage microorganism microsystem
    midafternoon middleman midmorning midpoint midweek migratory milieu militancy militate
    millennial milligram mimetic minimalist minimart minoritised minutiae misandry misanthrope
    misbegotten miscellany misconceive miscreant misfeasance misgivings mishmash mislay
    misogynoir mispronounce misshapen missive mistress moderator modernity modicum modish
    modulate moisten moisturise molecular molecule mollify mollycoddle molten monastic monetise
    moniker monochorionic monocultural monograph monotony monstrosity montage moralise morgue
    moribund morpheme morsel mortify motherland motorised motto mountaineer mountainous mucous
    mucus mudslide mugshot multicoloured multifactorial multifarious multilateral multiplayer
    multistorey mummify munificent musicality mutant mutinous mutiny mutuality mycoplasma
    myoclonus myopic mysticism mystify namesake nametag narcolepsy nascent nationalise
    nationhood nativism naturalistic nearside nearsighted nebulous neckline needlestick
    nefarious neoliberal neoliberalism neologisms neophyte nepotism nettlesome neuron
    neuroticism neuter neutron newfound newscaster newsfeed newsflash newsreader newsroom
    nightclothes nightmarish nihilism nineteenth nitpicking nitrate nitrogen nomothetic
    nonchalance noncommittal nonconformist nonfeasance nonprofit normalcy northernmost nosedive
    nosocomial notepaper novelist noxious nuance nugatory numerator numerosity numinous nunnery
    nursemaid nutcase nutshell nuzzle obdurate obeisance obelisk obfuscate objectify oblong
    obsequious obsessional obsolescence obstreperous obtuse obverse obviate occipito occlude
    occlusal occult octagon oddball oddity odious odorous offcut officious offshore offside
    offsite offstage oligarch omnibus omnipotence omnipotent omnipresent omniscient omnivore
    oncoming onscreen onshore onstage ontological operable operant operatic operationalise opium
    opprobrium opulent oracy orchestral organist orifice orthographic orthopantomogram
    orthorexia osmosis ossify otiose outbid outclass outerwear outflank outflow outmanoeuvre
    outmoded outpace outplay outrank outrun outsell outshine outsize outsmart outstay outstrip
    outturn outvote overachiever overemphasise overjet overvalued overweening ovulate oxidise
    oxymoron paedophilia paintwork palaver palimpsest pallbearer palliate palmistry palpebral
    panacea pandemonium panellist panoply paparazzi paradigmatic parallelogram paramountcy
    paramour paraphilia paraphilic parasomnia parasomnias paratrooper parentage pariah parlance
    parolee parricide parsimony partake partiality participle particularise particulate partisan
    parvovirus passbook passivity pastiche paternalism pathognomonic patisserie patrilineal
    patrimony patronymic payphone peacekeeper peccadillo peculiarity pedagogue pedantry peevish
    penchant penitence penitent penmanship penpal penultimate penury percipient percolate
    peremptory perfidious perforce performative perfunctory periapical periodicity periodontal
    pernicious peroxide perpetuity perquisite personhood personify perspex perspicacious
    pertinacious perusal peruse pervade perversity pessimist pestilence petroleum petulance
    phenomena phenomenological philanderer philistine phishing phlegm phlegmatic phoneme
    phonemes phonemic phosphorus photogenic photoshoot photosynthesis phrasebook physicality
    physicist physiognomy pictogram pillory pincer pincushion piquant pithy pitiable pitiless
    pittance pixelated placatory plagiarise planetarium platitude platoon plaudits playoff
    playscheme pleasantries pleasurable plebeian pliable pliant plummet pluralism pluralistic
    pneumatic pockmarked poignancy polarity policyholder policymaker politicise pollinate
    pollutant polyamorous polyamory polyester polyglot polymath polysubstance polytechnic
    pomposity pontificate popularise populism populist populous pornographic portend portent
    portentous portmanteau posit positionality positivism positivist potentate potentiate
    pragmatist praiseworthy prankster prattle precarity precipice precipitant precipitous
    predictor preempt prefab prefrontal premiere premiership premolars presage preschooler
    prescient prevaricate priesthood priggish primeval prizewinner proactive probative probiotic
    probity proclivity prodigal prodromal proffer profligate profundity progenitor prognostic
    projective prolix promulgate propane propel propinquity propitious propound proprietorial
    prorogue prosaic proscribe proselytise prosody protean protege provable provocateur
    proximate prurient psychedelic psychoanalytic psychogenic publican publicist puerile
    puerperium pugilist pugnacious pulpitis pulverise pummel punchline punctilious punctuate
    puppeteer puppetry purebred purloin purposive purveyor purview pusillanimous putrefy putrid
    pyrotechnic quadrangle quadrant quadrilateral quango quartet quartile quasi quiescent
    quieten quintet quintile quintuplets quixotic quorate quotidian racehorse racetrack
    racialised racketeering raconteur radiate radicalism radioactive raffish rainwater rancorous
    rancour randomise rapacious rapidity rapist rapprochement rarefied reactor rearguard
    recalibrate receptivity recessive rechargeable recidivism recidivist recognisance recompense
    recondite reconnaissance reconnoitre rectitude recumbent recusal recuse redial redolent
    redoubtable reductionism reductionist reductive reenact refinery reflector reflexivity
    reformist refoulement refract refractory regale regalia regurgitate reheat reify rejig
    rejoinder rejuvenate relativism relativity relaxant relegate relent religiosity reminiscence
    remonstrate remunerate renege reparative repartee repent repentance replete reprisal reprise
    republican repudiate reservist reshuffle resile resonant respectability respirator respire
    resplendent responsivity restive restroom retard reticence retinue retiree retributive
    retrofit retrograde revelatory reveller revelry reverent reversal revisionist revocable
    rheumatism rhinovirus rhombus ribald ricochet riddance rigmarole ringfence ripen riposte
    risible roadshow roguish romanticise rotund roughage roughen roughshod roundworm rubric
    ruffian ruinous ruminative saccharine sackcloth sacrificial sacrilege sacrosanct sadfishing
    sagacious sainthood salacious salesman salesperson salience salient salubrious salutogenic
    sanctify sanctimonious sanctity sardonic sartorial satiate satiety satire saturnine savagery
    scallop scaphocephaly scaremongering scarlatina scatological scatterbrained sceptic
    scepticism schadenfreude schizoid schizotypal schoolchild schooldays schoolfriend schoolmate
    schoolroom schoolteacher schoolyard scintilla scintillating scorecard scrapheap screenwriter
    scrum scruple sculptor scupper scurrilous scuttle seabed seamless seamstress seamy
    searchlight seashore seasick seasoning secede secondhand secrete secularism seditious
    sedulous seedling selfhood semblance semicircle semiconscious semidetached semifinal seminal
    semiotic senile senility seniority sensationalise sensibility sensorimotor sensorineural
    sententious sentience sentient separatist septet sequelae serendipitous serfdom serviceman
    servicewoman servile sewerage sextet shambolic shenanigans shibboleth shockwave shoestring
    shootout shortsighted showbiz showdown showpiece sibilant sickbay sickbed sideshow
    sightseeing signage silkworm silverware simile sinecure sinful singalong singlehanded
    singsong singularity sinuous siphon sisterhood sitcom sketchbook skillset skincare skintight
    skulduggery skullcap slalom slapstick slaughterhouse slavish sleaze sleepwear sleuth
    slideshow slimline slush smartwatch smattering smokescreen smorgasbord snivel snobbery
    snowstorm soapbox sobriquet socialite sociogram sociopath sodden sodomy softwood solemnise
    solicitous solicitude soliloquy solipsism soloist soluble solvable somatoform somnambulism
    somnolent songwriter sonogram sonorous sophistry soporific sorority soulmate soundbite
    soundtrack sourdough souvenir soybean speakerphone specialty spendthrift sperm spermicide
    spillover spiritualism spittle spoilage spoilsport sportsman sportsmanship spyware staffroom
    staid stairway stakeholder stakeout stalkerware stallholder standoff stanine stasis statue
    steeplechase stentorian stereotypy sterility stewardess stint stipendiary stockbroker
    stockist stocktake stoicism stolid stonemason stonework storyboard storyline storyteller
    stowaway straggle straitened straitjacket stranglehold strangulate strata stratagem
    strategise stratify stratum streetwise streptococcal stricture striptease strobe strongman
    structuralism stultify stupefy stupendous stylist stymie subcontinent subitising sublimate
    subliminal suborn subsidiarity subsist substrate subsume subterranean suburbia subvert
    succour succulent suffuse suicidality sulphate sulphur sumptuous superannuated supercilious
    superficiality superfood superlative supermodel supernumerary superpower superstore
    supervene supplicant surfeit survivable svelte swarthy swastika swearword sweatshop sweeten
    switchover swoon swordfish sycophant sycophantic syllabi syllogism symbiotic symphysis
    synapse synchronicity synchrony synod synoptic systematise tableau tabletop tabulate
    tactician tailback takeoff takfiri tangentiality tantric tapeworm tasteful tawdry taxidermy
    taxonomy teargas tearoom technocratic tedium teethe teetotal telecom telehealth
    telemarketing telemedicine telephonist telesales telltale temerity temporise tendentious
    tensile tentacle tenterhooks tepid testator thanksgiving thenar thenceforth theocracy
    thesaurus thirteenth thirtieth thoroughfare thousandth threesome throwback thuggery
    thumbprint tiebreak timeshare timorous tincture tinge titillate titular tobacconist
    tocolysis tombstone tonal tonnage torchlight torpor tortfeasor tortious totalitarian
    touchdown toughen townhouse toxicum trackpad tractable tradesman tradesperson traditionalist
    traduce trailblazer trainspotting tramline transcendent transcultural transdiagnostic
    transfuse transgenerational transgressive transliterate transmute transnational transphobic
    transracial transsexual travail travelogue travesty treachery treason trenchant triadic
    tribalism tribesman triennial trigraph trilingual tripartite triplicate tripwire trite
    triumvirate trivia triviality trolleybus trough trounce trousseau truckload truculent truism
    trusteeship tryst tubular tumultuous turbid turgid turncoat turpitude tympanometry ubiquity
    umbrage umpire umpteen unavailing unbeatable unbidden unblemished unbridled uncensored
    unceremonious unclothed unconscionable unctuous undergird underling underwhelming undeserved
    undrinkable unedifying unemployable unencumbered unerring unfathomable unflappable
    unimpeachable unisex universality unleaded unprepossessing unscrew unspeakable unstinting
    untrammelled upbraid upcycle upend upmarket uppermost upshot urchin usury vacuous vagaries
    vainglorious valedictory valorise vanquish vapour variegated vaunted veganism vehemence
    venerable venerate venial ventriloquist veracious verbiage verisimilitude vertebrate
    vertiginous vessel vestige veterinarian vexatious vibrancy vibrator victimhood
    videoconference viewfinder vilify villainous violinist virtuosity viscosity visuospatial
    vitiate vitiated vituperative vocalist voiceover volcanic voluble voluntarism voluptuous
    vouchsafe vulgarity walkout walkover wanderlust wannabe warble warmhearted warmonger wartorn
    washout wasteland wastepaper wastrel waterbed waterborne watersports waterway waylay
    weakling wearisome weatherproof weeknight wherefore whirlwind whiten wholegrain wholemeal
    widescreen windsurfing wipeout wisecrack wishbone witless witticism wizardry woebegone
    wordplay wordsearch workout workstream worldview worrisome wreak wreckage wrest wrought
    yellowish yesteryear zeitgeist zookeeper"""
)
