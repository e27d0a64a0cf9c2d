import type { EssayText } from './en.ts';

export const hiLatn: EssayText = {
  title: 'Mana karna, ya jawab dena?',
  subtitle: 'CAP theorem, ek-ek cable kaat kar',
  description:
    'CAP theorem kya kehta hai, kyun sach hai, aur “CA” kyun nahi hota: ek chhota lekh, jiske live simulations ki cables kaati ja sakti hain.',
  preview:
    'Kati hui cable ke dono taraf ke replicas mel nahi khaate: Worli ke paas ₹600 hai, aur BKC ke paas ₹500.',
  languages: 'Bhasha',
  figure: (p) => `Figure ${p.number}`,
  introduction: [
    '{asha|Asha} aur {ravi|Ravi} ka wallet ek hi hai. Dono Mumbai ke alag-alag konon mein hain, aur jis database mein unke paise hain, uska din kharab hone wala hai.',
    'Aapne CAP theorem shayad aise suna hoga: “consistency, availability, partition tolerance: koi do chun lijiye”. Yeh naara bhatka deta hai. Asli baat isse chhoti aur saaf hai, aur uska proof ek tasveer mein aa jaata hai.',
    'Har figure ek chalta hua simulation hai. Uske buttons dabaiye aur cables kaatiye.',
  ],
  sections: {
    'one-copy': {
      heading: 'Ek copy',
      before: [
        'Ek machine se shuru kijiye. Wallet mein ₹600 hain. Pehle {ravi|Ravi} ka ₹100 ka payment hota hai, phir {asha|Asha} ka phone balance poochta hai.',
      ],
      picture:
        'Mumbai ka map. Wallet ek machine par hai, aur har phone se ek cable us tak jaati hai.',
      after: [
        'Jawab milta hai ₹500. Ek baar kisi ko badlav bata diya gaya, toh baad mein poochne wale ko usse purani baat nahi batayi jaati.',
        'C: CAP mein **consistency** ka matlab **linearizability** hai: system aise chalta hai jaise data ki ek hi copy ho. Har request bhejne aur jawab milne ke beech kisi ek pal mein laagu hoti dikhti hai.',
        'Yeh ACID wala C nahi hai, jo “balance zero se neeche na jaye” jaise niyamon ki baat karta hai.',
        'Par ek machine ka bharosa nahi. Woh ruki, toh wallet bhi ruk gaya.',
      ],
    },
    copies: {
      heading: 'Kai copies',
      before: [
        'Isliye hum paanch copies rakhte hain, jinko **replica** kehte hain, aur har phone sabse paas wale replica se baat karta hai. Tez tareeka yeh hai ki payment turant confirm ho, aur baaki replicas ko baad mein bataya jaye.',
        'Neeche har teer ek message hai. Hamari cables asli shehar se dheemi hain, taaki sab kuch dikh sake.',
      ],
      picture:
        'Ek timeline. Ravi ka payment turant confirm hota hai, aur Asha ka read uski khabar pahunchne se pehle ho jaata hai.',
      after: [
        '{ravi|Ravi} ka payment confirm ho chuka hai, par khabar abhi raaste mein hai. Isi beech {asha|Asha} ka phone poochta hai, aur jawab milta hai ₹600. Isko **stale read** kehte hain. Akeli copy yeh dono jawab kabhi na deti, isliye yeh run linearizable nahi hai.',
        'Ilaaj yeh hai ki replicas jawab dene se pehle aapas mein baat kar lein. Raft jaise consensus protocol mein replicas ek **leader** chunte hain, jo write confirm karne ya read ka jawab dene se pehle majority se haan leta hai. Tab kai copies ek ki tarah chalti hain. Jo majority tak nahi pahunch paatin, woh galat jawab dene ki jagah ruk jaati hain.',
      ],
    },
    'the-cut': {
      heading: 'Cable kat gayi',
      before: [
        'Khudai mein cables kat jaati hain. Switch kharab hote hain. Koi firewall ka rule galat likh deta hai.',
        'P: **Network partition** mein machines aise groups mein reh jaati hain jo chalte toh hain, par ek doosre ko sun nahi paate. **Partition tolerance** ka matlab bas itna hai ki guarantee tab bhi bani rahe.',
        'Yahan replicas Raft chala rahe hain, aur teen cables kati hain. Kisi bhi cable ko kaatne ya jodne ke liye us par tap kijiye.',
      ],
      picture:
        'Kata hua map. Leader aur Ravi ka payment north mein hain. South mein Asha ko mana hota hai.',
      after: [
        '{north|North} ke teen replicas majority hain, isliye unka kaam chalta rehta hai, aur {ravi|Ravi} ka payment ho jaata hai.',
        '{south|South} ke do replicas ko sirf khamoshi sunai deti hai. Ho sakta hai north crash ho gaya ho, ya dheema ho, ya aaram se payments le raha ho. South se yeh sab bilkul ek jaisa lagta hai. Isliye {asha|Asha} ke balance poochne par Raft mana kar deta hai. Kya isse behtar kuch ho sakta hai?',
      ],
    },
    'refuse-or-answer': {
      heading: 'Mana karna, ya jawab dena',
      before: [
        '{asha|Asha} ke replica ko payment ki khabar nahi mili, aur pata karne ka koi raasta bhi nahi hai. Usko chunna padega. Dono options aazma kar dekhiye.',
      ],
      picture: 'Wahi cut. North ke paas ₹500 hai, aur south ab bhi ₹600 bata raha hai.',
      after: [
        '**Woh jawab de sakta hai (AP).** Woh ₹600 batata hai, jabki bache sirf ₹500 hain. Consistency gayi. Agar {asha|Asha} ka bhi payment ho jaye, toh har side ko doosri side ka payment nahi dikhega. Repair par yahan naya balance jeet jaata hai, aur confirm hua payment kho jaata hai.',
        '**Woh mana kar sakta hai (CP).** Woh error deta hai, ya cable judne ka intezaar karta hai, jo shayad kabhi na jude. Kisi ko galat baat nahi batayi jaati, par ek doosri cheez chali jaati hai.',
        'A: CAP mein **availability** ka matlab hai ki chalte hue replica ko bheji gayi har request ka der-saver jawab mile, aur woh jawab error na ho.',
        'Yeh “site chal rahi hai” se alag baat hai. Ismein time ki koi limit nahi hai, par yeh har chalte replica par laagu hai: {north|north} par bhi, {south|south} par bhi. Partition mein CP C ko bachata hai, aur AP A ko.',
      ],
    },
    proof: {
      heading: 'Proof',
      before: [
        'Kya koi zyada hoshiyar protocol dono de sakta hai? Eric Brewer ka andaza tha ki nahi, aur Seth Gilbert aur Nancy Lynch ne isko saabit kiya.',
        'Maan lijiye koi system available bhi hai aur linearizable bhi. Uske do replicas hain, Andheri aur Nariman Point. Dono mein ₹600 hain, aur unke beech ka har message kho jaata hai. Ab do runs ko saath rakh kar dekhiye.',
      ],
      picture:
        'Do timelines: ek mein Ravi ka payment hota hai, doosri mein nahi. Dono mein Nariman Point ko sirf Asha ka message milta hai, aur jawab wahi rehta hai.',
      after: [
        'Left wale run mein koi payment nahi hota. Right wale mein {ravi|Ravi} ka ₹100 ka payment hota hai. System available hai, isliye Andheri ko confirm karna hi padega. Uske baad hi {asha|Asha} ka phone Nariman Point se poochta hai.',
        'Usko bhi jawab dena padega, aur woh dono runs mein fark nahi kar sakta. Left mein sahi jawab sirf ₹600 hai. Toh right mein bhi woh ₹600 hi batayega, aur yeh stale read hai. Yaani system linearizable tha hi nahi.',
        '> Agar network replicas ko alag kar sakta hai, toh koi bhi system linearizability aur availability dono ki guarantee nahi de sakta.',
        'Poora theorem itna hi hai. Yeh nahi kehta ki dono mein se ek zaroor milegi. Bahut se asli systems kisi ki bhi guarantee nahi dete.',
      ],
    },
    'no-ca': {
      heading: '“CA” kyun nahi hota',
      before: [
        'C aur A chun kar P ko chhod kyun na dein? Kyunki partition koi feature nahi hai jisko band kiya ja sake. Woh bina pooche hota hai.',
        '“CA” aksar us database ko kaha jaata hai jismein ek hi leader saare writes leta hai, aur followers uski copy rakhte hain. {asha|Asha} ka follower kat jaye, toh har raaste ki ek keemat hai.',
      ],
      picture:
        'Map, jismein leader north mein hai. South ke kate hue followers ke paas ab bhi ₹600 hai.',
      after: [
        '- **Har read leader ko bhejiye.** Unko balance nahi milta. Availability toot gayi.',
        '- **Followers ko khud jawab dene dijiye.** Unko ₹500 ki jagah ₹600 bataya jaata hai, aur payment ab bhi nahi hota. Consistency aur availability dono toot gayi.',
        '- **Unke follower ko bhi leader bana dijiye.** Dono leaders wahi paise kharch kar sakte hain. Consistency toot gayi.',
        '“CA” kehne se bas yeh baat chhup jaati hai ki cable katne par system kya chhodega.',
      ],
    },
    quorums: {
      heading: 'Quorum kaafi nahi hai',
      before: [
        'Kuch databases mein koi leader nahi hota. Tay kiye hue N replicas mein se write W ka intezaar karta hai, aur read R mein se sabse nayi value leta hai. Agar R + W > N hai, toh yeh **quorums** overlap karte hain: har read ko aakhri confirmed write zaroor milta hai.',
        'Sunne mein yeh linearizability lagti hai. Par kitaab ki ek misaal dekhiye, jismein {ravi|Ravi} ki jagah ek dheema writer hai, aur {asha|Asha} ki jagah Alice aur Bob. N 3 hai, W 3 hai aur R 2 hai.',
      ],
      picture:
        'Ek timeline. Dheema write abhi ek hi replica tak pahuncha hai. Alice ke read mein woh replica hai, aur Bob ke baad wale read mein nahi.',
      after: [
        'Alice ko nayi value 1 milti hai. Bob ka read uske baad shuru hota hai, phir bhi usmein purani value 0 aati hai. Akeli copy kabhi aise peeche nahi jaati. Overlap sirf confirm ho chuke writes ko bachata hai, aur yeh write abhi raaste mein hai.',
        'Ilaaj figure ke agle steps mein hai: Alice ka read jawab dene se pehle dekhi hui value ek quorum par likh deta hai, isliye woh Bob se chhoot nahi sakti. Surakshit wallet ke liye isse bhi zyada chahiye, jaise Raft.',
        'Overlap wale quorums theorem se bachate bhi nahi: cut ke ek taraf write ho sakta hai, toh doosri taraf read nahi ho sakta.',
      ],
    },
    latency: {
      heading: 'Jab kuch nahi kata',
      before: [
        'Zyadatar din cables theek rehti hain, aur tab CAP kuch nahi kehta. Par jawab se pehle baat karne mein un dinon bhi time lagta hai. {asha|Asha} ka payment hota hai, aur uske turant baad {ravi|Ravi} ka read.',
      ],
      picture: 'Asha ke intezaar ke bars: turant confirm hone par chhota, aur Raft mein lamba.',
      after: [
        'Turant confirm karne mein 3 ms lagte hain, par Ravi ka read stale nikalta hai. Raft mein payment leader tak, phir majority tak jaakar lautta hai: hamari dheemi cables par 79 ms.',
        'Daniel Abadi ke **PACELC** mein dono saude hain. **P**artition ho toh **A**vailability ya **C**onsistency. Warna (**e**lse) **L**atency ya **C**onsistency. Yeh alag-alag faisle hain, aur doosra din bhar saamne aata hai.',
      ],
    },
  },
  choice: {
    heading: 'Kya chunna chahiye',
    before: [
      'Har operation ke liye alag chuniye. Galat jawab ki keemat kya hai? Jawab na milne ki keemat kya hai? Kya conflict wale writes baad mein merge ho sakte hain?',
    ],
    columns: ['Data', 'Kat jaane par aksar', 'Kyunki'],
    rows: {
      upi: ['Bank transfer', 'Mana karna', 'Do baar kharch hua paisa mushkil se wapas aata hai.'],
      irctc: ['Train ki aakhri seat', 'Mana karna', 'Ek seat baad mein baanti nahi ja sakti.'],
      paytm: [
        'Wallet ka chhota payment',
        'Ek limit tak jawab dena',
        'Limit se nuksaan bandha rehta hai.',
      ],
      flipkart: [
        'Shopping cart',
        'Jawab dena',
        'Carts merge ho jaate hain, aur stock checkout par dekha jaata hai.',
      ],
      merging: [
        'Likes',
        'Jawab dena',
        'Har taraf apni ginti hoti hai, jo baad mein jud jaati hai.',
      ],
      trains: [
        'Station ka board',
        'Jawab dena, aur batana ki kitna purana hai',
        'Purana time khaali screen se behtar hai.',
      ],
    },
    more: 'Aur misaalein:',
    cases: {
      whatsapp: 'status update',
      delivery: 'map par rider',
      bank: 'bank ki doosri site',
      'cassandra-india': 'poore India mein Cassandra',
      edge: 'edge cache',
      ledgers: 'blockchain',
    },
    after: [
      'Kuch kamzor guarantees, jaise apna likha hamesha dikhna, partition mein bhi bani rehti hain, agar har client apne replica ke saath rahe.',
      'Isliye yeh mat poochiye ki database CP hai ya AP. Yeh poochiye ki woh cable katne par is request ko kya bataya jayega. Phir cable kaatiye, aur dekhiye.',
    ],
  },
  onward: {
    playground: 'Playground kholna',
    learn: 'Lessons dekhna',
    systems: 'Poore systems dekhna',
  },
  sources: 'Sources',
  credit:
    'Table ke links saral models kholte hain, jinka kisi company se koi sambandh nahi hai. Coastline © [OpenStreetMap contributors](https://www.openstreetmap.org/copyright), ODbL.',
  captions: {
    singleLeader: {
      title: 'Ek hi leader',
      throughLeader:
        'Har read leader se hokar jaata hai. Asha ka follower us tak nahi pahunchta, isliye balance nahi milta.',
      fromFollower:
        'Ab followers khud jawab dete hain. Asha ko {asha.sees} bataya gaya, jabki Ravi ka payment ho chuka hai.',
      noPayment:
        'Asha ka payment ab bhi nahi hota, kyunki writes sirf leader leta hai. Is run mein na C hai, na A.',
    },
    proof: {
      title: 'CAP ka proof',
      cut: 'Dono replicas mein ek hi balance hai, aur unke beech ka har message kho jaata hai.',
      pay: 'Ravi ka payment sirf right wale run mein hota hai. Available rehne ke liye Andheri ko akele confirm karna padega.',
      read: 'Nariman Point ko dono runs mein wahi sunai deta hai, isliye jawab bhi wahi hai. Right mein woh stale hai.',
    },
    latency: {
      title: 'Latency ya consistency',
      bars: 'Payment ke liye Asha ka intezaar',
      first: 'Turant confirm',
      second: 'Raft: pehle majority se poochna',
      atOnce:
        'Asha ka replica turant confirm karta hai, aur Ravi ka read khabar pahunchne se pehle ho jaata hai.',
      talksFirst:
        'Kuch kata nahi hai. Raft mein Asha ka intezaar lamba hai, par koi read stale nahi hai.',
    },
  },
};
