"""Everyday words that are also somebody's surname, first name or pet name.

The records of a family called Foster, Burns or Weeks hold these as words on every page. In small
letters they are no hit, or nothing about that family could ever be released. A name that is seldom
a word in a case file ("smith") does not belong here: it is a hit however it is written.
"""

from services.redaction.proof.fold import word_set

EVERYDAY = word_set(
    """abide able ache adjutant admiral admire agent aide alas albino alert alias alliance almond
    aloe alpha also alter amen amend among anchors anger angle angles angry anon ants apple arch
    area areas argue armour arms army arrow ashes astride author awkward azure babe baby back bacon
    bade bail bailiff bake bakes bald bale ball balloon balls balm banana band bang bangle bangs
    banister bank banker banner bannister banter barber bare barefoot bark barks barley barman barn
    barnacle barren barrier bars base bash basic basket bass batch bath baton bays beach beam bean
    beans bear bearded bears beat beaver beech been beer beers bees began begin begun belch bells
    below belt bench bend bent best beta better bias bible bibles bicker bidding bigger billing
    bills biscuit bison bite bitten bitter black bland blank blanks blare blazer bleacher bleak
    blend blender bless blessing blew blight blind blizzard block blood blossom blot blow blue
    blunt blush board boards boast bodily body bogey bogus bold bolster bolt bombard bond bone
    bones bong bonnet bonus book booker books boom boot boots booze border borders boring born
    borrow boss both bottom bottoms bound bounds bouquet bourbon bowl bowling boys bracket brain
    brake bramble bran branch brand brands brandy brash brass brave brawn brazen breach bread
    breath breech breeze brewer brick bride bridge brighter brightly brilliant brim bring brisk
    brittle broad broccoli brochure broker brothers brought brush bubbles buck budge buffalo buggy
    bull bump bumps bunch bunk bunny bunting burden bureau burger burka burly burn burns burrow
    buster bustle butcher butter button buttons buys cable cables cage cake calamity call caller
    calm camel camera camp camper camps canal canary cancel cancer candle candy cannon cant canyon
    cape capers captain caraway carbon card cardinal care cares carrier carry carton cases casino
    cassette cast castle castles catching cater cave cease cellar certain chain chalet chalk
    champagne champion chancellor channel chant chapel char charm chars check cheek cheeks cheers
    cheese cherish chess chestnut chew child chill chimes chin chinchilla chips choice chuck chunk
    churches churn cinnamon circle citizen city civil clap clarity class clause claw clear clerk
    clever click client clock close cloud clubs cluck cluster clutter coach coal coast coaster
    coats cockerel code coffee coffin coil coin coins coke cola colander colic collar college
    collie colon colonel colony coma come comes comfort comment common commons companion company
    conception cone cones confer congress cons console constable constant contractor converse
    convey cookie cooks cool cooler cools coop cope copes copper cordial cordon core corn cornea
    corner corners cornet corporal corpus cost cotton cough council counter counts courier course
    court courts cousin cousins cover covert cowboy cradle craft cramp crass crate credit creek
    crew crews crimes crisp croak crochet croissant crook crooked crouch crown cruel cruise crumble
    crutch cunning curb cure curl curly current custard cutting daft daily dance dancer danger
    dapper dare daring dark darling dart dash date dates daughters days deacon deal dear dearth
    decant decent deck decree deed deeds deem deems deep deer degree delay delight delta demo demos
    dense dent deputy desire dessert deter devoid dice dies diesel dimmer dimple dine dines dire
    distance ditch ditto divan divine dock doctor dodge does doing doll dollar dolphin donate done
    doom door dose double down draft drafts dragon drain dress dresser drier driver drivers drone
    drones drop drought drown drum drummer dryer duck duet dull during dust dusty duty each eager
    eagle early earnest east easter easterly echo economy edit elder else emerald emit ends english
    enter escort essence evangelist even evens every excel expose face factor fail failing fails
    fair fairly fairy fake falcon fall falling falls fancy farm farmer fast faster favour fear
    fearing fears feast feathers fedora feeling fees fell fellows felt fend fender fennel ferry
    fester fetch fickle figures file files fill filler filter finder finders fine finer fines
    finger fire fireman first fiscal fish fisherman fitting fizz flag flake flash flatten flattery
    fleet fleeting flicker flies flight fling flirt flock flood floor floss flow flower flowers
    foil folds folk folks font foot force foreman forget form fort forth fortune forum forward
    foster found founds fountain foyer fraction frame frames free freed freely frees freeze french
    fresh friday fridge fried friend friendly friends fries fritter frock from fruit fruits fudge
    fuel fuller furnace furry fuse fuss gaff gain gains gallant gallery gallon gallop gambler game
    games gamma gang garden gardener gash gate gates gather gathers gave gear gearing general
    generous genie genre gentle getting ghost gift given glad glade glance glass glasses glazier
    glee glimpse glorious glow godson goes going golden gone good goodness goods goodwill goody
    gorge gotta gouge gourd govern governor gracious grade graft grain grand grandchild grapes
    grass grater grave gravel great greenhouse grew grief grieve grill grim grime grinder grip grit
    gross ground grounds grow grumbling guard guardian guess guest guild guile guitar gull gust
    gutter guys hack hacker hacking haddock haggard hail hailstone hair half hallmark halt halter
    hamburger hammer hammock hamper hand handing handler hands handsome handy hang happiness happy
    harbour hard harden harder hare harm harness harp harsh harvest hash hasten hasty hatch hatchet
    have hawk hawks hazard hazy heading headings heads heal heap heard hearing heart heater heaven
    hedge hedges hefty height held hell help helper hence hens herd here heritage heron herring
    hidden hides high hills hint hippo hobby hockey hoist holder holding hole holes holiday hollow
    holster home homes homestead honest honour hood hoof hook hooks hoop hoops hoot hoover hopes
    horn horns horse hose host hour housekeeper hovel hover huddle huge human humble hung hunting
    hurdle hurl hurry hurt husband husky hutch hymen idol immaculate infant innocent into iron
    island jabs jeans jerkin jest jetty jewels jobs joiner joke jolly journey jubilee judge jump
    jumper junior junk jury just kale keen keep kennel kerbs kettle keys kick kicks kidney kielbasa
    kill killer kilts kind kindle kindred kinds kingfisher kings kipper kiss kitchen kite kitten
    knee knife knock know knows knuckles labs lace lack lacks lacrosse lager lair lake lamb lame
    lamp land landing landmark lands large larger laser lash last latch late later lathe lather
    laughter laundry lava lawn lawyer layer laze leader leaf league leak leaks lean leap learn
    learned lease leash leather ledger leeks leer left legacy legend leisure lemon lemons lent
    leopard less lessen lesser letters level levels libel liberty lice lick lied lies lieu life
    light lighter lightning lights like likes limb limbo limes line linear linen liner lines linger
    link linker links lint lion lions lips list listen litter lively living loader loan lock locket
    locks locus locust lodge loft logins lone longest longs look loop loose loosen lord lose loss
    loud louder lovely lover loving lower lowers loyal lucid luck lull lunch lung lush lyric macho
    made madras magic maid maiden mail main mainland mains majestic maker male males mall mallet
    mane mangle mango mania manner manning mans manual many maple marble marine marker market
    marking marks maroon marriage marrow marry marshal martial martyr marvel marvellous mascot mash
    masher mask mass master masters mats matter matters maudlin maybe mayo mayor maze meadows meals
    mean means mechanic medal media mediate medic medicine mellow melody members memo memory menace
    mend mention mentor merchant merit merrily merry mesa mess messenger messing meter mettle midge
    midget mighty mile million mince mines mingle mini minion minister minor mint minty minus
    miracle miser miss missy mist mitten moan moat moccasin mocha mock mode model modest mohair
    mole moment monarch monday money monk monkey mood moody mooring moose morale more morn morning
    most mould mound mount mountain mounts mourning mouse much muck muffin mulberry mule munch
    murders music mussel must mustard mutter mutters nail nails name nana nanny narrow nation
    nations navy near neat necessary needle needles needs neigh neighbours neither nephew nest
    nestle nettle nettles never newborn newcomer newer newt nice nicely nicks niece night nine
    ninja nipple noon norm north northern nose notch notice noun novel null number numbers nurse
    oats obey offer officer older olds olives omega onions only oral orange orchard organ other
    ouch ours outhouse outlaw oven over overall overly oyster pace pack pagan pages pagoda pain
    painter pair pale pallet palm pancake panda pang pant panther paradise parcel parchment pardon
    parent parents parish parody parrot parsley part parts party pass pastel pastor patch patches
    patella patient patron payment peace peacemaker peach peaches peak peaks peanut pear pears
    peasant pebbles peck peek peel peer peers pencil people peoples perch perfect perish person
    persons pester petal petite petty pheasant phoenix piano pica pick picket picking pickle pickup
    pier pies pigeon pile piles pilgrim pill pillar pillow pilot pimple pinch ping pink pipe pipes
    pitch pixie pizza place plain plan plane plank plant plants plaster plate player pleasant
    pleasure plenty plough pluck plumber plump plush poet point pointer points poke police polio
    polite poll pollen polo poncho pond ponds pool poor pope porch port portal ports posse post
    postal poster pouch pound pour powers prairie praise pray prayer precise press presume pretty
    pretzel pride priest prime primes printers prior privilege profit prom promise proper prophet
    prosperity proud province provost prudent public puff pulling pulse puma pump pumpkin punch
    punches purchase purity purple push putt putty quarry queen query quest quick quiet quirk
    quiver race rack radar radish raid rail railing rainbow raisin rake ramp ranch rang range rank
    ranks ransom rape rash rasher raspberry rather razor reach reader reading ready real reap
    reason reasons rebel record records redhead redo reef reek register reign reins remedies render
    renders resides reusing reveal revere rhyme rhymes rice richer rides riding rife right ring
    rings rink ripple rise risen rising risk rival roads roam roar robe robins rock rocket rocks
    rocky roles roll rolling rolls roman romance romp roof room root roots ropes rosebush roses
    rough roulette round rounds rouse rout route rover royal royalty rudder rude rule rumble rung
    runner running rust sack sacks sacristan safari safe safer saga said sailors sails saint sake
    salami sale sales saliva salon salsa salt salvage same sample samples sand sandal sane saner
    sans santa satchel sauce saucer sausage save savers scale scales scarce scarlet school schools
    scooter score scrape screen scripture scurry seal search season seat seats second section seed
    seeds seek seen sees self sell sells sender senna sensor sequin serene sermon serum servant
    serve server service session sessions setter setters setting settle settles seven severance
    severe sewer shack shackle shade shadow shady shaggy shake shall shallow sham shandy shape
    share shark shave shawl shears shed sheer sheets shell shells shelter sheriff shields shim shin
    shine shines shingles ship shirk shirts shiver shock shoe shone shook short shorten shorter
    shorts shorty shoulder shoulders shouts shove show showers showman shown shows shutter shutters
    sick sickle side sides sieve signs silence silk silver simmer simple simpler sincere sine sing
    single singleton sings sink sinks sinner siren sister sites skates skill skinny skip slack slay
    sledge sleek sleet sleigh slice slick slight slipper slot smack smaller smiles smiley smiling
    smock smoke smoker smokey snare snide sniff snot snow snowball snowman sober socks soda solar
    soldier sole soles solid solver some song sons soon soot sour south southerly southern
    sovereign space spade span spaniel spanner spar spare sparkle sparrow speak speaker speaks
    spear special speed spell spells spice spike spikes spine splinter spoon sport sports spotted
    sprain spray springs sprinkle sprinkles square squirrel stable stack stacks staff stage stagger
    stair stairs stalker stall stalling stallion stammer stamps standard standing stands stapler
    stare stark starring stars start startup stash state states station stay steady steel steep
    steer stem stencil step sterling stern stick stiff still stilts stirrup stitch stock stocks
    stole stones stonewall stoop stops storage store stores storey stork storms stormy story stove
    straight strain strand strange stranger straw strawberry straws stray stream streams street
    streets strength stretch stride strife string stroll strop struck stuck student study stump
    sturdy style styles success such sugar suit suite suitor suits sullen sultana summers summons
    sunday sunshine super supple surface surgeon surprise swab swagger swallow swallows swamp swarm
    sweat sweep sweet sweetheart sweets swim swimmer swims swindle swing sword swords tables tack
    tags tail tailor take taker takes talent talk tall tango tank tanks tape taps tardy tart tarts
    teach tear teas tease teat teats tell temp tenant tennis tenor tent terrace terrible test
    tester testimony than that them then they this thong thorns thrash threat threats thrill throne
    thrush tick tickle tidy tier ties tiger tilde till timber time times tinder ting tingle tinkle
    tins tiny tobacco toll tomb tome tone tones tongue tonic tonne tonsil tools topic torn torrent
    touch towels tower towers town towns trace trail train trainer tram tramp travel traverse
    treasure treat tree trees tremble trench trend trial tribe trick trigger trim trinity trio trip
    triplet troop trouble troupe trouser trout trowel trucks true truly trundle trunk trusty truth
    tuck tulip tune tuning turns turtle tutor tutu twaddle twin twine twist tyre unavailable union
    unique unity unknown unnamed uphold upon upright usher utter vain valentine valiant valid
    valley valves vandal vanish veal veer veil velvet vent venture verge verity very vest veto
    vicar vice view vigil vigilante vile vinegar vines vineyard virgin virtue visa visor vital
    voice vote voter vowels wade wafer waffle wage wages wagon wait waiters waits walk walking
    walks wallet walls wand wander wanders wands want warden warm warn warning warns warp warrior
    wary wash washing wasp watcher watchman water waterfall wave ways wear wearing wears weary
    weasel weather wedding weed weekly weeks weight welcome weld well welsh went were western whale
    what wheat wheel when while whistle whites wholly wide widen wider wild willing wills wilt
    wince wind windy wine wines wing wings wink winner winners winning wins wire wires wisdom wiser
    wish with witty women wonder wonders wooden woodland woody wool woollen word work worker
    workings workman works world worlds worm worn worst worth wreath wrench wrinkle writer yank
    yard yawn yeah year yeast yellow yielding yoga younger your zone"""
)
