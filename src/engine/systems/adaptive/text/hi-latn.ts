export const text = {
  // The case study's name, demo captions and closing sentences.
  name: 'Adaptive consistency',
  about:
    'Replica ko gadbad dikhe toh policy consistency level ghata deti hai. Yeh sahi bhi ho sakta hai, aur bewajah, der se ya baar-baar bhi.',
  summary:
    'Nau replicas ek dukaan ke daam rakhte hain. Grahak 12 s par 52 se 80 ho jaate hain, aur 24 s par 120. Har replica ek policy maanta hai, aur usko sirf apna load aur apne messages dikhte hain. Har badlaav ko usi run se milaya jaata hai jo fixed QUORUM par chala. Do daam ek saath likhe jaayein toh ek doosre ko mita deta hai: yeh lost write hai, chahe run linearizable ho. Yeh saral model hai, kisi dukaan se juda nahi.',
  why: 'Aaj raat sab khareedari karenge. Aap so rahe honge, aur replicas aapki kal likhi policy par chalenge.',
  'try.peak': 'Policy Diwali ka peak sambhaalti hai',
  'try.peak.see': 'Ek run load dekhta hai, doosra QUORUM par rehta hai.',
  'try.peak.1': 'Peak aa gaya: har second 300 requests, Mumbai ke har replica par kareeb 50.',
  'try.peak.2':
    'Load 40 se upar hai, isliye Mumbai ONE par aa gaya. Fixed QUORUM par uski queues bhar jaati hain.',
  'try.needless': 'Bewajah: ek replica crash hota hai',
  'try.needless.see': 'Koi bhi replica chup ho toh policy level ghata deti hai.',
  'try.needless.1': 'Ek replica band hai, aur baaki aath LOCAL_QUORUM par aa gaye.',
  'try.needless.2':
    'QUORUM ko 9 mein se sirf 5 chahiye. Bina policy ke bhi utne hi jawab milte hain.',
  'try.blind': 'Pata hi nahi chala: Delhi ke messages kho rahe hain',
  'try.blind.see': 'Wahi policy, ab one-way partition mein.',
  'try.blind.1':
    'Mumbai aur Bengaluru ko Delhi sunai nahi deta. Quorum hote hue bhi woh level ghata dete hain.',
  'try.blind.2':
    'Delhi kisi ko jawab nahi de pa raha. Par usko sab sunai dete hain, isliye policy ko gadbad nahi dikhti.',
  'try.late': 'Der se: jaanch har 5 s mein hoti hai',
  'try.late.see': 'Wahi kharabi. Ab policy late jawabon par nazar rakhti hai.',
  'try.late.1': 'Delhi ki requests timeout ho rahi hain. Policy ki agli jaanch 5 s par hai.',
  'try.late.2': 'Ab Delhi LOCAL_QUORUM par jawab deta hai. Uske writes kisi aur ko nahi dikhte.',
  'try.oscillating': 'Baar-baar: hold time nahi hai',
  'try.oscillating.see': 'Phir wahi peak. Policy har second level badal sakti hai.',
  'try.oscillating.1':
    'Jawab late hain, isliye replicas level ghata dete hain. Isse queues khaali ho jaati hain.',
  'try.oscillating.2':
    'Wajah hat-te hi woh QUORUM par laut aate hain, aur queues phir bhar jaati hain.',
  'end.peak':
    'Sirf Mumbai, sirf peak par: availability policy ke saath {mumbai-at-peak}, uske bina {quorum-at-peak}. Bewajah badlaav, jab QUORUM kaafi tha: {needless}.',
  'end.needless':
    'Bewajah badlaav: {needless}. Availability policy ke saath {answered}, uske bina {quorum-answered}. Stale reads: {stale} aur {quorum-stale}.',
  'end.blind':
    '{blind} replicas ko kharabi dikhi hi nahi. Delhi ki availability policy ke saath {delhi-one-way}, uske bina {quorum-delhi}. Bewajah badlaav: {needless}.',
  'end.late':
    'Der se hue badlaav: {late}. Tab tak Delhi ki {delhi-unanswered} requests fail ho gayi. Availability policy ke saath {delhi-one-way}, uske bina {quorum-delhi}.',
  'end.oscillating':
    '{changes} mein se {oscillating} badlaav oscillation nikle. Peak par Mumbai ki availability {mumbai-at-peak} rahi, policy ke bina {quorum-at-peak}.',
  'end.changes':
    'Badlaav: {changes}; bewajah {needless}, der se {late}. Policy ke saath availability {answered} aur stale reads {stale}; fixed QUORUM par {quorum-answered} aur {quorum-stale}.',
  'end.no-change': 'Ab tak kisi replica ne apna level nahi badla. Stale reads: {stale}.',
  'said.1': '“Adaptive consistency se availability 97.8% se 99.2% ho jaati hai.”',
  'measured.1':
    'Yeh load par nirbhar hai, aur ismein stale reads gine hi nahi gaye. Is run mein: {answered}, stale reads {stale}. Fixed QUORUM par: {quorum-answered}, stale reads {quorum-stale}.',
  'said.2': '“System partition pehchaan kar khud ko dhaal leta hai.”',
  'measured.2':
    'Replica ko sirf chuppi aur deri dikhti hai, partition kabhi nahi. Is run mein level ke badlaav: {changes}, jinmein Delhi ke: {delhi-changes}.',
  'said.3': '“Peak par payments ke liye bhi ONE le lo.”',
  'measured.3':
    'Tab do payments ek hi balance kharch kar sakte hain, jaise QUORUM par bhi. Paise ke liye Raft ya SERIAL chahiye, aur policy unhein ghata nahi sakti. Is run mein stale reads: {stale}.',

  // Labels of the choices, sliders and metrics.
  choices: 'Policy',
  'choice.by-load': 'Load policy',
  'choice.by-load.gloss': 'ek replica par 28/s: LOCAL_QUORUM; 40/s: ONE',
  'choice.by-lateness': 'Deri wali policy',
  'choice.by-lateness.gloss': '10% jawab late hon toh LOCAL_QUORUM',
  'choice.by-silence': 'Chuppi wali policy',
  'choice.by-silence.gloss': 'Koi replica chup ho toh LOCAL_QUORUM',
  'choice.quorum': 'Fixed QUORUM',
  'choice.quorum.gloss': 'Bina policy; 9 mein se 5 replicas',
  'choice.local-quorum': 'Fixed LOCAL_QUORUM',
  'choice.local-quorum.gloss': 'Bina policy; is shehar ke 3 mein se 2 replicas',
  'choice.one': 'Fixed ONE',
  'choice.one.gloss': 'Bina policy; 9 mein se 1 replica',
  'slider.hold': 'Hold time',
  'slider.hold.ten': 'Hold 10 s',
  'slider.hold.ten.gloss': 'Do badlaavon ke beech kam se kam 10 s',
  'slider.hold.none': 'Bina hold',
  'slider.every': 'Jaanch',
  'slider.every.one': 'Har second',
  'slider.every.five': 'Har 5 s',
  'variant.peak': '30 s ka peak',
  'variant.peak-no-hold': 'peak, bina hold time',
  'variant.storm': '30 s ka toofan',
  'variant.storm-datagrams': 'toofan, bina retransmission',
  'variant.mixed': 'Mumbai ONE par likhta hai, baaki QUORUM par padhte hain',
  'variant.mixed-storm': 'Mumbai ONE par likhta hai, bina retransmission ke toofan mein',
  'variant.one-way': 'Delhi ke messages kho jaate hain',
  'variant.one-way-slow': 'Delhi ke messages kho jaate hain, jaanch har 5 s',
  'variant.money': 'peak par do payments',
  'variant.money-quiet': 'do payments',
  'reading.needless': 'Bewajah badlaav',
  'reading.needless.gloss':
    'Replica ne level ghataya, jabki fixed QUORUM par bhi agle 5 s tak sabko jawab mila.',
  'reading.late': 'Der se badlaav',
  'reading.late.gloss':
    'Replica ne level tab ghataya jab uski requests, fixed QUORUM ki tarah, 2 s ya zyada se fail ho rahi thi.',
  'reading.blind': 'Bekhabar replicas',
  'reading.blind.gloss':
    'Inki requests, fixed QUORUM ki tarah, 5 s ya zyada tak fail hoti rahin, aur policy ne kuch nahi kiya.',
  'reading.oscillating': 'Oscillations',
  'reading.oscillating.gloss':
    'Aise badlaav jo 10 s ke andar us replica ke teesre ya uske baad ke hain.',
  'reading.changes': 'Level ke badlaav',
  'reading.answered': 'Availability',
  'reading.mumbai-answered': 'Mumbai mein availability',
  'reading.mumbai-at-peak': 'Peak par Mumbai ki availability',
  'reading.in-storm': 'Toofan mein availability',
  'reading.delhi-one-way': 'Delhi mein availability',
  'reading.delhi-later': 'Kharabi ke 4 s baad se Delhi ki availability',
  'reading.others-one-way': 'Delhi ke bahar availability',
  'reading.stale': 'Stale reads',
  'reading.stale-share': 'Stale reads ka hissa',
  'reading.fewer-stale': 'Fixed ONE se itne kam stale reads',
  'reading.most-changes': 'Mumbai ke kisi replica ke sabse zyada badlaav',
  'reading.late-in-delhi': 'Delhi mein der se badlaav',
  'reading.double-spends': 'Double spends',

  // Labels on the map and on the clients' phone screens.
  'cut.delhi-unheard': 'Delhi se jaane wala traffic',
  'value.shop.price': '₹#',
  'read.shop.price': 'Dekhiye',
  'write.shop.price': '₹# kijiye',
  'noun.shop.price': 'naya daam|naye daam',
};
