export const text = {
  name: 'Station boards',
  summary:
    'Ek cable par paanch boards, har ek ka apna replica, yaani data ki ek copy. Agar network partition ho, toh north ya toh mana karega (CP), ya purani value dega: stale read (AP). Naya time kisi bhi mode mein pata nahi chalega.',
  about: 'Network partition mein board mana kare, ya stale read ka risk le?',
  why: 'Sahi jawab, warna mana: galat platform batane se jawab na dena behtar hai.',
  'try.wait': 'CP: line kaatkar Borivali ka board dekhiye',
  'try.wait.see': 'Uske replica ko majority nahi milti.',
  'try.wait.1': 'Borivali mein Kabir ka read mana hua: consistency bachi, availability tooti.',
  'try.guess': 'AP: har board ko jawab dene dijiye',
  'try.guess.see': 'Borivali aakhri mili value dikhata rehta hai.',
  'try.guess.1': 'Kabir ko turant jawab mila, par value purani thi: yeh stale read hai.',
  'try.say-how-old': 'Bounded staleness: 10 s se purana nahi',
  'try.say-how-old.see': 'Board batata hai ki value kitni purani hai.',
  'try.say-how-old.1': 'Kabir ko jawab mila, aur yeh bhi ki woh kitna stale ho sakta hai.',
  'try.say-how-old.2':
    '10 s baad har replica mana karta hai, south mein bhi: shayad udhar write hua ho.',
  'try.control': 'CP: control room ko alag kijiye',
  'try.control.see': 'Majority tak naya time nahi pahunchta.',
  'try.control.1':
    'Kabir ko purani khabar mili, par stale read nahi: naya write commit hi nahi hua.',
  'end.bounded':
    'Kati hui taraf {minority-reads} reads hue. {minority-reads-ok} ka jawab staleness ke saath mila. {minority-reads-refused} mana hue, kyunki value zyada purani thi.',
  'end.control':
    'Control room ne {minority-writes} baar naya time bheja; ek bhi write commit nahi hua. Dadar se aage boards consistent rahe, par khabar purani thi.',
  'end.no-reads': 'Abhi tak kisi kate hue board par read nahi hua.',
  'end.unavailable':
    'Kati hui taraf availability tooti: {minority-reads} baar read hua, ek baar bhi jawab nahi mila.',
  'end.available':
    'Kati hui taraf availability bani rahi: {minority-reads} baar read hua, har baar jawab mila. Stale reads: {minority-stale-reads}.',
  'end.mixed':
    'Kati hui taraf {minority-reads} baar read hua. Mana hue: {minority-reads-refused}. Stale reads: {minority-stale-reads}.',
  'said.1': '“Consistency: sabko ek hi time par ek hi data dikhta hai.”',
  'measured.1':
    'Poora sach nahi. Linearizable: kisi ne ek value padh li, toh phir kisi ko usse purani nahi milti. Stale reads: {reads-ok} mein se {stale-reads}.',
  'said.2': '“Availability: system ka koi na koi hissa chalta rahe.”',
  'measured.2':
    'CAP isse zyada maangta hai: har chalu replica jawab de. {reads} reads mein se {reads-ok} ka jawab mila.',
  'said.3': '“Partition yaani koi machine band ho gayi.”',
  'measured.3':
    'Nahi: replicas chalu hain, par ek-doosre tak pahunch nahi paate. Ab tak partition: {partition-time}.',

  'choice.cp.gloss': 'mana sambhav',
  'choice.ap.gloss': 'jawab zaroor',
  'choice.tunable.gloss': 'R, W chuniye',
  'choice.say-how-old': 'Bounded',
  'choice.say-how-old.gloss': '10 s tak stale',
  'view.boards.expected': 'Agli train',
  'view.boards.platform': 'Platform',
  'reading.blank-boards': 'Reads mana',
  'reading.blank-boards.gloss': 'Yatri ne board dekha, par jawab nahi mila.',
  'reading.stale-reads': 'Stale reads',
  'reading.stale-reads.gloss': 'Nayi value confirm hone ke baad bhi board ne purani dikhayi.',
  'reading.worst-staleness': 'Sabse purana',
  'reading.worst-staleness.gloss': 'Read ke time koi value zyada se zyada kitni der se stale thi.',
  'reading.lost-announcements': 'Lost writes',
  'reading.lost-announcements.gloss':
    'Announcement confirm hui, phir usko aisi announcement ne mita diya jisko uska pata nahi tha.',

  'person.announcer': 'Announcer',
  'person.churchgate-#': 'Churchgate passenger #',
  'person.mumbai-central-#': 'Mumbai Central passenger #',
  'person.dadar-#': 'Dadar passenger #',
  'person.andheri-#': 'Andheri passenger #',
  'person.borivali-#': 'Borivali passenger #',
  'value.boards.expected': '# min',
  'write.boards.expected': 'Announce # min',
  'read.boards.expected': 'Dekhiye',
  'noun.boards.expected': 'announcement|announcements',

  'claim.whole-cp-answered': 'CP, bina partition: reads jinka jawab mila',
  'claim.whole-cp-behind': 'CP, bina partition: stale reads',
  'claim.whole-ap-answered': 'AP, bina partition: reads jinka jawab mila',
  'claim.whole-ap-slowest': 'AP, bina partition: read ki sabse zyada latency',
  'claim.whole-ap-behind': 'AP, bina partition: stale reads',
  'claim.cut-cp-north-asked': 'Partition ke dauran north ke reads',
  'claim.cut-cp-north-answered': 'CP: unmein se kitnon ka jawab mila',
  'claim.cut-cp-south-answered': 'CP: us dauran south ke reads jinka jawab mila',
  'claim.cut-ap-north-answered': 'AP: partition ke dauran north ke reads jinka jawab mila',
  'claim.cut-ap-north-behind': 'AP: unmein se stale reads',
  'claim.cut-ap-north-oldest': 'AP: sabse purana jawab kitni der se stale tha',
  'claim.dark-north-answered':
    'Bounded staleness: partition ke dauran north ke reads jinka jawab mila',
  'claim.dark-north-oldest': 'Bounded staleness: replica ke apne hisaab se sabse purana jawab',
  'claim.dark-older-than-told':
    'Bounded staleness: jawab jo bataye gaye time se zyada purane nikle',
  'claim.platform-ap-taken':
    'AP: south mein “platform 4” aur north mein “platform 6”, inmein se kitne writes maane gaye',
  'claim.platform-ap-six': 'AP, last write wins: repair ke ek second baad kitne replicas par 6 hai',
  'claim.platform-ap-lost':
    'AP, last write wins: platform 4 ke writes jo confirm hue, phir kho gaye',
  'claim.platform-cp-refused': 'CP: platform ke kitne writes mana hue',
  'claim.platform-cp-four': 'CP: repair ke ek second baad kitne replicas par 4 hai',
  'claim.control-cp-answered':
    'CP, control room alag: pehle second ke baad Dadar se aage ke reads jinka jawab mila',
  'claim.control-cp-behind': 'CP, control room alag: wahan ke stale reads',
  'claim.control-cp-announced': 'CP, control room alag: uske kitne writes commit hue',
};
