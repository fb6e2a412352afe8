"""Names that are also ordinary words, months, places or short forms that read as words."""

from services.redaction.detectors.wordlist import words

WORD_NAMES = words(
    """abbey ace adder adelaide aiden al alabama all also amber an and angel any april archer are
    art as ash ashes asia aspen atlanta august augusta austin autumn bacon badger bailey baker
    ball banks bannister barber barge barley basil bass bath bay be beacon bean bear beau beech
    been beer bell belle bells ben berry best bill bird bishop black blaze bless blessing bliss
    blossom blue blunt bo bob bold bolt bolton bond bone bones bonnie booth boston both bow bowl
    boy boyle bradford bradley brand brave brewer bridge bright brighton bristol brook brooklyn
    brooks brown buck bud buddy bull bunny bunting burden burn burns burrow burton bush but
    butcher butler button buzz call camden can candy cane cannon care carlisle carol carolina
    carols carter case cash castle cave chad chambers champion chance chancellor chant charity
    charm chase chelsea cherish cherry chester child childs china chip chips christian christmas
    church city clan clapper clark clay cleveland cliff clifton close cloud clover coal cobb
    cockerel coffin cole collier come comfort constable cook cooper cope coral corn cornish
    corrie cotton couch court cousins coward cox crane crawley crisp crook cross crouch crow
    crown crystal curt cutter dad daisy dakota dale dallas dance dancer dark darling darwin dash
    dawn day days deacon dean dear december den dent denver derby destiny dev devon dick did
    dill diver divine dixie dodge does dog dolly don dot dove down drake draper drew driver drum
    duck dudley duke durham dusty each eagle earl early east easter ebony ed eden elder ely
    ember england english esquire essex eve even ever fair faith falconer fall fallon farmer
    farrow favour fawn fay february felicity fell fern field fields finch fine fish fisher flag
    fleet fletcher flick flint flood florence flower flowers flynn foot for ford forest fortune
    foster fountain fox france frank free freeman french friday from frost fry fuller gale
    gamble game gardener gate gates gay gem gene gent gentle georgia german get gift ginger
    given glass glen glory god gold golden goldsmith good goode goodman goodness grace gracious
    grand grant grass graves gray great green greenwood grey groom grove guest gunn guy had hail
    hal hale hall hamilton hand hands handy happy hardy hare harmony harper hart harvest has
    haste hastings hatch havana have haven hawk hay hazel head heath heather heaven hedges help
    hemp her herd here heron herring hill hills him his holder holiday holland holly holmes
    honest honey honor honour hood hook hooker hope hopes hopper horn horne house how hull
    humble hunt hunter ice ida in india ink innocent into ireland iris is isle israel it its
    ivory ivy jack jade jam january jasmine jay jean jersey jet jewel jim jolly jordan journey
    joy joyce judge july june junior just justice keen kent kenya kestrel key keys kid kidd kin
    kind king kings kingston kirk kit kitchen kite kitty knight know lace lad lake lamb
    lancaster lance lane large lark lavender law lawless lawn leaf lean lee leeds legend
    leicester lemon lent les let liberty light like lilac lily lime lincoln little lo loader
    lock lodge london long look lord lou lourdes love loveday lovely low loyal luck lucky ludlow
    lux lyric mac made madison magic major malta man manners manning many maple march marina
    mark marks marlow marriage marrow marsh marshal marshall marvellous mason masters mat max
    may maybe maze me meadow meadows medley meek melbourne melody memory men merchant mercy
    merit merry mike milan mile miles mill miller mills milton mina mint miracle misty mo mole
    monday money monk montana moody moon moor moore more morn morning moses moss most mount
    mouse much mum must mustard my name nan nana neat nelson ness nettle new newton nick night
    nightingale no noble noel noon nord norfolk norm north northern norway not nova november now
    nurse nutter oak oakley ocean october of off old olive on one onions only opal or orange
    orchard otter our out over owen own oxford pa pace packer page paige painter palmer pansy
    paris parish park parker parks parrot pat patience peace peacock pearl pen penny pepper per
    perry pet petersfield phoenix pickles pie pike pilgrim pine pink pip piper pitt pixie plain
    plant pleasant plum pond pool pope poppy porter post potter pound power powers praise
    precious press preston price pride priest primrose prince princess prior promise prosper
    proud prudence put queen queenie quick quill rain rainbow ram rami ramsey ran ranger ransom
    raven ray read reader ready rebel red redhead reed reeve reeves reign rex rice rich riches
    rider ridge riding rise rising river rivers rob robin rock rocky rod rogue roman rome ron
    root rory rose rosemary rosy rowan royal ruby rugby rush rust rusty rye sable sadler saffron
    sage said sailor sale sally salmon salt sam same sand sands sandy saturday savage savannah
    saw sawyer scarlet scot scott scout sea seal see selby self sellers senior september
    serenity sergeant service set seville shade shaft shannon sharp shaw she shepherd shields
    shipman shore short silk silver singer sit skelton skinner sky skye slack slate slaughter
    small smart smith snow so sofia sol soldier sole some son song sonny sorrow south southern
    spark sparrow spears speed spence spicer spring squire stafford star stark starling steel
    steer sterling stern still stock stone stones storey storm story strange street strong
    sturdy su such sue sum summer summers sun sunday sunny sutton swallow swan sweet swift
    sydney tab tad take tam tanner tate taylor teal ted temperance tempest temple ten than that
    the them then they this thorn thorne thrower thursday tide tiger tim time tinker tiny tipper
    to todd tom tome tongue too topaz towers toy travel treasure tree trinity trip trout troy
    true trueman trusty truth tuck tucker tuesday turner twain twist two tyler una unity upon us
    usher vale valentine van velvet vera verity very vesper vi vic vicar victor victory vienna
    vine viola violet virginia virtue viv vivid wade wales walker wall walls want ward warden
    warner warwick was washington waters way we weaver webb wednesday weeks welcome well wells
    were west whale what wheel wheeler when whisper whitby white whiting who why wick wild wilde
    will willow wills win windsor winner winter winters wisdom wise wish with wolf wood woods
    woody word work workman worth worthing wren wright yard year yes york you young younger your
    happiness loveness talent obedience wonder privilege prosperity testimony success glorious
    delight styles petty pickup dyson haddock kettle ledger peel bland heap tidy topping trotter
    fellows youngs stocks banner gallant getty almond parsley leaver rouse
    cedar diamond emerald fable hyacinth laurel lotus mace maple marigold myrtle
    amity bluebell cadence sapphire sonnet topaz tout"""
)

FORENAMES = words(
    """ace angel april art ash asia august autumn basil blaze bliss blossom buddy bunny cash chance
    charity chase cherish chester clay cliff clover comfort cooper coral corrie crystal dale dean
    destiny dev divine dolly dot drew dudley duke earl ebony ed ember eve faith favour fern
    fletcher frank gem gene gift ginger glen grant guy happy harmony heath heather heaven honor
    honour hope hunter innocent ivory jewel journey joy june justice king lance les lucky lux
    lyric major marvellous may melody mercy merit merry miracle misty noble nova olive opal
    patience peace pearl penny pip praise precious prince princess promise prudence queenie rami
    ray rebel reed reign river robin rocky rod rose rusty sage sandy scarlet scout serenity sky
    skye sonny spence star storm summer sunday sunny sydney tam temperance treasure trinity unity
    verity vesper vi violet viv wade will willow win winter wisdom
    happiness loveness memory talent obedience privilege prosperity testimony
    bear blessing briar dove flint forest glory goodluck goodness halo indigo juniper lark legend
    marvel meadow ocean phoenix pixie ranger raven reef ridge royal saint sunshine victory wolf wren
    beauty brook candy cedar cherry courage diamond dream emerald fable fortune gem honey hyacinth
    barley bracken bramble damson pebbles
    bud buster colt dash deacon dusty marshall norm rocket spike tex trey
    amity bluebell cadence cinnamon lavender lilac rain sailor sonnet tiger
    jade laurel liberty lotus loyal maple marigold myrtle peaches petal posy primrose rainbow
    rowan sapphire sorrel success sterling tanner topaz tulip valiant velvet wonder"""
)
"""Those of them that are given to children: before a surname they are the first name."""

SURNAMES = words(
    """barker barnes bates belcher biggs budd coles fielding flagg fowler girling gooding hobbs
    hooper kitchener lister littlewood locke maidment mcdonald mudd oakes overend pinner pott raine
    raper reddy roper salter sayer shutt simpson spooner stead stringer trapp trott waite wass
    beard begg binder brace bridges broom buckle capes carless carp chick clamp coker comer
    crumb cuff curry dell diamond downes dredge edge feather fiddler fitt foote forrest freer
    gammon gaunt grimes gully gunner kinder laws loveless missen mistry nonis overy plumb postgate
    restall spinner stamp tiler tiller tipping undy unthank unwin wake worthy batty fairless
    binns buckley burrows capper cleary comber costar cotter counsell cowell cropper crowder
    debenham depper dobbs dockery dolling downing fielder forder fulling furness gapper goater
    golding gracey grubbs gunning hamer handley harding hawkes heald ives janes kettley lander
    lawal lester lynch mather moores morrison napper nunns oates parkes pilling redding spedding
    staley stamper strutt stubbs sunner tasker travers tubbs waller waring warnes webber weekes
    whittle wilding withers grewal
    addy beeching bibby bibi billings boyd bray carey chamberlain clapp cutts elmes fowles
    halford mapp mercer napier pett pringle purser rabbitts rushe sayers spiller spurr warne
    weller"""
)
"""Surnames that look like a form of some word and are none."""
