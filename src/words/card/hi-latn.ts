/** Hinglish: the card, the interview corner, the teacher's sheet and the handout. */
import type { CardMessages } from './en.ts';

export const hiLatn: CardMessages = {
  card: {
    title: 'C, A, P ek card par',
    means: 'Teen shabd, aur kisne kya chuna',
    letters: {
      C: [
        'Consistency: ek hi kahani',
        'Ek baar kisi ko bata diya, toh phir kisi ko usse purani baat nahi batayi jaati.',
      ],
      A: ['Availability: jawab mila', 'Har chalu copy har sawaal ka jawab deti hai.'],
      P: [
        'Partition: network cut',
        'Copies ke beech messages kho jaate hain. Yeh ho jaata hai; isko chuna nahi jaata.',
      ],
    },
    choice: 'Cut ke dauran: C ya A. Baaki time: tez ya C.',
    not: 'Yeh “teen mein se do chuniye” nahi hai, aur yeh C, ACID wala C nahi hai.',
    who: 'Kisne kya chuna',
    whoMeans:
      'Chunav company ka nahi, har tarah ke data ka hota hai. Yeh aam bayaan ka saral roop hai; inmein se kisi se hamara sambandh nahi.',
    chose: {
      upi: ['UPI', 'Sahi, warna nahi. Aur jab kisi ko pata na ho, toh Pending.'],
      paytm: ['Paytm ka wallet, apne daur mein', 'Jawab zaroor, ek limit tak.'],
      irctc: ['Train ki seat', 'Sahi, warna nahi. Timetable: jawab zaroor.'],
      whatsapp: ['WhatsApp', 'Jawab zaroor, message bhale baad mein pahunche.'],
      delivery: ['Map par rider', 'Jawab zaroor; sabse nayi location chalti hai.'],
      flipkart: [
        'Online dukaan',
        'Cart: jawab zaroor. Aakhri piece aur payment: sahi, warna nahi.',
      ],
    },
    mine: 'Mere data ke liye kaun sa?',
    ask: [
      'Galat jawab ki keemat kya hai?',
      'Jawab na milne ki keemat kya hai?',
      'Kya do sach baad mein jud sakte hain?',
    ],
  },
  interview: {
    title: 'Interview ke liye',
    means: 'Baarah sawaal, har jawab 30 second ka',
    yourself: 'Pehle khud boliye',
    left: (p) => `Boliye. Seconds baaki: ${p.seconds}`,
    ours: 'Hamara jawab',
    show: 'Chalakar dikhaiye',
    questions: {
      example: [
        'CAP ko example se samjhaiye.',
        'Paanch station boards, ek tooti cable: yeh partition hai, P. Jo board alag ho gaya, woh “rukiye” kahe, toh galat kabhi nahi, par chup hai. Yeh consistency hai, C. Aakhri suni khabar dikhaye, toh jawab hamesha milega, par shayad purana. Yeh availability hai, A. Cable tooti ho, toh dono saath nahi milte.',
      ],
      shop: [
        'Online dukaan ke liye CP ya AP?',
        'Poori dukaan ke liye koi ek nahi; har data ka alag faisla. Payment aur stock ka aakhri piece: CP, kyunki galat haan wapas leni padti hai. Cart, search, reviews: AP, kyunki versions jud sakte hain ya khaas farak nahi padta. Phir naapna hai ki mana karna kitna mehnga hai, aur galat haan kitni.',
      ],
      eventual: [
        'Eventual consistency mein mushkil kya hai?',
        'Yeh tay nahi ki kab, aur kaun jeetega. Apna hi badlav na dikhe, ya ghadi ke hisaab se naya write ek confirm hue write ko mita de. Isliye user ko ek hi copy par rakhna, jud sakne wale data types lena, aur jo khoya uski list banana. Timestamp se conflict aur nayi value ka farak nahi dikhta; vector clock se dikhta hai.',
      ],
      both: [
        'Kya C aur A dono mil sakte hain?',
        'Haan, jab tak kuch kata nahi. P koi feature nahi jisko chhod dein: cables toot-ti hain. Akeli machine ka kisi se conflict nahi hota, par jo us tak na pahunche, usko jawab nahi milta.',
      ],
      acid: [
        'Kya yeh ACID wala C hai?',
        'Nahi. CAP mein saare operations ek order mein baithte hain jo asli time se mel khata hai. ACID mein transaction data ke rules nahi todta. Ek balance se do payments ke baad balance zero se upar reh sakta hai, aur phir bhi koi order na baithe.',
      ],
      cassandra: [
        'Kya Cassandra AP hai?',
        'Yeh har request ke level par depend karta hai. ONE par cut ki dono sides jawab deti hain; QUORUM par chhoti side ko errors milte hain. Tab bhi read karke write karna safe payment nahi hai; uske liye conditional write chahiye.',
      ],
      overlap: [
        'Kya R + W > N se strong consistency milti hai?',
        'Nahi. Quorum strict ho aur ghadiyan sahi, toh read ko sabse naya poora hua write milta hai. Par write adhoora ho, toh ek ko naya aur uske baad wale ko purana dikh sakta hai. Aur quorum lock nahi hai: do payments likhne se pehle padh lein, toh dono ho jaate hain.',
      ],
      pacelc: [
        'PACELC mein naya kya hai?',
        'Aam din. Partition mein: availability ya consistency. Warna: latency ya consistency. Sahi payment doosri copies tak aane-jaane ka wait karta hai; tez payment sirf paas wali copy ka. Yeh bill har request par aata hai.',
      ],
      timeout: [
        'Payment timeout ho gaya. Ab kya?',
        'Woh unknown hai, failed nahi. Uska status poochna hai, ya usi id se dobara bhejna hai, badhte gap ke saath, taaki ek hi baar ho. Naya payment kabhi nahi. Tab tak customer ko Pending dikhe.',
      ],
      failures: [
        'Paanch copies kitne failures jhel sakti hain?',
        'Do. Poori paanch mein se teen ki haan chahiye, sirf pahunch wali copies ki majority nahi; warna cut ki dono sides ke paas majority ho sakti hai. Chaar copies sirf ek failure jhelti hain.',
      ],
      spanner: [
        'Kya Spanner, ya perfect network, CAP ko hara deta hai?',
        'Nahi. Achhi cables se cut kam hote hain, namumkin nahi, aur cut mein chhoti side ko mana kiya jaata hai. Paise se kam cuts aur chhote raaste milte hain. TrueTime transactions ka order tay karta hai; cut ke paar message nahi bhejta.',
      ],
      proof: [
        'Whiteboard par prove kijiye.',
        'Do machines, beech mein kuch nahi jaata. Pehli par payment hota hai, phir doosri se balance poocha jaata hai. Usne wahi suna hai jo bina payment ke sunti, toh jawab bhi wahi degi. Ek case mein woh galat hai; ya phir woh jawab hi na de.',
      ],
    },
  },
  hall: {
    title: 'Meri class ke liye',
    means: '10, 20 ya 45 minute ka lecture, handout ke saath',
    length: 'Kitni der?',
    minutes: (p) => `${p.n} min`,
    how: 'Har sawaal screen par numbered options ke saath aata hai. Haath uthwaiye, aur sabse zyada haath wale option ka number dabaiye. Clicker nateeja dikhata hai aur aage le jaata hai.',
    before:
      'Class se pehle page ek baar khol lijiye: phir bina network ke chalega. Apni sheet print kijiye; woh screen par kabhi nahi aati.',
    start: 'Projector par shuru kijiye',
    print: 'Handout print kijiye',
    printOwn: 'Teacher ki copy print kijiye',
    columns: {
      minutes: 'Minute',
      wall: 'Screen par',
      ask: 'Dabane se pehle poochiye',
      expect: 'Class kahegi',
      after: 'Phir',
    },
    rows: {
      cut: [
        'Cut',
        'South alag ho gaya. Payment ab kahan hoga?',
        'Kahin nahi',
        'Paanch mein se teen ka kaam chalta hai.',
      ],
      pay: [
        'Asha ka payment',
        'Paise poore hain. Payment hoga?',
        'Haan',
        'Andaaza nahi lagaya, mana kar diya.',
      ],
      repair: [
        'Doosra rule, repair',
        '₹500 mein se ₹700. Kya bachega?',
        'Minus ₹200',
        'Receipt hai, par ₹400 record se gayab.',
      ],
      likes: [
        'Likes',
        'Kitne likes kho jayenge?',
        'Do sheheron ke saare',
        'Har data paisa nahi hota.',
      ],
      pending: [
        'Pending',
        'Phone par wahi shabd. Ravi ko kya dikhega?',
        '₹600, pehle ki tarah',
        'Asha ke aas-paas kisi ko pata nahi ho sakta.',
      ],
      sunny: [
        'Aaj koi cut nahi',
        'Kuch kata nahi. Sahi payment mein kitna time lagega?',
        'Pehle jitna',
        'Number zor se padhiye, aur rukiye.',
      ],
      lose: [
        'Pehla task, jodi mein',
        'Ek payment gayab karwaiye.',
        '',
        'Ek jodi apna link dikhaye.',
      ],
      levels: [
        'Doosra task, jodi mein',
        'South ke liye kaun se W aur R?',
        '',
        'Doosri jodi apna link dikhaye.',
      ],
      beat: [
        'Do volunteers, peeth se peeth',
        'Delhi, aapka jawab?',
        '₹500',
        'Aur agar payment hua hota?',
      ],
      card: [
        'Card',
        'Aapki app: kaun sa data galat chalega, kaun sa chup?',
        '',
        'Screen par rehne dijiye.',
      ],
    },
  },
  handout: {
    title: 'CAP: pehle andaaza, phir nateeja',
    print: 'Handout print kijiye',
    map: 'Copies aur unki cables; kati hui cables dashed hain.',
    question: 'Sawaal',
    guess: 'Mera andaaza',
    run: 'Run mein',
    why: 'Kyun',
    tasks: 'Khud kijiye',
    notes: 'Teacher ki sheet',
    working: 'Jawab nikaale ja rahe hain …',
    answers: 'Jawab, jaise runs mein aaye',
    proof: (p) => `seed ${p.seed} · hash ${p.hash}`,
    failed: 'Is device par jawab nikal nahi paye.',
  },
};
