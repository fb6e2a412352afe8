"""Everyday English words that judgments seldom use, written down for this project.

Feelings, manners, food, clothes, animals, play and the slang of messages: what diaries, chats and
nursery notes are made of. With a capital they begin a sentence and name nobody.
"""

from services.redaction.detectors.wordlist import words

EVERYDAY_WORDS = words(
    """aardvark abacus ably abode abscess abseiling absolve absurd abundant accomplice accustomed
    ache aching acid adamant adenoids adjoining admirable admiral admire adorable adore adrift
    adventure adventurous affable affectionate affirming afloat aghast agile agitated agonising
    agony aikido ailing ailment airbag airman airwave airy ajar alas allergic allure ally aloof
    altar amaze amazing ambitious ambulant amen amicable amidst amiss ample amuse amusing
    anaesthetised anew anguish animals anniversary annoyed answerphone antagonise antelope anti
    antics anyhow apathetic apathy ape aphasia apiece apnoeic apologetic apologise apologised
    apostle appalled appalling appendicitis applaud applause apprehensive apprentice ardent
    arduous argumentative arisen armbands aroma arouse arrogant artful arthritis articulate ashen
    ashtray ashtrays aspire assertive astigmatism astonish astonished astound astounded astride
    astute ataxia atrocious attain attentive attract attractive audible authentic avalanche
    avenge avid awaken awe awhile awoke awoken bab babe babes baboon backache backdated backfire
    backgammon backlash backside backyard bade bae baffled baffling baguette balaclava bald balmy
    bandstand banish banquet banter bap barbecue barbering bark barmaid barman barmy barn barren
    barricade bartending baseball basketball bathrobe bawl bawling beam bearded beatboxing beaten
    beautician beautiful beautifully beauty beaver beckon bedbound bedframe bedraggled bedsheet
    beg beggar begged begging begrudge beige belch belittle belittled beloved bemused bent benzos
    bequest bereft berserk besotted bestie besties bestow betray betrayal betrayed betwixt
    bewildered bezzie bff bhangra bibi bicker bickering bigamy binbag binbags binge binoculars
    birdsong bitterly bizarre blabber blackmail blancmange bland blare blasphemy blatant
    blatantly bleak bleary bleat bled bleep blemish blessed blew blight blindfold bliss blissful
    bloke blond blossom blot blotchy blud bluebottles bluetooth bluff blunder blunt bluntly
    blurred blurt blurted bmx boast boastful bodily bolshy bolster bombard bonkers booklet
    bookshop boom boring boss bossman bossy boulder bowed boyish bradycardic brag brandish
    brandished brash bravado bravely bravery brawl brawn brazen breeze brewing bribe bribed
    bricklaying bridal brighten brilliant brim brioche brisk briskly brittle brooding broody
    broth brutal brutality brute bruv bubbly budding budge buffalo bulb bulge bulging bunting
    bureau burgled burgling burly burrito burrow bursar bustle butternut buzzing cab cackle
    cagoule cajole calculus callous camouflage campervan canal canary candid canisters cannulated
    canteen canvas canyon captain captive carefree careworn carnage carousel carpentry carport
    carriageway carseat carton casual casually catastrophe catfished cautious cavern celebrate
    celebrity cellulitis ceramics changeover chaos chapped charade charismatic charming cheat
    cheated cheating cheekily cheered cheering cherish cherished chickpea chickpeas chignon
    chihuahua chimp chinchilla chinos chirpy choosy chuffed chutney clammy clasp clasped clatter
    clench clenched clockwork clot clubhouse cluck clumsily coastguard coax coaxed cobbler
    cobbles coccyx cockapoo cockatoo cockerel cockpit cockroach coffin cogent cohabitant
    cohabitee cohesive coil coincidence colander colonel combative comedian commend commendable
    compassionate compel competitive complacent compliment complimentary conceal concealed
    conceited condemn condescending condolences confess confessed confront confrontational
    confronted congested congratulate conker conniving consanguinity conscience considerate
    conspire contested contrite contrived convincing cooed cooing cookbook cool cooperative
    corkscrew cornea corpse corset countryside courageous courgette courteous courtyard couscous
    cowardly cowered cowering crackle crammed cranberries cranberry cranium cranky crap crave
    craving creak creaking creased creature credible crestfallen cringe cringed crises crochet
    crocheting crockery crook crooked croquette crossfit crossover crossroads crouch crouched
    croutons cruel cruelly crumpled crush crushed cue cunning curious cursed cursing curtly cute
    cuz cynical dab dabble dadcu daft dainty dalmatian dam damned dampen dangled dare daring
    darling daunting dawdle dawdling daybreak daydream dayshift dazed deaconess deafening debate
    debated debris decay deceit deceitful deceive deceived decisive decking decluttering deepen
    defeated defeatist defiance defibrillated deflect deflected deform defuse defying delectable
    delicate delicious delirious deliverance deluded demean demeaning democratic demolish demon
    demonic demons demoralised demure denim dense dent dependant dependants deplorable deranged
    derelict deride desert deserted deserve deserving desperate desperately despicable despise
    despised despondent detest detested detox devastated devastating devil devilish devious
    devoted devour dew dhal dialled diaphoretic dig dignified diligent dilute dim dimly dimple
    din dinghy dipstick dire disappoint disappointed disappointing disappointment disapprove
    disapproving disapprovingly disarming disarray disaster disastrous disbelief discomfort
    disconcerting discontent discourteous discreet discreetly disdain disease disengaging
    disgrace disgraceful disgruntled dishcloth dishonest dishonesty dishonour disillusioned
    disinterested dislodge disloyal dismal dismay dismayed dismissive disobedient disobey
    disorganised disown disparaging dispirited displease displeased disposable disrepair
    disrespect dissatisfied distant distract distracted distrustful ditch ditched divert divine
    docile dockyard dodge dodgy doomed doorframe doorknob dorm dosh downcast downfall downhearted
    downhill downpour downright doxxed doze dozed dozing drab drastic draughty drawl dread
    dreaded dreadful dreadfully dreamy dreary drench drenched dressage dried drier droop drooped
    drought dry dug dull dumbfounded dune dutiful dwindle dysgraphia dyspnoeic ear earn ears
    earwig easygoing eavesdrop ebike eccentric eccentricity echolalia ecstatic edgy educated
    eerie eggplant eighteen elegant eleven elk eloquent elusive embankment embarrassing
    embarrassment embrace embraced embroidery emotive empathetic empathic empathise emphatic emu
    enchanted encouragingly endearing endurance endure endured energetic energy engrossed enigma
    enlighten enormous enraged enrich enthralled enthusiasm enthusiastic entice enticed entrust
    envious equipped erratic escalator etiquette evasive evermore everyday exaggerate exaggerated
    exasperated excavator excitable excitement exciting exclaim exclaimed excruciating exeat
    exhale exhilarated expectant expectantly explode exploded explosive exquisite extravagant
    extrovert exuberant fabulous facetious fade faecal faff fajita fajitas falafel fallen
    faltered fam fame famished famous fanatic fanciful fantasise fantastic fantasy farewell
    fascinate fascinated fascinating fat fathom fatigue fatigued faucet favourite fearlessly
    feast feeble feisty fend ferocious fester feud fib fibbing fickle fierce fiercely fiery filth
    finicky fishfingers fishmonger fjord flabbergasted flail flailed flailing flake flamboyant
    flamingo flare flared flattered flattering flaunt fled flee fleeting fleetingly flew flicked
    flimsy flinch flinched flinching fling flippant flirt flirtatious flirting flourish
    flourishing flouted flown fluctuate fluent fluently flung fluttered flyover fob foe fond
    fondle fondly fondness foolish footbridge foothill forbade foreboding forecourt forefinger
    forgave forgive forgiven forgiveness forgiving forklift forlorn formidable formulafed
    forthright forthwith fortress fortyish fought foul fourteen fowl foyer fragrant frail frankly
    fraught freak freaked freakish freckled frenzy fretful frightening frilly frisky fritter
    frivolous frock frolic frown frowned frowning froze frugal frustrating fumble fumbled fumed
    fuming funnily furloughed furtive futile futon gabapentinoids gaff gag gagged galaxy galore
    gammon gangway gape garish gasp gasped gasping gateau gaunt gaze gazed gearbox genial genius
    gentle gentleman gentleness gently genuine genuinely gesture gestured ghastly gherkin
    gibberish gimmick glacier gladly glamorous glare glared glaring glassed glazing gleam glee
    gleeful gleefully glider glimmer glimpse glimpsed glisten gloat gloating glorify glorious
    glossy glovebox glum glutton gnaw gob gobby goblin goddaughter godparent godson goggles
    gokarting gooey gorge gorgeous gossip gossiping goulash gown gracious grandeur grapple grasp
    grasped grassland grateful gratefully grater graveyard gravidity greed greedily greengrocer
    greeted greyhound grieve grieved grieving grim grimace grimaced grime grimy gripe grisly grit
    gritted grizzling grizzly groan groaned groggy grommets grope groped grossly grotesque grotty
    grovel grudge grudgingly gruelling gruesome gruff grumble grumbled grumbling guacamole guinea
    guineapig guitarist gull gully gulp gulped gurgle gurgled gurgling guts gutted guy gymkhana
    haggard haggis haggle hailstorm halfhearted hallelujah halloumi hallucinate handbrake
    handsome haphazard hapless harassed harbour hardship hardworking harmonious hasten hasty
    hatred haughty haulage haunting havoc hayfield haystack haywire hazy headbanging headlamp
    headlight headrest headstrong heartbroken heartfelt hearth heave hectic hedgetrimmer heed
    hefty heinous helplessly heroic heron hesitant hesitantly hesitate hesitated hideous hijack
    hilarious hillside hip hips hired hoax hobble hobbled hog hoist homesick honestly hoot
    hopscotch horrendous horrid horrific horrified horrifying hospitable hostage hot
    hotheaded houmous houseboat houseparent hover hoverboard hovered hovering howl howled howling
    hubcap huddle huddled huffed huffy humane humble humbly humiliate humiliated humiliating
    humorous humour hun hunch hunched hungrily hunni hunny hurl hurled hurried hurriedly hurry
    hustle hyena hyper hypertensive hyperthermic hypocrite hypocritical hypoglycaemic hysteria
    icky icteric idealistic idiot idiotic idly idol idolise ignorant iguana illegible illiterate
    illogical imaginative imitate imitated immaculate immature immaturity immense immoral
    impatience impatient impatiently impeccable impede impersonate impertinent impetuous implore
    implored impolite impractical impress impressed impressive impromptu improvise impudent
    impulsive impulsivity inanimate inarticulate inasmuch inattentive inaudible incapable
    incensed incoherent incoherently incompetent inconsiderate inconsolable inconvenience
    indecisive indifference indifferent indignant indignantly indoors indulge inept inexperienced
    infantile infatuated inflexible influenza infuriate infuriated infuriating ingenious
    ingrowing inhale inhospitable inhumane inked innards innit innumerate inquisitive insanitary
    insanity insatiable insecurity insignificant insincere insinuate insistent insolent inspiring
    instinct instinctive insult insulted insulting intelligent intensity internship intestate
    intolerable intolerant intoxicating intrigue intrigued introvert introverted intrude
    intrusive invaluable inventive inviting involuntary inward inwards irksome ironic irrational
    irresistible irresponsible irritate irritated irritating isofix jagged javelin jawbone jeer
    jeered jeopardise jerk jerked jerky jest jetty jeweller jiggle jingle joinery jokingly jollof
    jolt jot jotted jovial joyful joyfully joyous jubilant jujitsu jumble jumbled juvenile
    karting keepsake kerb keychain khaki kidnap kidnapped kidney kilos kimchi kindhearted kiosk
    knackered knead kneel kneeled kneeling knelt kyphosis labradoodle lacrosse laden lads
    laidback lair lament lampshade lance landslide languish lanky lanugo larynx lasertag lash
    lashed lather laughter lavish layabout laze leaned leant leapt learnt leer leering legatee
    lemur lend lending leng lest lethal lethargy liar lido lieutenant lifeboat lifeguard lifelong
    lightheaded lighthouse lineage linoleum littered livid llama loafers loanshark loathe loathed
    loathing loathsome loitering looming loot lopsided loudspeaker lousy lovable lovingly lucid
    luckily ludicrous luggage lukewarm lull luminous lumps lumpy lunacy lunatic lunge lurch
    lurcher lure lured lurid lurk lurked lurking lush luv luxurious luxury macrocephaly mad madly
    madman madras magnificent majestic majorettes makeover makeshift malice mammoth mandem manic
    manipulative manky mannerism mantelpiece mardy marine maroon marvellous matchbox matey matted
    mayhem mayo meagre meander measly meddle meddling mediocre meekly meerkat melancholy mellow
    melodramatic melt memorable menace menacing menacingly merciful merciless meringue merrily
    mesmerised metalwork meticulous metre metres mettle micrograms midget midriff midst midway
    miffed mildew millipede mimicked mimicking mingle minibike minuscule mischievous misconstrue
    miser misery misfortune misguided missile misspelt mistrustful moan moaned moaning moat
    mockery modestly moist moisture molar molluscum momentary mongoose monk monolingual monotone
    monotonous monstrous monument moor moose mope morbid morose mortified motel motivate
    motivated motive mottled mound mourn mourned mourning moustached muddle muddled mudflats
    mudguard muffled mule mumble mumbled mumbling munch munched muppet murky mute mutism mutter
    muttered muttering muzzle myopia mystery mystified nagging naivety nanan nannan narked
    nastily natter nausea nauseous neatly neigh nerve nerves neurotic newsagent newt nibble
    nibbled nibbling niggle niggling nightfall nightgown nightshift nimble nineteen ninth nippy
    nod nodded nodding noisily nonchalant nonplussed noose norovirus nosh nostalgic notarised
    noteworthy notorious noun nourish nourishing nourishment nudge nudged nudity numberplate
    numpty nuptial nutritious oaf obedient obediently obliging obnoxious obscene obscenity
    observatory obsessed obstinate obstruct obstructive odds offensive offhand oftentimes oink
    onslaught ooze oozing opinionated opportunistic opposes oppressive orangutan ordeal
    orienteering ornament ornate osteomyelitis osteoporosis ostracised ouch outburst outbursts
    outcast outdoors outfit outgrown outhouse outlandish outlier outrage outraged outrageous
    outskirts outspoken outward outwardly outwards oval overjoyed overreacted overseas
    overstimulated overtly overwhelming owed owes owing pace paced pacemaker pacing
    paddleboarding paddling paigon pail paintbrush pancreas pang panicked panted panting papaya
    papermache parapet paratha parched pardon parkour paronychia passata passionate passionately
    pastime pastor pate pathetic patronise patronised patronising pawnshop payslip payslips peck
    peep peeped peeping peeved peng penthouse perceive perceptive perk perky perplexed
    perseverance persevere persuade persuaded persuasive pesky pessimistic pester pestered
    pestering pesto petite petrifying petulant pew pharynx philtrum photographed pickpocket
    pierced piercing piff piggyback pimply piranha piss pissed piteous pitiful pitifully pitstop
    pity pixie pixies placate placid plague plantain playfully playlist playmat pleaded pleasant
    pleasantly pleasure plentiful pleurisy plight plod plonk plonked plonker pluck plump plunge
    plunged plunger podgy poignant poised poke poked poking pomeranian poncho pong popsicle
    popularity pose posh postictal pot potholing pounce pounced pounding pounds pour poured
    pouring pout pouted pouting prairie praise praised praising prang preach precarious
    precocious predatory preen preposterous prickly primp prissy probate profane profanity
    profound profoundly prolific promenade proofread prosocial proud proudly provocative provost
    prowl prowling prudent prudish psyched puff puffed puffin puffy pug puke puked pulpit pulse
    punish punitive puny pup purpura pushover quadbike quaint quake quaking qualm quarrelsome
    quarry quasar queasy quench querulous quibble quicksand quid quiver quivered quivering
    quizzical quorum rabble racecourse radiant radiotherapy rainforest ram ramble rambled
    rambling rambunctious ramen rampage ranch rancid ranted ranting rapport rapturous rascal
    raspy raucous ravenous ravine raving ravioli realises reassuring reassuringly rebel rebelled
    rebellion rebellious rebooked rebuff rebuke rebuked reckless recklessly reckon reckoned
    reckons recluse reclusive recoil recoiled recuperate reddened reef reek reeked reeking
    regretful regrettable rehearse rehearsed reinforce rejoice relentless relentlessly relieve
    relieved relish reminisce reminiscent remorse remorseless renowned repel repellent repentant
    reprimand reprimanded repulsed repulsive resentfully reservoir resist resistive resolute
    respectfully retaliate retaliated retch retched retching reticent retorted revenge revengeful
    revolting revolver rewarded rewarding rheumatoid ridden riddled ridicule ridiculed rigid
    rigidly ringtone riot riotous rip ripped rival riverbank riverside roadman roam roamed
    roaming roar roared robe robotics rocked rocking rollerblading romance romantic romp rotting
    rottweiler rouse rowdy rub rubbed rubbing rubble rude rudely rudeness ruffled ruin ruined
    ruins rumble rumour rumours rumpled runway rusks ruthless sacrum sadden saddened sadistic sag
    saga sagging saintly salamander salute sarcasm sarcastic sardines sassy satan saturating
    saucy saunter savour saxophone scam scamper scandal scant scantily scanty scarce scarcely
    scathing scavenge sceptical scoff scoffed scold scolded scolding scone scones scoot scorch
    scorched scorn scornful scornfully scoundrel scour scowl scowled scowling scran scrap
    scrapbooking scrappy scrapyard scrawl scrawled scrawny screech screeched screeching
    screenshotted screwed scrotum scrounge scruff scruffy scuff scuffed scuffle scum scurried
    scurry scurvy seafront seclude secluded secretive seduce seductive seethe seething segway
    seldom selfemployed selfish selfishly selfishness sellotape sentimental serene serpent sesame
    seventeen sexted shabby shack shackle shady shaggy sham shambles sheepish sheepishly shellac
    shellfish shielded shielding shinbone shine shingles shipyard shockingly shone shook
    shortbread shove shoved shoving showroom shrank shriek shrieked shrieking shrill shrine
    shrivel shrivelled shrunk shudder shuddered shuffled shun shunned shush shushed shy shyly
    shyness siamese sickening sideboard sidewalk sideways simmer sincerity sinister sinner sis
    sixth sizzle skeen skidded skilful skilfully skillet skim skin skinny skint skittish skive
    skived skiving skyline skyscraper slab slagging slain slander slang slant slated slay sleazy
    sleek sleepily slender slick slid slimming slink slipway slit slither slob slobber slogan
    slop slope slouch slouched slouching slumber slump slumped slur slurp slurred slurring sly
    slyly smarmy smear smeared smelt smirk smirked smirking smoky smothering smug smuggled snarl
    snarled snarling sneer sneered sneering snide sniffle snigger sniggered sniggering snip
    snippy snob snobbish snoop snooping snooty snooze snort snorted snowfall snub snubbed snuck
    snuffle snug snuggle snuggled snuggling soak soaked soaking sociable sod soften soggy solemn
    solemnly solitary solitude someday somersault sook soothe soothed soothing soppy sorcery
    sorrowful sour sow soya sozzled spa spank spanked spanking sparkly spat spatula spectacular
    speedway spellbound spelt spiky spill spilled spilling spilt spitefully splatter splattered
    splendid spliff spliffs splutter spoil spoiled spoiling spoilt spongy spontaneous sporty
    sprawled sprightly sprinkle spun spurt squabble squabbled squabbles squabbling squander squat
    squatted squawk squeak squeaked squeaky squeal squealed squealing squeamish squid squidgy
    squiggle squirm squirmed squirming squirt squirted stained stalked stalker stamina stammer
    stammered stampede standoffish stank stapler stare starlight startle startled startling
    starved stationary staunch steadily stealthily steelpan steep stench stepsiblings steristrips
    stern sternly stew stickinsect stiff stiffen stiffened stiffly stifle stifled stifling
    stilettos stilted stimming stingray stink stinking stinky stir stirfry stirred stodgy stoic
    stoical stole stomp stomped stomping stood stoop stooped stopover stormed storming storybook
    strabismus strained strainer strap strapped strapping streak streaked streetdance strenuous
    strewn strikingly strimmer stringent stroll strolled strop stroppy struggling strut strutted
    stubborn stubbornly stubbornness stumble stumbled stumbling stun stung stunned stunning stunt
    stupidity sturdy stye stylish suave sublime subservient succumb suck sucked sucking suckle
    suckling suffocating suggestive sulk sulked sulking sulks sultry summerhouse summit sunbed
    sunk sunrise sunroof superb superstitious supple surge surly surreal swagger swamp swamped
    swarm swat sway swayed swaying sweetheart sweetly swept swerve swerved swimsuit swine swipe
    swiped swirl swivel swoop swum swung sympathetic sympathise tabard taboo tachycardic tack
    tackle taco tact tactful tactfully tactic tactics tactile tactless tailbone tailgate talented
    talkative tall taller tallest tame tandoori tangible tangled tangy tarmacking tarnish
    tarnished tasteless tasty tattered tattooist tatty taunt taunted taunting taunts taut teacake
    tease telehandler telepathic temperament temperamental tempestuous tempt tempted tempting
    tenacious tenderly tenderness terrible terrific terrify terrifying testamentary tether thaw
    theatrical thereabouts thick thicker thicket thieves thirteen thirtyish thither thong
    thorny thoughtfully thrash thrashed thrashing thrill thrilled thrilling throb throbbing
    throng thrush thrust thug thugs thump thumped thumping thunderous ticklish tics tidily
    timesheet ting tingle tingling tinkle tireless tiresome tiring tithe toddle toddling toe tofu
    tolerable tollbooth tombola tomboy tomorrow tonight toolbar toothpick topple toppled topup
    tore torment tormented tormenting torrent torrential tortilla toss tossed toucan touchscreen
    tough towbar trackies tragic trailed trait traitor tramp trample trampled trance tranquil
    transfixed trashcan trawler tray treacherous tread treasured tremble trembled trembling
    tremendous trench trendy trespass triathlon trickle trickled trinket triumphant triumphantly
    trod trolled trolley trot trotted troublemaker troublesome truce truck trudge trudged trundle
    trustworthy truthfully tuba tuck tumult turbulent turf turkey turmoil turnstile turtleneck
    tussle tutted twaddle twentysomething twerk twiddle twisted twisting twofold tying tyrant
    ultimatum unbearable unbelievable unbiased uncanny uncaring unconvincing uncouth undaunted
    undress unfaithful unfazed unforgivable ungrateful unhinged unhygienic unimpressed
    unintelligible uninviting unison unkindness unloved unmanageable unnerved unnerving
    unpleasant unpleasantness unprovoked unquestioning unravel unrepentant unruly unscathed
    unselfish unsettling unsightly unsociable unsteadily unsympathetic untaxed unthinkable
    untidily untrustworthy untruthful unwelcoming unwillingly unworthy upbeat upbringing upheaval
    uplifted uplifting uproar upskirting uptight urinate urinated urinating uttered vain valiant
    vandal vandalise vandalised vanity veer vegan vehement vehemently veins vendetta venflon
    venom venomous vent vented venting verbalise verbalised verge versatile vertigo vet viaduct
    vibrant vicarage vicious victorious vigilant vigorous vile villain vindictive virtuous
    vivacious vividly vocal vocalise vocalised vocalising volatility voracious vow vowed vulgar
    wafer waft wag wagwan waif wail wailed wailing waken wakened wallaby wallow wandering wangle
    warlike warmth warp warthog warzone wasteman waterfront wavered weaken weakened wearily
    wearing weasel webpage wedges wee weightbearing weightlifting weirdo weld wheezy whiff whim
    whimpered whinge whinged whinging whingy whiplash whippet whirl whirlpool whisk wholehearted
    wholeheartedly wholesome whomever wicked widen widowhood wiggle wiggled wiggling wilderness
    wilful wilfully wilt wily wimp wince winced wincing wiry wit withheld withhold witty wobble
    wobbled wobbling wobbly woeful woman wonderfully wonderland woodcraft woodlouse woodpecker
    woozy wore workshop worsen worsened worsening worship worthwhile woven wrath wreck wrecked
    wrecking wrench wretched wriggly wring wrung wry yak yam yank yearn yelp yelped yucky yummy
    yute yutes zany zeal zealous zigzag zonked"""
)
