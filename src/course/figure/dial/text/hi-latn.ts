import type { DialMessages } from './en.ts';

export const hiLatn: DialMessages = {
  gettingReady: 'Taiyaari ho rahi hai…',
  measuring: 'Har value chala kar dekhi ja rahi hai…',
  mode: 'Mode',
  protocols: { ap: 'Turant confirm', cp: 'Pehle majority ki haan' },
  reads: 'read',
  confirmed: 'confirm',
  partition: 'partition',
  repaired: 'jud gayi',
  time: 'time',
  replicas: (p) => `${p.count} replicas`,
  followers: (p) => `${p.count} followers`,
  loses: (p) => `${p.letters} nahi`,
  shouldBe: (p) => `Sahi balance: ${p.amount}`,
  overspent: (p) => `${p.amount} zyada kharch hue`,
  confirmedOf: (p) => `${p.amount} mein se confirm hue payments`,
  ifAsked: 'Yahan poocha toh',
  whenReads: (p) => `${p.reader} ka read kab ho`,
  tooOld: (p) => `ab naye read mein ${p.value} galat`,
  oneCopy: {
    machine: 'Machine',
    readFirst: (p) => `Asha ka read machine tak payment se pehle pahuncha, isliye ${p.value} mila.`,
    paidFirst: (p) => `Payment machine tak Asha ke read se pehle pahuncha, isliye ${p.value} mila.`,
  },
  staleRead: {
    before: (p) => `Asha ka read Ravi ke payment se pehle poora hua, isliye ${p.value} sahi hai.`,
    during: (p) =>
      `Read aur payment saath chal rahe hain, toh dono balance sahi hain. Asha ko ${p.value} mila.`,
    stale: (p) =>
      `Ravi ka payment confirm ho chuka, phir bhi Asha ko ${p.value} mila: yeh stale read hai.`,
    after: (p) =>
      `Asha ne confirm hone ke baad poocha, toh sirf ${p.value} sahi hai, aur wahi mila.`,
  },
  payments: {
    modes: { ap: 'Jawab (AP)', cp: 'Mana (CP)' },
    repair: 'Repair',
    undo: 'Repair undo',
    amount: (p) => `${p.payer} ka payment kitna ho`,
    stale: (p) =>
      `Ravi ke payment ke baad bhi Asha ko ${p.value} dikha. Slider se Asha ka bhi payment kijiye.`,
    diverged: (p) =>
      `Dono payments usi ${p.value} se kate, aur har side ko sirf apna pata hai. Ab repair kijiye.`,
    lost: (p) =>
      `Naya balance, ${p.value}, jeet gaya. ${p.payer} ka ${p.amount} ka confirm hua payment kho gaya.`,
    lucky: 'Ravi ne sirf balance dekha, woh bhi pehle, isliye is baar koi jawab galat nahi.',
    refused: 'South ke paas majority nahi, isliye Asha ko mana hua. Kisi ko galat jawab nahi mila.',
    caughtUp:
      'Partition mein Asha ko mana hua tha. Ab dono taraf ek hi balance hai, aur hisaab sahi hai.',
  },
  proof: {
    you: 'Aap',
    runs: ['Koi payment nahi', 'Ravi ka payment'],
    label: 'Aapka jawab',
    refuse: 'Mana kijiye',
    ask: 'Kata hua replica aap hain. Dono runs aapko ek jaise dikhenge. Asha ko kya batana hai?',
    stale: (p) => `Agar Ravi ka payment hua, toh ${p.value} stale hai.`,
    invented: (p) => `Bina payment ke balance ${p.value} hua hi nahi.`,
    refused: () => 'Kuch galat nahi kaha, par jawab bhi nahi diya.',
    tryAnother: 'Doosra jawab aazmaiye.',
    noneLeft: 'Koi jawab dono runs mein C aur A nahi bachata.',
  },
  singleLeader: {
    label: 'Raasta',
    names: {
      leader: 'Leader se poochiye',
      follower: 'Follower se padhiye',
      promote: 'Naya leader banaiye',
    },
    leader: () =>
      'Sab kuch leader se hota hai, jo Asha ki pahunch mein nahi. Na read hua, na payment.',
    follower: (p) => `Follower ne stale ${p.value} bataya, aur Asha ka payment ab bhi nahi hua.`,
    promote: (p) =>
      `Do leaders ne wahi paise kharch kiye: ${p.amount} mein se ${p.paid}. Yeh split brain hai.`,
  },
  overlap: {
    write: (p) => `Ravi ke write ko chahiye W = ${p.write}`,
    read: (p) => `Asha ke read ko chahiye R = ${p.read}`,
    both: 'overlap',
    unluckiest:
      'Sabse bura haal: confirm hote hi read un replicas se poochta hai jinko khabar aakhir mein milti hai.',
    told: (p) => `Asha ko ${p.value} mila`,
    toldStale: (p) => `Asha ko ${p.value} mila: stale`,
    misses: (p) =>
      `Replicas ${p.count} hain, aur ${p.write} + ${p.read} isse zyada nahi, toh Asha se payment chhoot sakta hai.`,
    meets: (p) =>
      `Replicas ${p.count} hain, aur ${p.write} + ${p.read} isse zyada hai, toh Asha ko payment wala replica zaroor milega.`,
  },
  secondRead: {
    label: 'Read ka tareeka',
    names: { off: 'Quorum read', blocking: 'Write-back ke saath' },
    during: (p) =>
      `Meera ke poochne tak kisi ko khabar nahi mili, toh dono balance sahi hain. Unko ${p.value} mila.`,
    older: (p) =>
      `Dono ne teen mein se do replicas se poocha. Asha ko ${p.first} mila, phir Meera ko purana ${p.value}.`,
    after: (p) => `Dheema write Meera ke quorum tak pahunch gaya, isliye unko bhi ${p.value} mila.`,
    writtenBack: (p) =>
      `Asha ke read ne pehle ${p.first} majority par likha, isliye woh Meera se chhoot nahi sakta.`,
  },
  distance: {
    label: 'Har cable ki deri',
    cable: (p) => `Har cable: ${p.time}`,
    shortest: 'ek building',
    longest: 'samundar paar',
    axis: 'lambi cables',
    waits: (p) => `Ravi ka wait ${p.time}`,
    staleFor: (p) => `${p.time} tak stale reads`,
    neverStale: 'Koi stale read nahi',
    line: (p) =>
      `Kuch nahi kata. Is doori ki keemat: ${p.window} tak stale reads, ya ${p.wait} zyada intezaar.`,
    near: 'Itne paas khabar phone se pehle pahunchti hai, aur majority se poochna lagbhag muft hai.',
  },
};
