"""Words for things, written for this project: home, food, play, clinic, pharmacy, feasts, brands, systems.

With a capital they begin a sentence, a line of a list or a label; alone they name nobody. Made into
the name of a nursery or a centre ("Acorn Centre") they are as telling as any other word.
"""
# ruff: noqa: E501 - the first line says it all

from services.redaction.detectors.wordlist import words

THINGS = words(
    """abattoir ate cries settles wears abilify accordion accuhaler accutane acer acetaminophen
    acrobat acrocyanosis adaptor adha adidas adir ados adrenaline aerial aerobics aeroplane
    affray afro aftershave ahoy airbnb airer airing album albumin alcopop alcopops alendronic
    aliexpress alligator allopurinol almond almonds aloud alsatian amethyst amiodarone
    amlodipine amoxiclav amp anadin anagram analgesia analgesic angelman anklet annexe
    anonymised anorak ant antenna antepartum anterior antigen ants anusol aorta apixaban
    appendices apricot apron aquarium arbor arla armband armbands arrhythmia arsenal arterial
    asos aspergic aspirate aspirin assetplus atenolol atorvastatin atropine aubergine audiogram
    augmentin avocado awning axe axilla azathioprine azithromycin babble babinski babybel
    babygro babygros babygrow babywearing backdoor backpack baclofen bacon badgernet bagel
    baggage baisakhi bait bake baked baking bale balloon balloons bamboo bandai bando bangle
    bangs banjo baptised baptism baptisms barefoot barley basin bassinet bat bathmat bathtub
    baton bats bauble bays beach beads beak beaker beanbag beanie beano beast bebo beconase
    becotide bedclothes bedside bedspread bee beef bees beetle beetroot benadryl bends
    benzoylecgonine berghaus berries betamethasone bib bible bibles biblical bicarbonate bikini
    bilateral bilirubin billiards bingo biochemistry biometric biometrics biopsy birdcage birds
    birdseye biro bisoprolol blackberry blackboard blackcurrant blackout blessings blizzard
    blockbuster blonde bloodshot blouse blown blueberry bluestacks blush boat boats bobble bodhi
    bodycam bodycare boiled boiling bollard bonbon bonnet boohoo bookbag bookcase bookshelf
    bookstart bootcamp booze boredom bouncers bouncy bourjois bowling bowls bowtie boxercise bra
    bracelet bracelets braid braids brakes bramble bran brass brat bratz bread breadbin
    breakdancing breech brick bricks bride bridesmaid bridgerton briefcase brighthouse britax
    broadchurch broccoli brochure bronze brooch broom brufen brunch brush brushes buckle
    buddhism budesonide budgerigar budgie buffet bulletin bulletins bumblebee bun bunny buns
    bunting bupivacaine burberry burglaries burnt burp burped burping buscopan bushes busker
    bust buttercup buzzer cabbage cabinet cable cactus cadburys caffeine cage cake cakes calcium
    calves camel camp camped camper campfire camping campsite candesartan candle candles
    candyfloss canestan canesten canine cannon canoe canoeing capcut cape cappuccino capri-sun
    caput caramel cardboard cardiac cardiomyopathy cardiotocograph caredirector carefirst
    carepath carlsberg carp carrot carrots carrycot carsick cartoon cartoons cartwheel
    cartwheels carwash cashback cashier casino casserole cassette castle castles castore
    casualty cathedral catnap cattle cauliflower cave cbcl cctv cefalexin ceftriaxone celecoxib
    celery celf cello cement centerparcs cephalhaematoma cephalic cerelle cervical cervix chalk
    chameleon champagne champion champions champix chandelier chant chants chapatti chaps
    charcoal charms chatgpt cheek cheeks cheeky cheerleading cheese cheeseburger cheesecake
    cheetah chef chess chestnut chew chewed chewing chicco chick chicken chickens chicks
    chilblains chill chilli chimney chimpanzee chin chiropodist chisel chives chloramphenicol
    chlordiazepoxide chopsticks chord chores christened christening christenings chromebook
    chromebooks chubby chuck chuckle churchyard cigar cinnamon ciprofloxacin circadin citreon
    citv clap clapped clapping clarinet classcharts classdojo claw cleanse clenil clerk clexane
    climb climbed climber climbing clinging cloak cloakroom clog clonazepam clonidine
    clopidogrel clotrimazole cloudcare clown clowns clubfoot clumsy clutch co-op coach coaches
    coats cobweb cobwebs cockatiel cocktail cocktails cocoa cocomelon coconut cod coeliac coffee
    coins cola coleslaw colic colicky collage collar collars collie comatose comb comedy comfy
    comirnaty commode communion compass compeed cone conerta cones confetti conker conkers
    cooler coop copper coriander corned cornflour corrie cortisol coryza coryzal costa costco
    costcutter cosy cotbed cottage courage cow cowboy cowgate cows cpoms crab cradle cramp
    cramps crate crawl crawled crawling crayon crayons cream creams creatine creatinine creek
    creep creeping crew crews crib crinkle crisisline crocodile crocs crocus croissant crossbow
    crossword crowd crowded crows cruise crumb crumble crumbs crumpet crumpets crunch crust cry
    crystals cub cucumber cuddly cuff cuffed cuffs cup cupcake cupcakes curb currants curries
    curry currys cushion cushions cutlery cyanosed cyanosis cyclist cyclizine cymbals dacia
    dad's daddy's daffodil daffodils dagger dairy daisies daktarin dalacin dandelion dandruff
    danone dart darts dashboard dashcam datix daytime dazzle deadpool debenhams debrief
    debriefed debriefs decategorised deckchair deepavali deer deescalated dell delmosart
    dentures deodorant depakote depo depop dermatitis dermol desmopressin desogestrel despair
    despatch despatched dessert dettol dewy dexamethasone dexamfetamine dextrose diamond
    diamonds diamorphine diastolic dice diclofenac diesel digger dignity digoxin dilated dine
    diner dingy dinnertime dinosaur dinosaurs dip diphtheria diprobase dirt disco disgust dish
    dishes dive diy dizzy dodgem doll dollhouse dolls dominoes dominos domperidone donepezil
    donkey donkeys donuts doodle doorbell doormat doorway doraemon doritos doublebase dough
    doughnut doughnuts doves doxycycline dragonfly drainpipe dreams dreamt dresser dresses
    dressing dribble dribbling drill drip drizzle drone drones drool drooling drummer drumming
    drying duckling ducklings ducks ductus duet duffel duggee dumbbell dumpling dungarees
    dungeon duolingo duplo durex dusk dussehra dustbin dvd dyson dysphagia dysphasia earache
    eardrum earmuffs earnest earphones earring earrings earth easel eastertide easyjet eaten
    eater eats echocardiogram echogenic ecins eclipse edmodo eel ehlers-danlos elastic
    electrocardiogram electroencephalogram electrolytes elephant elephants elf elves embers
    emeds emerald emis emmerdale emollient empathy encanto encore engorged enoxaparin endnote
    entonox epaderm epic epilim epinephrine episiotomy epistaxis epr equasym erythema erythematous
    erythrocyte escitalopram esomeprazole estrella etsy eucharist eumovate eurax evergreen evisa
    evisas evri ewe exploitative extensor exudate eyeball eyelash eyelashes eyeliner eyeshadow
    eyewitness eyfs fabric facecloth facepaint facepainting facetime fad fairground fairies
    fairytale falcon famotidine fangs fanta farmhouse farmyard fartlek feather feathers femoral
    ferinject ferret ferrets ferritin ferrous ferry festive fetal fete fetus fexofenadine fibre
    fiddle fidget fidgets fidgety fig figs fin fingernail fingernails fins fir fireman firemen
    fireplace firestick firewatch firewise firewood fishcake fishcakes fisherman fist fists
    fistula fitbit fitr fizz fizzy flame flames flannel flap flapjack flapping flashlight flask
    fleece flesh flexitime flies flipflops flixotide floorboards floral florist floss flour
    flowerpot flu fluconazole fluff fluffy fluids fluoride flute fluticasone flybe foal foetal
    foetus fog folate folic foodcycle footage footnotes footstep footsteps footstool foramen
    fort fortisip fortitude fostair fostercare foursquare frameworki freckles freeview frijj
    frog frogs frying fucibet fucidin fuel fujitsu fumes fundoscopy fundraiser fundraising
    fundus funfair fungus funko funnel fur furby furniture furosemide fusidic fuss futsal
    futurama gait galant gallery gallop gameboy gamers gargle garlic garment garmin gastric
    gazebo gears gecko geese gel gems genetics genie gerbil gerbils germ germs ghost ghosts
    giant giants giggle giggled giggles giggling gillette gingivitis giphy giraffe giraffes
    giyarvi gladiators gliclazide glitter glitters globulin gloomy glottis glow glucagon glucose
    glucuronide gluten glyceryl goalie goalkeeper goat goats gofundme gogglebox goggles goldfish
    gonad goose gooseberry gorilla gospel gousto grain granddad's grandma's grandpa's granola
    grape grapefruit grapes grasshopper gratitude gravel gravy greasy greenhouse griddle grill
    grilled grin grinning groceries grocery groomer groomers grotto groupon growl growling
    gruffalo grunt guarantor guinness gurdwara gust gutter guys gymnast gynae haagen-dazs
    haddock haematemesis haematocrit haemoglobin hairbrush haircut haircuts hairdryer hairline
    hairstyle hajj halal halfords halfway halibut ham hamburger hamleys hammer hammock hamper
    handbag handball handbook handcuffed handheld handkerchief handlebars handrail handset
    handstand handwash hangman hangover hanukah harbour haribo harmonica harp hasbro hashanah
    hatchback hate haul haunted hawk hayfever hazelnut headband headcam headphones headscarf
    heal heart hearts hedge hedges heineken helicopter helmet helmets hem heminevrin hen
    henoch-schonlein hens herbal herbs hiccup hiccups hijab hike hiker hiking hindu hinge hipp
    hippo hippopotamus hirschsprung hirschsprung's hive hmv hob hobbies hobby hobnobs hogmanay
    holi hollow hollyoaks holocaust homebargains homebase honesty honos hoof hooligan hoop hoops
    hoover hoovered hoovering hop hopscotch hornet horns horrible horror horseback horseshoe
    hose hosepipe hotdog hotdogs hotpoint hotspur housecoat houseplant housework housingjigsaw
    hulk hum humility humira hummus hump hurricane husky hut hutch huts hydrocortisone
    hydroxychloroquine hyoscine hyperemesis hypermobile hypermobility hypospadias hypotensive
    ibugel iceberg icicle icing icollege icterus icy idiopathic iftar igloo ilearn ileum imac
    imams imdb imessage immunoglobulin imodium imovie implant impulse inbox incontinent infacol
    infliximab inguinal inkpot innocent insect insects intercostal intranet intraosseous
    intrauterine intravenous intuniv ipod ipratropium ironed ironman islamic island isotretinoin
    istradefylline itch itches itching itunes itv ivig jab jabs jackal jacket jackets jackpot
    jacuzzi jaguar jams jaw jbl jeans jeggings jelly jellyfish jetski jewellery jewels jigsaw
    jigsaws jilbab jobcentre jobcentres jockey jog jogger joggers jogging joke joker jokes
    joystick jug juggle juggling juicy jukebox jumanji jumma jumpsuit jumu'ah jungle jurassic
    kaddish kahoot kale kangaroo karaoke karrimor kawasaki kayak kayaking kebab kebabs kennel
    kennels keppra ketones kickboxing kik kilt kimono kindle kindoki kippur kite kites kits
    kitten kittens kiwi kleenex klonopin knickers knit knitted knitting knock knot knots koala
    koran korma kosher kwanzaa lab labia labrador lace lacoste lactate lactose ladle lagoon
    lambrini lambs lampost lamppost lansoprazole lantern lanyard lanyards lap lapdog lasagne
    laser lashes latch latched latching latte laugh laughed laughing laughs launderette lava
    lavatory lawnmower laxido leaflet leaflets leaseholder leash leather leeks leg legalaid legs
    lemonade lemons lentil lentils leopard leotard lesion letterbox letterheaded lettuce
    leucocytes levi's levonorgestrel levothyroxine libreoffice lick licking lid lidocaine lids
    lifeboat lifeguard lightbulb lightning lignocaine limes limp limping lindt linen linezolid
    linkedin linkworker lioness lipgloss lipstick liquor liquorice listerine littlewoods lizard
    lizards lobster localgiving lockdown locket logitech lohri lollies lolly loperamide
    loratadine lorries lorry losartan lotion lottery loud loyalty lucozade lullaby lumbar lung
    lungs lycra lymecycline lymphocytes macaroni macbook mackerel macrogol macular madrasa
    madrassa madrassah mafia magaluf magazine magazines maggots magician magnesium magnet
    magnets magnifying magpie maid makeup mall mallet maltesers mandible mango manicure marathon
    marble marbles marevan marfan marfan's margarine marigold marmalade marmite marquee marrow
    marshmallow marshmallows marvel mascara mascot matalan mattel maxilla maybelline mcdonald's
    mcflurry meadows mealtime mealtimes meat meatball meatballs mebeverine meckel's medal medals
    mediastinal mediator medroxyprogesterone meds mefenamic megabus melon melons meloxicam
    meltdown meltdowns memantine mermaid's meropenem mesalazine metabolic metabolite metabolites
    metaphysis meteor methotrexate metoclopramide metronidazole michaelmas microbiome microgynon
    micronor microphone microscope microscopy midday milkybar mince mindmate minibeasts minibus
    minibuses minion minions minnow mints minty miso mispers mist mitsubishi mitten mittens
    mitzvah mitzvahs moana mocha modulite mohican moisturiser monopoly monsoon monster monsters
    moonlight moonpig mop moped mopeds mortality mosquito moth mothercare moths motocross
    motorbike motorbikes motorcycle motorhome motorola mounjaro mouth mouths mouthwash msn mtv
    muck mucosa mud muddy muesli muffin muffins mug muggy mugs mulan multiparous mummy's
    munchkin mural murmur mushroom mushrooms mushy mussel mussels mustard myconcern myocarditis
    myoclonic myplan myspace nachos nail nails nando's nandos napkin naproxen narcan naruto
    nasonex naughty navratri navy ndelius nebulised necklace necklaces necklet nectar neocate
    nescafe nespresso nestle netcare netmums netto neurosurgery neutrophils newsletters
    newsround nichd nickelodeon nicorette nicotine nifedipine niferex nightclub nightdress
    nightie nightlight nightshirt nightwear nike nikes nipple nipples nitrite nitrites
    nitrofurantoin nivea nominal nominals noradrenaline norethisterone noriday notepad novel
    novels nuchal nulliparous numberblocks numberjacks numeracy nun nurserynurse nut nutella
    nutmeg nutramigen nutrini nuts nylon nystatin oar oars oasis oat oatmeal oats ocado occiput
    odeon oedema oesophageal oestrogen oil oilatum oils oily ointment oliguria olives omelette
    omron ondansetron onedrive onenote onesie onesies onion onions opel optimism optometry
    oranges orbit orchard orchid oregano oreo oreos organ origami orthodontics orthoptics
    orthotics ortolani osgood-schlatter osteopenia ostrich otoscope otrivine otters overcoat ox
    oximeter oximetry oxybutynin oxycontin oxytocin oyster ozempic pabrinex paddington padlock
    paediasure paintball pajamas palace palivizumab pallor palm palmolive palpable pampered pan
    panadol panasonic panda pandas pans panther panties panto pantoprazole pants parachute
    paraesthesia paragliding parakeet paraphrased parasol parathyroid parentassess parka
    paroxetine parrot parrots parsley parsnip parsnips passover pastel pasties pastries pastry
    patchwork patella patientaccess patientline patio patties paysafe pea peach peaches peanut
    peanuts pear pearls pears peas pebble pebbles pecs pedal pedals pedestrian pedicure peg pegs
    pelican pencil pencils pendant penguin penguins penknife pens pentecost peppermint pepperoni
    pepsi pepsico peptamen perch perfume perindopril perineal periosteal peripheral peritonitis
    permanence perpetrated persil perthes pertussis pesach petal petals petrol petticoat petting
    pheasant phenobarbital phenoxymethylpenicillin phenytoin phimosis phosphate photophobia
    physio physios picnic picnics pier pies pigeon pigeons piglet pigtail pigtails pikachu
    pilates pilchards pill pillowcase pills pilot pimple pims pinafore pinball pineapple
    pineapples pingu pinna pint pinterest pints pinworm pirate pirates pistachio pistol pitta
    pixar plait plaits planet planets plank plant planting plants plate platelets playdate
    playdates playdoh playdough playhouse playmate playmates playmobil playroom plaything
    pleural plexus pliers plimsoll plimsolls plughole plumber plums plush pneumococcal pocket
    pockets podcast podcasts poem poems poetry pointdexter poker polar polaroid polio polish
    pollen polydactyly polygraph polyhydramnios pond ponds ponies pony ponytail poo poodle
    popcorn poppadom porcelain porcupine pork portage portrait posterior potassium potato
    potatoes potion pots potting potty pouch poultry poundland poundstretcher poundworld powder
    powders powerade ppg prader-willi prank pranks prawn prawns pray prayed prayer prayers
    praying prednisone pregaday pregnacare prenatal pret pretzel primigravida primip prince's
    princesses pringles prize prizes probationary prochlorperazine profiterole progesterone
    prognosis projector prolactin prolapse prom propersoft prophylaxis propofol prosecco
    prospectus prospectuses prosthetic prostin proximal prozac pruritus psalm pseudonymised
    pudding puddings puddle puddles puerperal pullover pulmicort pulmonary puma pump pumpkin
    pumpkins pumps puncture punk puppet puppets puppies puppy purchase purim purr purse purses
    puzzle puzzled puzzles pyloric pyrexia pyrexial pyridoxine quack quavers quiche quickening
    quinoa quiz quizzes quorn qur'an quran qvar rabbit rabbits raccoon rack racket radial radish
    raffle raffles raft rafting rag rage rags railings raincoat raindrops rained rainfall
    raining raisin raisins rake ramipril ramp ramps ramzan rap rapper rapping rapunzel
    raspberries raspberry rat ratatouille rattle rattles razor razors recategorised recliner
    rectal redcurrant redhead reebok reflexes reggae rehearsal rehearsals relvar renal reptile
    reptiles restaurants retinopathy rhinitis rhino rhinoceros rhubarb rhyme rhymes rhythm
    ribbon ribbons ribena ride rifampicin rifle rightmove rigors rink rinse ripe risotto
    rivaroxaban riverdale roast robot robots rocket rockets rocks rocky rolex rollercoaster
    rollerskates rollerskating rollover roof roofs rooster rope ropes rosary roses rotahaler
    rotten rubber rubbers rucksack rucksacks rug rugs rulers rum ryanair sabbath sack sacral
    saddle safari safestore sail sailing sailors salad salads salami salicylate salmeterol salon
    salter-harris samhain samosa samosas sandals sandcastle sandcastles sandpit santa satchel
    satin satnav satsuma satsumas sauce saucepan saucepans saucer sauces sauna savers savoury
    scalextric scampi scarecrow scarves scent schoolbag schoolbags schoolboy schoolboys
    schoolchildren schoolgirl schoolgirls schoolwork sclera scooby-doo scoop scorpion scrabble
    scram scramble scrambled scrape scrapes screwdriver screwfix scribble scribbled scribe
    scribing scrub scuba sdq seafood seagull seagulls seahorse sealion seaside seatbelt
    seatbelts seaweed sega semolina sensory septum seretide seroquel serum sever's sevoflurane
    sew sewing shabbat shame shampoo shandy shark sharks shave shaved shaving shavuot shawl
    shears sheds sheep shein shelf shelves shepherd's sherbet shih shirt shirts shiver shivering
    shock shoebox shoelace shoelaces shopkeeper shovel showjumping shrek shrew shrimp shrimps
    shrove shrug shrugged shuttlecock sieve signatory signposting sildenafil silk simpsons
    simvastatin sinus sip siren sirens siri sirolimus sitrep sitreps skate skater skates skating
    skechers ski skiing skittles skull skunk skydiving slam slammed slazenger sledge sledging
    sleepio sleepsuit sleepsuits sleepwalk sleepwalking sleet sleeve sleeves sleigh slide slides
    slime slimfast slimy sling slippery sloth slug slugs smarties smile smiled smiles smiling
    smock smokers smoothie smoothies smudge smurfs snack snacks snail snails snake snakes
    snapdragon snatch sneeze sneezed sneezing snickers sniff sniffed sniffing snog snooker
    snoopy snore snoring snorkel snot snout snowball snowballs snowboard snowboarding snowdrop
    snowflake snowing snowman snowmen soap soaps sob sobbed sobbing soccer soda sodium
    sofa-surfing softball softbox solar soldier's solpadeine songs sonic soot sorbet soul spade
    spades spaghetti spaniel spar sparkle sparkler sparklers sparkling spasm spasticity spear
    specsavers spicy spider spiders spikes spinach spirometry spironolactone spit splash
    splashing sponge sponges spooky spoon spoons sportswear spotify spout sprain sprained
    sprinkler sprint sprite sprouts spurs sputum spy squatting squint squishmallow stadium
    staffie stairwell stallion starbucks starfish statin steak steaks steam steamed steamer
    stemetil stenosis stepladder stepladders sterilised steriliser steriliser's sterilising
    stilts sting stings stitch stitched stockings stoma stomachache stool stools stork storms
    storyworks stove stoves straw strawberries strawberry straws stridor strudel stump stutter
    stuttering subaru submandibular sudafed suede suhoor suitcase suitcases sukkot sultana
    sultanas sumatriptan sunbathing sunburn sunburnt suncream sundae sundress sunflower
    sunflowers sunglasses sunhat sunlight sunnah sunscreen sunset sunshine superglue superhero
    superheroes superman supermarket supermarkets supernanny supervet supraventricular surf
    surfer surfing surveillance sushi swab swabs swaddled swatch swears sweat sweater sweaters
    sweating sweatshirt sweaty sweep sweeper sweetcorn swim swimmer swimmers swims swimsuit
    swimsuits swimwear swing swings swizzels sword swords sylvanian symbicort sympathy symphony
    syncope syncytial syndactyly syntocinon syntometrine syrup systolic t-shirt t-shirts ta
    tablecloth tachypnoea tachypnoeic tacrolimus tadpole tailor talcum tambourine tamiflu
    tamoxifen tampon tampons tamsulosin tangerine tango tank tanks tap tapestry tapping taps
    tarantula tarawih tart tartan tarts taser tasered taxi taxis tea teabag teabags teacch
    teacup teapot teas teaspoon teat teatime teats teddies teddy's tegretol tekken teletubbies
    temu tena tent tents terbutaline termite terrapin terrier testosterone tetanus thermomix
    thermos thiamine thief thirst thirsty thoracic thorns threadbare throne thunder thunderstorm
    thyroid thyroxine tibial tickle tickled tickling tie tigers tigger tightrope tin tinfoil
    tins tinsel tippee tiptoe tiptoes tissue tissues titanic titre toad toads toasties toblerone
    toenail toenails toffee toffees togetherall toiletries tomato tomatoes tomb tommee tongs
    tongue tongues tonsillar toolbox tooth toothache toothpaste topiramate topsoil torah torch
    torches tornado torticollis tortoise tortoises torus towel towels tower towers towns
    toxoplasmosis trachea trackit tractor tractors traffickers tram trams tranexamic trazodone
    treehouse tremor trifle trike trilby tripadvisor trisomy trolls trombone trophies trophy
    troponin trout trowel truant truanting trumpet trustpilot tshirt tub tubs tug tulip tulips
    tumblr tuna tunic tupperware turban turbohaler turnaround turnip turnitin turquoise turtle
    turtles tutu tutus tv tweenies tweezers twigs twilight twinkle twirl twirlywoos twister tyre
    tyres ubereats udon umbilical umbilicus umrah unascertained undergarments underpants
    undershirt underwear unicycle uniqlo unlatched unsubstantiated upgoing urea ureter urethra
    urinalysis urn urticaria uterine utrogestan vaccine valentine's valley vampire vampires
    vancomycin vanilla vanish vascular vase vaseline veal vegetable vegetables vegetarian veil
    velcro velvet vending venous ventricle ventricular verapamil vernix verruca verrucas
    vesicoureteric vest vests viber vicar's vicks viewpoint vimto vinegar vines vineyard vinyl
    viral visceral vizual vodafone vogue volcano volcanoes volleyball vortioxetine vulture vw
    vyvanse waffle waffles wagon waist waistband waistcoat waitrose wallet wallets wallpaper
    walnut walnuts walrus wand wandered wands warehouse warticon warts washbasin washroom wasp
    wasps waterfall watermelon waterproof waterproofs wave waved waves waving wax waxed weaned
    webex webinar webinars webroster weddings weed weeds weep weeping weetos wegovy wellcomm
    wellingtons wet wetting whale whales wheat wheelbarrow wheelie whereabouts whine whining
    whip whipped whiskers whiskey whispered whispering whispers whistle whistles whiteboard
    whiteboards whitsun wickes wig wii wikipedia winalot winded winding windmill windscreen wink
    winked wisc wispa witch witches wok wolverine wolves wombat wonga wonky wooden woodland
    woodlands woodwork wool woollen woolly workpro worktop worm worms wppsi wrestle wrestled
    wrestler wrestling wriggle wriggling wrinkle wristband xcelerate xmas xylophone yacht yachts
    yahoo yakult yale yamaha yammer yawn yawned yawning yeast yells yodel yoga yolk yom yoplait
    youtubers yuletide zakat zapain zebra zebras zelleta zendesk zinc zirtek zoladex zolpidem
    zoo zoopla zoos zootropolis zoton zumba zyprexa
    candour hydrant contender complementary diverse analogue constituent capsule consumable
    buried nuclear cities lens feet grew spectral pendulum disc downtime bolus incel islamist
    manosphere firesetter firesetters firesetting bronchoscopy oesophagoscopy barium colposcopy
    subconjunctival brainstem conjunctival encampment hoarded silverfish bedpan eiderdown pouffe
    scullery deadbolt bolted grizzled hollered berated walloped barged confined rationed
    tetchy boils scaly pus gash gashes gouge stabilisers rollerblades blustery
    sweltering dehumidifier affidavit affidavits paginated affirmed exculpatory inculpatory
    bootees papoose puree flatbread pakora pakoras bhaji bhajis daal biryani pilau fufu egusi
    cassava okra injera ugali sadza pierogi bigos kielbasa borscht sarmale mamaliga shawarma tagine
    baklava halva goujons moussaka dolma kibbeh mansaf fattoush tabbouleh labneh ayran laddu ladoo
    barfi jamun jalebi halwa kheer lassi paneer tikka vindaloo bhuna masala idli dosa sambar
    vada puri chaat bhel sashimi gyoza tempura satay rendang nasi goreng laksa banh callaloo ackee
    saltfish bammy eba moimoi akara suya kenkey banku waakye shito matoke posho
    nshima mandazi samaki canjeero anjero bariis sambuus xalwo pelmeni blini syrniki golabki zurek
    barszcz makowiec paczki cozonac papanasi ciorba burek cevapi ajvar bacalhau feijoada
    empanada arepa quesadilla colcannon boxty barmbrack cawl bara brith laverbread niqab
    burka burqa abaya shalwar kameez salwar dupatta saree lehenga kurta pagri patka kirpan
    kangha kachera misbaha scapular mezuzah tefillin kippah yarmulke tallit dashiki gele
    agbada kente keffiyeh thobe nikah walima mehndi aqiqah janazah iddah khula talaq mahr
    sharam haram novena langar bandhan karva chauth onam kava yaqona sevusevu lovo tapa tongan
    fijian samoan panini paninis drumstick drumsticks whopper whoppers rockstar rockstars breakaway
    starburst kukri kukris samurai merc mercs gilet gilets
    abscesses airbed airgun airlock airtime allsorts almanac ambulances ammunition amphibian
    anchovy ankles antacid antifreeze antiseptic antlers appendage appetiser applesauce
    applicator apricots aprons arcades archway armour armrest artichoke asparagus asphalt
    aubergines auction autocue axles backboard backcomb backpacks backseat baguettes bailout
    balaclavas ballerina balm balustrade bandanna bandsaw bannock barbecues barbell bargepole
    barnacle barometer barracuda bassoon battering bayonet bedbug bedlinen bedrail bedrails
    bedroll bedsheets bedsock bedsore bedsores beefburger beefburgers beehive beeper beret bidet
    bikes bilberry billboard billhook binliner birdbath birdfeeder birdseed biscuits
    blackcurrants blackhead blackheads bleacher blender blinds blowlamp blowtorch blusher boater
    bogey bogeys boilersuit bollards bolognese bookend bookshelves boombox boomerang
    bootlace bootlaces bottlebrush bouncer bouquet bourbon boxers boxroom bradawl brandy
    brassiere breadboard breadcrumbs breadknife breastplate breastpump breathalyser
    breathalysers breezeblock brisket brogues brooches broomstick bubblegum buggies
    bulldozer bumbag bumblebees bumper bungee bunkbeds burglary buttonhole buzzcut cabinets
    cafetiere calculator camcorder candelabra candlestick cannelloni cantaloupe capers
    capo carafe caraway cardigans carnation cashew cashews cashmere cashpoint castanets
    caterpillars catflap catnip catsuit cattery cauldron cayenne celeriac cellophane centrepiece
    chainsaw chaise chamois chandeliers chapstick charger chargers chatroom cheesecloth
    cheesegrater chequebook cherub chicory childlock childproofing chiller chillies chimes
    chipboard chipolata chipolatas chisels chloroform chopper chorizo chowder ciabatta cicada
    cinema cistern clamps clarinets cleats clingfilm clippers clothesline
    clothespeg clove cloves coaster coasters coathanger coathangers coffins collander combats
    compost conditioner condoms conifer coolbox cordless corduroy cornet corridors cowbell
    cowslip crabstick crackers crates crayfish creatures creosote crepe crewcut cribbage
    croquet croquettes crosswalk crowbar crowbars cruets cubbyhole cufflinks culvert cummerbund
    curler curlers cyclamen cymbal dachshund damsons dartboard dashboards daybed
    deadbolts deckchairs deerstalker deodorants detonator dewdrop diaper diapers dictaphone
    diggers dimmer dinnerlady dippers dishcloths divan divans diving docklands dogfood doghouse
    doily dollop doorbells doorframes doorhandle doorkeys doorknobs doormats doorstop doorstops
    doorways doughballs dovecote dowel downpipe dragonflies drainage drainpipes draughts
    drawbridge drawer drawers drawstring driftwood drumkit duffelcoat dugout dumbbells dumper
    dumplings dustbins dustpan dustsheet duvets dynamite earbud earbuds earlobes earplug
    earplugs earthworm earwax eclair eclairs eggcup eggshell eiderdowns elastoplasts elderberry
    elderflower electrodes emulsion endive escalope espresso etching eucalyptus extinguishers
    eyedrops eyepatch fabrics facemask facemasks facepack faggots falconry feeder fender
    festoon fettuccine figurine filament fillet fireball firebrick firecracker firecrackers
    firehose firelighter firelighters fireproof fireside fishbowl fishfinger fishhook fishpond
    fizzers flagpole flagstone flagstones flamethrower flannels flapjacks flares flashcard
    flashcards flatbed flatpack flicker flippers floodlight floodlights floorboard floorcloth
    floret foals foghorn fondant fondue footbath footboard footplate footprints footrest footspa
    footwell forearms forklifts fragrance frankfurter frankfurters freezers fridges
    frisbee fritters frogspawn fruitbowl fuchsia fumigation fusilli galoshes gangplank
    garages gardenia gargoyle gatepost gateposts gazelle gearstick geranium
    geraniums gherkins gingerbeer gingham girder girders gladioli glassware glitterball
    glowstick glowsticks gnocchi gnomes goalpost goalposts gobstopper goldfinch gourd grandstand
    granite granules grapefruits grapevine gravestone gravestones greaseproof greenhouses
    grindstone guava guitars gumboots gumdrop gunshots gutters gyroscope hacksaw hacksaws
    haddocks hailstone hailstones hairband hairbands hairbrushes hairclip hairclips hairdryers
    hairgrip hairgrips hairnet hairpiece hairpin hairpins hairspray halogen halter hammocks
    handbags handcream handgrip handgun handguns handholds handlebar handouts handpump handrails
    handsets hangnail harissa harmonium harpoon hatchets hatstand haystacks hazelnuts headboard
    headboards headlamps headlights headphone headrests headset headsets headstones hearse
    heaters hedgehogs hedgerow hedgerows helium hemline herringbone hobnails holdall holdalls
    hollyhock holster homeware honeycomb honeydew honeysuckle hoodies hookah horsebox
    horseradish hosepipes hotpants hotplate hotpot houseboats hovel hydrangea hydrants
    icebox icebreaker icecream icecreams icepack icepacks icicles incense incubators inkjet
    inkwell insole insoles instep insulation intercom intercoms iodine irises ironmonger jackdaw
    jackhammer jailhouse jalapeno jalfrezi jamjar jamjars jarring jellybaby jellybean jellybeans
    jerkin jerrycan jodhpurs joist joists juggler juicer jumpers junkyard kaftan kaleidoscope
    karabiner kayaks kedgeree keepsakes kerbs kerbside kettlebell kettles keycard keyhole
    keypads kickboard kickstand kidneys kilts kimonos kindling kiosks kipper kippers kitbag
    kitchenware kitesurfing kneecaps kneepads knickerbocker knitwear knocker knuckleduster
    knuckledusters kookaburra kumquat lacquer ladders ladybirds lagging lampposts lampshades
    lances landfill lanterns lapel lassoed lathe laundrette lawnmowers laybys leeches legwarmers
    lemongrass leotards leprechaun letterboxes licorice lifebelt lifebuoy lifejacket lifejackets
    lifts ligaments lighters limescale limousine linguine liniment linseed lipbalm lipsticks
    litterbug litterpicker loaves lockjaw locksmiths lockup locust loganberry loincloth
    lollipops longboat loofah loomband loudhailer lounger lumberjack lunchbag lunchboxes
    lunchtimes lychee macaque macaroon macaroons macaw mackerels magnifier mahogany
    mailbag mailboxes mangetout mangrove manhole manholes mannequin maracas marigolds
    marinade marquees marrows marzipan mascarpone mashed masher
    maypole meatloaf medallion megaphone meringues mermaid mezzanine microchip microchipped
    microfibre microscopes microwaves midges milkbottle milkman milkshakes mincemeat minefield
    minestrone minicab minicabs minidress miniskirt minnows mirrorball mistletoe moccasin
    moccasins mohair monkfish moonshine moorhen mooring moorings mopheads mortice mosaics
    mosquitoes mothballs motorboat mousemat mousetrap mousetraps mousse moustache moustaches
    mouthful mouthguard mouthguards mouthorgan mozzarella mudflap mudguards mufflers mulberry
    multigym multiplug murals muscles musket muskets muzzled nailbrush nailfile
    nailgun napkins nappybag narwhal nasturtium naturist neckerchief nectarine nectarines
    nettles newsagents newspapers newsreel nightcap nightdresses nightlights nightshade
    nightstick noodle nosebleed nosebleeds noseclip nosering noticeboards nougat nozzle nozzles
    nunchaku nunchucks nutcracker nutmegs oatcake oatcakes oilcan oilskin omelettes orchids
    organza ottoman outboard outbuildings outhouses overalls overcoats overhang oxtail
    oysters paddle paddles paella pagoda paintbrushes paintpot pallet pallets pancakes pancetta
    panpipes pansies pantyhose paperback paperbacks paperclip paperclips paperweight paprika
    parakeets parasols parchment parkland parmesan passageways passcode passcodes pastels
    pastilles pastrami pavements pavilions paving peanutbutter pebbledash pedalo peephole pelmet
    pendants pendulums penknives peppercorn peppercorns perambulator perfumes pergola
    periscope persimmon pesticides petrolcan petunia pewter pheasants photocopiers photoframe
    piccalilli pickaxes picket pigeonhole piggybank piglets pigsty pikelet pillars pillbox
    pillboxes pillowcases pinecone pinecones pinhole pinstripe pipette pistachios pistols
    pitchfork pitchforks pizzas placards placemat placemats planks planters plaques plasterboard
    plasticbag playbus playhouses playmats playpens playschool playsuit playthings plinth plugs
    plumage pocketknife pocketmoney podium polaroids polenta polystyrene polythene polytunnel
    pomegranate ponchos pondweed ponytails poolside poppadoms portcullis porthole postbag
    postbox postboxes postcard postcards posthole potholes potpourri pouches poultice powerpack
    pretzels primula projectiles propeller proteins pruners prunes pullovers pumice
    pumpernickel punchbag punchbags pushbike pushbikes pushchairs putty pyjama pylon pylons
    quadbikes quiches quilts racquet racquets radishes raffia rafters railcard
    railing ramekin rapeseed rasher rashers ratchet rattlesnake raviolis razorblade razorblades
    razorwire recliners redcurrants refill refills reins retainer retainers rhododendron
    rickshaw rigatoni ringbinder ringtones riverbed roadblocks roadmap roadworks rockery
    rockpool rollerblade rollingpin rollneck romper rompersuit rooftop rooftops rosebush rosehip
    rotavator roulette roundabouts rowboat rowingboat rubberband rudder saddlebag
    sailboat saltcellar saltshaker sandal sandbag sandbank sandpaper sandpits sandstone
    sandwiches sardine sarnie sarnies sarong sashes satchels sauerkraut saveloy saveloys sawdust
    scabbard scaffold scalpel scalpels scarab scarecrows scimitar sconces scooters scourer
    scourers scrapbook scrapbooks scratchcards screenplay screenshot screwdrivers scrubbing
    scythe seashell seashells secateurs seesaws sequin sequins serviette serviettes settees
    sewer sewers shackles shallot shallots shampoos sharpener sheath sheathknife sheepdog
    sheepskin shoebrush shoehorn shopfront shopfronts shoreline shotgun shotguns
    shoulderbag shovels showerhead shrubbery shrubs shutter shutters sideboards sideburns
    sidecar siderails signet signpost silencer silicone sinkhole skewer skewers skinhead
    skinheads skittle skylight skylights sleepingbag sleepovers sleepsack slingshot slipper
    slowworm sludge smokehouse smoker snapdragons snare sneakers snorkels snowboots snowdrift
    snowdrops snowflakes snowplough snowsuit snowsuits soapsuds sofabed sofabeds solder
    soldering solvents sombrero sorbets soundbar soundproof soupspoon spacebar spacecraft
    spaceship spaceships spanners sparerib spareribs sparkplug spatulas spearmint speedboat
    speedboats speedbump speedometer spirals spittoon splashback splinter splinters
    spokes spongecake spotlights sprinklers sprinkles squashcourt squeegee stables staplers
    starfruit starlings statuette steamroller stencil stencils steppingstone stepstool
    stereo stickers stiletto stirrup stirrups stockpot stoneware stonewash stopcock stopwatch
    storybooks streetlamp streetlight streetlights stretcher stretchers stringbean stroganoff
    strollers subways sunbeds sunblock sunhats sunlounger suntan surfboard surfboards surgeries
    suspenders swede sweetener sweetshop sweetwrappers swimmingpool swimtrunks swingball
    switchblade tablecloths tablespoon tablespoons tableware tadpoles tagliatelle tambourines
    tangerines tanktop tapas tapemeasure tapioca tarpaulin tarpaulins tassel tasselled
    teacups teaspoons teatowel teatowels teddybear teepee telly tenpin terracotta terrapins
    textbooks thermals thermometer thermometers thimble thongs thornbush
    threadworms thumbtack thunderbolt thyme tiebacks timepiece tinopener tissuebox toadstool
    toadstools toaster toasters toboggan toiletbrush toiletseat toolshed toothbrushes toothpicks
    topcoat toptable torpedo tortellini tortillas totebag toupee towropes tracksuits trainset
    trampolines transistor trapdoor trapeze travelcard travelcot travelcots trays treadmills
    treetops trellis trestle tricycles trifles trilobite trinkets tripod trolleys trombones
    truffles trug truncheon trunks tubing tugboat tumbledryer tumblers tummyache tuneup turbine
    turbines turnips turpentine turrets tuxedo tweezer twine typewriter ukuleles umbrellas
    undercarriage undercoat underpass underpasses underskirt unicorns uplighter urinal urinals
    valance valves varnish vases vaults velour velvets veneer venison ventilators vermicelli
    vetch viaducts videotape vinaigrette vinegars vineyards violins visors
    vivarium volleyballs voucher waders wafers wagons wainscot waistbands waistcoats
    walkietalkie walkways wallflower wallpapers waltzers wardrobes warship washbag washbags
    washbasins washboard washcloth washers washingline washingpowder washrooms washstand
    watchstrap watercolour watercolours watercress waterfalls wateringcan watermelons watermill
    waterslide waterslides waterwings waxwork weathervane webcam webcams weedkiller
    weightbench wetsuit wetsuits wetwipe wetwipes wheelbarrows wheelchairs wheelclamp wheeliebin
    wheelies whisks whitebait whitewash whoopee wigwam willowherb windbreak windcheater
    windchime windchimes windmills windowpane windowsills windscreens windsock wineglass
    winterwear wiper wipers wiretap witchhazel woodchip woodchips woodlice woodshed woodwind
    woodworm woollens workbench workboots workshops worksurface worktops workwear wormery wreath
    wreaths wrenches wristbands wristwatch wristwatches xylophones yams yardbrush yellowhammer
    yoghurts yurt yurts zipper zippers zips zipwire
    airfryer alcove allistic anomia antimacassar architrave armoire axolotl bagatelle bagpipes
    banquette bedstead beltane benefice biraderi bodice bodysuit braille breadstick camisole
    candlemas carabiner cardamom catechism catechist centipede chanukah charedi chassidic
    christingle chuppah churros claywork compline compote congee coving crampons cravat crudites
    cuisenaire culottes curacy decoupage dopiaza dreamcatcher dysfluency enchiladas espadrilles
    euphonium fascinator fingerspelling flannelette flipchart flowerbed focaccia frittata
    glockenspiel goldendoodle gurpurab hasidic havdalah hijama humidifier hyperacusis imbolc
    inkpad intervenor itikaf jackfruit janmashtami kashrut ketubah khichdi kiddush kitchari
    knapsack laminator lectern lipreading lipspeaker macrame malamute mandap matchstick
    metronome misophonia molasses monotropism neoprene notetaker ocarina ordinand palantypist
    parquet peanutball pegboard pinata plywood prasadam protractor puggle quoits rastafari
    rawlplug rebbetzin rekenrek rollator rollators sacristy schnauzer scrunchie shabbos
    shivratri signalong sledgehammer snoezelen snood souffle sprocker stairlift stylus succot
    sundial sweatband tacpac tahini tangram teriyaki terrarium thurible tiddlywinks tiramisu
    turmeric twiddlemuff tzatziki tzitzit weevil wobbleboard zucchini"""
)
