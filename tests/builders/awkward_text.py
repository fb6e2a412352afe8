"""Names, words and sentences that every reader of text must read alike. All are model-written."""

SAME_NAMES = [
    ("Paweł Głowacki", "Pawel Glowacki"),
    ("Søren Sørensen", "Soren Sorensen"),
    ("Işık Yıldız", "Isik Yildiz"),
    ("İsmail Yılmaz", "Ismail Yilmaz"),
    ("Đức Đặng", "Duc Dang"),
    ("Jürgen Strauß", "Jurgen Strauss"),
    ("Þór Sæmundsson", "Thor Saemundsson"),
    ("Zoë Brontë", "Zoe Bronte"),
    ("Rene\u0301e Lefe\u0300vre", "Renée Lefèvre"),
    ("Ta\u200briq Mah\u00admood", "Tariq Mahmood"),
    ("Ta\u200driq Mah\u2060mood", "Tariq Mahmood"),
    ("Ciaran O’Rourke", "Ciaran O'Rourke"),
    ("Ciaran O‘Rourke", "Ciaran O'Rourke"),
    ("Ciaran OʼRourke", "Ciaran O'Rourke"),
    ("Ciaran O´Rourke", "Ciaran O'Rourke"),
    ("Gareth Lloyd\u2011Pugh", "Gareth Lloyd-Pugh"),
    ("Clive Grifﬁths", "Clive Griffiths"),
    ("Ｄｅｎｎｉｓ Ｏｋａｆｏｒ", "Dennis Okafor"),
]
"""Each is an awkward spelling of a name, and its plain one."""

SAME_IN_OTHER_SCRIPTS = [
    ("ИВАН ВОЛКОВ", "Иван Волков"),
    ("ΝΙΚΟΣ ΠΑΠΠΑΣ", "Νίκος Παππάς"),
    ("مُحَمَّد حَسَن", "محمد حسن"),
    ("ｶﾞｲ ｽｽﾞｷ", "ガイ スズキ"),
    ("\u1100\u1175\u11b7 \u1106\u1175\u11ab", "김 민"),
]

DIFFERENT_NAMES = [
    ("Иван Волков", "Игорь Волков"),
    ("Рома", "Poma"),
    ("Νίκος Παππάς", "Νίκη Παππά"),
    ("محمد حسن", "محمود حسين"),
    ("王伟", "王芳"),
    ("김민준", "강명진"),
    ("ガイ", "カイ"),
    ("राम", "रीमा"),
    ("सुनील", "सोनल"),
    ("সুমি", "সীমা"),
    ("มานี", "มานู"),
]

WORDS = [
    ("Rene\u0301e rang", ["renee", "rang"]),
    ("Ta\u200briq's flat 4B", ["tariq", "s", "flat", "4b"]),
    ("Lloyd\u2011Pugh_notes", ["lloyd", "pugh", "notes"]),
    ("रीमा शर्मा", ["रीमा", "शर्मा"]),
    ("… — !", []),
]
"""Each is a text, and its words as they are compared."""

SENTENCES = [
    ["Her D.O.B. 3.4.19 is on the form.", "Nobody checked it."],
    ["Alfie (b. 3 May 2019) was well.", "Nobody called."],
    ["She saw Dr. Patel on the ward.", "Nobody called."],
    ["It was Prof. Rao who rang Insp. Cole.", "Nobody answered."],
    ["They moved in Sept. 2024 to the coast.", "Nobody was told."],
    ["The note names J. R. Okafor as the lodger.", "Nobody met him."],
    ["Ring Tel. 0113 496 0000 or see para. 4 first.", "Nobody did."],
    ["Some signs, e.g. Bruising, were missed.", "Nobody asked."],
    ["He left at 3 p.m. and came back at 9 p.m.", "Nobody saw him."],
    ["The worker saw Child A.", "She was well."],
    ["He was registered from birth.", "He was seen on 2 October 2024."],
    ["The dose was 2.5 ml, says www.example.org today.", "Nobody checked."],
    ["“Why?” she asked the nurse.", "Nobody knew."],
    ["He said “I was out.”", "Nobody believed it."],
    ["Was she at home?!", "Nobody knows."],
    ["She waited... and then went home.", "Nobody rang."],
    ["The answer was no.", "Nobody asked why."],
    ["mum rang the school.", "nobody picked up."],
    ["They left in 2019.", "3 visits followed."],
    ["The lodger went out.", "Łukasz stayed in."],
]
"""Each is the sentences of one text, which has a space between them."""
