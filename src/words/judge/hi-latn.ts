/** Hinglish: histories brought to the page, and taken from it. */
import { count, exactMoment } from '../format.ts';
import type { JudgeMessages } from './en.ts';
import { RULE_TERMS, TERMS, UNDER_CUT_TERMS } from './terms.ts';

export const hiLatn: JudgeMessages = {
  title: 'History jaanchiye',
  lead: 'Kya system ne sabko ek hi kahani sunayi? Uske clients ne kya poocha aur kya jawab mila, woh file laiye: hum aisa order dhoondhte hain jismein har jawab sahi baithe.',
  choose: 'File chuniye',
  drop: 'ya is page par kahin bhi chhod dijiye',
  formats:
    'JSON lines, Jepsen wala EDN, ya Jepsen run ki log file. File is device se bahar nahi jaati.',
  another: 'Doosri file',

  reading: (p) => `${p.name} padhi ja rahi hai`,
  explaining: 'Aise order ki talaash, jismein har jawab sahi baithe',
  stop: 'Rokiye',
  stopped: 'Aapne roka. Yahan wahi hai jo usse pehle jaancha gaya.',
  failures: {
    unreadable: 'File ab padhi nahi ja rahi. Usko phir se chuniye.',
    broke:
      'Jaanch khud ruk gayi, isliye file ke baare mein isse kuch pata nahi chalta. Phir se kijiye.',
  },

  headline: ({ ok, violated, unknown, broken }) => {
    const of = count(ok + violated + unknown + broken);
    if (violated > 0) return `Khud se takrati histories: ${of} mein se ${count(violated)}.`;
    if (broken > 0) return `Jo histories padhi nahi ja saki: ${of} mein se ${count(broken)}.`;
    if (unknown > 0) return `Jin histories ka faisla nahi hua: ${of} mein se ${count(unknown)}.`;
    return `Sahi histories: ${of} mein se ${of}.`;
  },
  groups: {
    violated: (p) => `Jinke jawab kisi order mein nahi baithte: ${count(p.n)}`,
    broken: (p) => `Jo padhi nahi ja saki: ${count(p.n)}`,
    unknown: (p) => `Faisla nahi hua: ${count(p.n)}`,
    ok: (p) => `Jinke sab jawab ek order mein sahi baithte hain: ${count(p.n)}`,
  },
  operations: (p) => `${p.model}, ${count(p.n)} ${p.n === 1 ? 'operation' : 'operations'}`,
  transactions: 'transactions',
  showMore: (p) => `${count(p.of)} mein se ${count(p.n)} aur dikhaiye`,
  firstOnly: (p) => `List mein sirf pehli ${count(p.n)} hain.`,
  all: 'Saari histories',

  againstClock: 'Har jawab sirf aise order mein sahi baithta hai jo ghadi ke ulat hai.',
  verdicts: {
    violated: 'Yeh jawab kisi order mein nahi baithte.',
    broken: 'Yeh history padhi nahi ja sakti.',
    unknown: 'Faisla nahi hua. Isko haan mat samajhiye.',
    ok: 'Ek hi order mein har jawab sahi baithta hai.',
  },
  convergence: { ok: 'Replicas converge karte hain.', violated: 'Replicas converge nahi karte.' },
  levels: {
    violated: 'Ek vaada toota.',
    unknown: 'Faisla nahi hua. Isko haan mat samajhiye.',
    ok: 'Jitne vaade hum jaanch sakte hain, sab nibhaye.',
  },
  about: (p) => `${p.id}: ${p.what}.`,
  since: (p) => `${p.at} ke baad koi order nahi bachta.`,
  undecided: {
    ambiguous:
      'Jo status samajh nahi aaye, unka matlab “jawab nahi aaya” ho toh history sahi hai; woh jawab hon toh nahi.',
    behind:
      'Saare adds ke baad bhi aakhri reads alag-alag hain: pata nahi peeche wala replica baad mein barabar aaya ya nahi.',
    unanswered: 'Kisi operation ka aisa jawab nahi hai jo jaancha ja sake.',
    unsettled: 'Aakhri add ke baad history mein koi read nahi hai.',
    merges:
      'Copies ek doosre ke badlaav merge karti hain: yeh register nahi hai, aur ek hi kram ka vaada nahi hai.',
    budget: 'Khoj apni limit tak pahunch gayi.',
    undecided:
      'Kuch values ek se zyada baar likhi gayi, isliye read se pata nahi chalta ki kiski dikhi.',
  },
  inWords: 'Kisne kya kiya, shabdon mein',
  why: 'Kyun',
  judgedAs: 'Kya maan kar jaancha',
  guessed:
    'File nahi batati ki system ne kya hone ka vaada kiya tha. Operations dekhkar yeh chuna gaya; list ke baaki models bhi chalenge.',
  models: {
    register: 'ek value, jo padhi aur likhi jaati hai',
    merging: 'data jis mein copies ek doosre ke badlaav merge karti hain; iski jaanch nahi hoti',
    'update-register': 'ek value; badlaav usi version se shuru hota hai jo dikha tha',
    'cas-register':
      'ek value; ek badlaav aisa bhi, jo tabhi hota hai jab value wahi ho jo sochi thi',
    'cas-jepsen': 'wahi; khaali read se kuch pata nahi chalta',
    'cas-strict': 'wahi; mana kiya hua badlaav batata hai ki value doosri thi',
    'kv-append': 'har key ka text, jo likha aur badhaya jaata hai',
    mutex: 'ek lock, jo ek time par ek hi client ke paas hota hai',
    'multi-register': 'kai values, jo saath padhi aur likhi jaati hain',
    'rw-register': 'registers par transactions',
    'list-append': 'transactions jo list mein jodti aur padhti hain',
    'unordered-queue': 'queue, jismein order ka vaada nahi',
    queue: 'jo daala, woh ek hi baar nikalta hai, usi order mein',
    bank: 'khaate; paisa khaate se khaate mein jaata hai, badhta nahi',
    set: 'jo joda, woh hatane tak rehta hai',
    counter: 'ek number, jismein jodte hain',
    'eventual-set': 'set, jiske replicas ko bas aakhir mein milna hai',
    'eventual-counter': 'counter, jiske replicas ko bas aakhir mein milna hai',
  },

  run: 'Screen wala run',
  runMeans: (p) =>
    `Uske clients ne ${exactMoment(p.at)} tak kya poocha aur kya jawab mila: kisi bhi file ki tarah jaanchiye, ya “check” command aur doosre tools ke liye rakh lijiye.`,
  checkRun: 'Yahin jaanchiye',
  save: { jsonl: 'JSON lines mein save', edn: 'Jepsen ke EDN mein save' },
  notWritten: 'File likhi nahi ja saki. Phir se kijiye.',

  ladder: {
    title: 'Vaade: nibhe aur toote',
    lead: 'Sabse pakke vaade se sabse halke tak. Jo ek nibhata hai, woh uske neeche wale bhi nibhata hai.',
    climbing: 'Har vaade par jawabon ki parakh chal rahi hai',
    gaveWay: 'Jaanch khud ruk gayi, isliye isse kuch pata nahi chalta. Panel phir se kholiye.',
    otherObjects:
      'Yeh vaade aisi values ke hain jinko read aur write karte hain, is history ke nahi.',
    untested: 'Ab tak kisi jawab ne kisi vaade ko nahi parkha.',
    allHold: 'Ab tak har vaada nibha.',
    broken: (p) =>
      `${count(p.of)} mein se ${count(p.n)} ${p.n === 1 ? 'vaada toota' : 'vaade toote'}.`,
    noneBroken: 'Ab tak koi vaada nahi toota.',
    counts: (p) =>
      [
        `${count(p.reads)} ${p.reads === 1 ? 'jawab' : 'jawabon'} par parkha.`,
        p.concurrent === 0
          ? 'Ek hi value par koi do operations saath nahi chale, yaani parakh aasaan thi.'
          : `Operations ki ${count(p.concurrent)} ${p.concurrent === 1 ? 'jodi' : 'jodiyan'} saath-saath ${p.concurrent === 1 ? 'chali' : 'chali'}.`,
        ...(p.pending === 0 ? [] : [`${count(p.pending)} pending.`]),
      ].join(' '),
    upTo: (p) => `${exactMoment(p.at)} tak.`,
    cut: 'network kata',
    underCut: {
      unavailable: 'Network kata ho, toh koi system inko nibhakar sabko jawab nahi de sakta',
      sticky: 'Tab bhi mumkin, agar har baar usi copy se poocha jaye',
      total: 'Hamesha mumkin',
    },
    underCutTerms: UNDER_CUT_TERMS,
    terms: TERMS,
    standings: {
      held: (p) =>
        p.n === 1
          ? 'Ab tak nibha: ek hi jawab tha, woh sahi'
          : `Ab tak nibha: saare ${count(p.n)} jawab sahi`,
      agreed: 'Ab tak nibha: saari copies ek jaisi ho gayi',
      broken: 'Toota',
      vacuous: 'Ab tak isko kisi ne nahi parkha, isliye isse kuch pata nahi chalta',
      undecided: 'Faisla nahi hua: kuch jawabon se pata nahi chalta ki kiska badlaav dikha',
      budget: 'Faisla nahi hua: khoj apni limit tak pahunch gayi',
      unsettled:
        'Abhi faisla nahi: yeh aakhir mein pata chalega, copies ab bhi ek jaisi ho sakti hain',
      other: 'Faisla nahi hua: sirf jawabon se yeh pata nahi chalta',
    },
    evidence: 'Saboot dekhiye',
    models: {
      linearizable: {
        name: 'Jaise ek hi copy ho',
        short: 'ek copy',
        means: 'Ek baar kisi ko bata diya, toh phir kisi ko usse purana nahi bataya jaata.',
      },
      sequential: {
        name: 'Sabke liye ek hi order',
        short: 'ek order',
        means: 'Badlaav sabko ek hi order mein dikhte hain, chahe kisi ko der se.',
      },
      'bounded-staleness': {
        name: 'Kabhi bahut peeche nahi',
        short: 'bahut peeche nahi',
        means:
          'Kisi jawab mein 10 se zyada badlaav nahi chhootte, aur koi badlaav 5\u00a0s se zyada nahi chhootta.',
      },
      causal: {
        name: 'Pehle wajah, phir asar, har ek ke liye',
        short: 'pehle wajah',
        means: 'Har insaan ko ek kahani dikhti hai, jismein wajah pehle aati hai.',
      },
      'causal-convergence': {
        name: 'Pehle wajah, phir asar, aur jeet ek ki',
        short: 'pehle wajah, jeet ek ki',
        means: 'Wajah pehle aati hai, aur do takrate badlaavon mein sabke liye wahi ek jeetta hai.',
      },
      'weak-causal': {
        name: 'Wajah ke bina asar nahi',
        short: 'akela asar nahi',
        means: 'Jisko badlaav dikha, usko woh bhi dikhta hai jisse badlaav nikla.',
      },
      pram: {
        name: 'Har insaan ke badlaav apne order mein',
        short: 'har ek ka order',
        means: 'Ek insaan ne jo kiya, sabko usi order mein dikhta hai.',
      },
      'read-atomic': {
        name: 'Poora badlaav, ya bilkul nahi',
        short: 'poora ya nahi',
        means:
          'Jo saath kiya gaya, uska aadha kisi ko nahi dikhta, aur apna pichhla badlaav har ek ko dikhta hai. Doosri shart na ho, toh yeh hamesha mumkin hai (monotonic atomic view).',
      },
      'read-committed': {
        name: 'Kuch adhoora nahi',
        short: 'adhoora nahi',
        means: 'Jisko mana kiya ya wapas liya gaya, woh kisi ko nahi dikhta.',
      },
      'read-your-writes': {
        name: 'Jo aapne badla, woh aapko dikhe',
        short: 'apna dikhe',
        means: '“Paid” ke baad aapka apna payment wahan hota hai.',
      },
      'monotonic-reads': {
        name: 'Jo dekh liya, woh peeche na jaye',
        short: 'peeche nahi',
        means: 'Phir se dekhiye: utna hi naya milega, ya usse naya.',
      },
      'monotonic-writes': {
        name: 'Aapke badlaav apne order mein pahunchein',
        short: 'aapka order',
        means: 'Aapka doosra badlaav kisi ko pehle wale ke bina nahi dikhta.',
      },
      'writes-follow-reads': {
        name: 'Badlaav ke saath woh bhi, jahan se woh shuru hua',
        short: 'wajah ke saath',
        means: 'Jisko aapka badlaav dikhe, usko woh bhi dikhe jo aapne usse pehle dekha tha.',
      },
      'strong-eventual': {
        name: 'Wahi badlaav, wahi haal',
        short: 'wahi badlaav, wahi haal',
        means: 'Jin copies ko wahi badlaav mile, woh wahi dikhati hain.',
      },
      eventual: {
        name: 'Aakhir mein saari copies ek jaisi',
        short: 'aakhir mein ek jaisi',
        means: 'Badlaav ruk jayein aur messages pahunch jayein, toh har copy wahi dikhati hai.',
      },
    },
  },

  rules: {
    title: 'Business ko kya chahiye, model koi bhi ho',
    held: (p) => `Ab tak nibha: ${count(p.n)} baar parkha`,
    terms: RULE_TERMS,
    names: {
      doubleBooking: {
        name: 'Ek cheez do baar nahi di jaati',
        means: 'Do confirm hue badlaav ek hi haal se shuru nahi hote.',
      },
      overselling: {
        name: 'Jitna tha, usse zyada nahi nikla',
        means: 'Jo nikla, woh pehle aaya tha.',
      },
      negative: {
        name: 'Balance zero se neeche nahi',
        means: 'Kisi ko zero se kam nahi bataya jaata.',
      },
      bank: {
        name: 'Paisa jagah badle, badhe nahi',
        means: 'Jo saare khaate padhe, usko har baar wahi total mile, aur koi karz nahi.',
      },
      set: {
        name: 'Jo joda, woh rehta hai',
        means: 'Ek baar confirm hua ya dikha, toh baad ke har jawab mein hai.',
      },
      counter: {
        name: 'Ginti sahi baithti hai',
        means: 'Har jawab usi ka jod hai jo tab tak joda gaya tha.',
      },
      queue: {
        name: 'Jo daala, wahi ek baar nikla',
        means: 'Na kuch khoya, na double hua, na apne aap bana.',
      },
      uniqueIds: {
        name: 'Har id ek hi baar',
        means: 'Koi do jawab ek jaise nahi.',
      },
    },
    breaches: {
      'double-booking': (p) =>
        `Toota: “${p.of}” ke do badlaav ek hi haal se shuru hue, aur dono confirm hue`,
      overselling: (p) =>
        `Toota: “${p.of}” se ${count(p.found)} nikle, jabki wahan kabhi ${count(p.expected)} se zyada tha hi nahi`,
      negative: (p) => `Toota: “${p.of}” mein ${count(p.found)} tha`,
      total: (p) =>
        `Toota: saare khaaton mein milakar ${count(p.found)} tha, ${count(p.expected)} nahi`,
      missing: (p) => `Toota: khaata “${p.of}” gayab tha`,
      lost: (p) => `Toota: “${p.of}” tha, phir kabhi nahi dikha`,
      duplicate: (p) => `Toota: “${p.of}” do baar tha`,
      counter: (p) =>
        `Toota: jawab ${count(p.found)} tha; sabse paas ka sahi jawab ${count(p.expected)} hota`,
      unexpected: (p) => `Toota: “${p.of}” nikla, jabki kisi ne daala nahi tha`,
      duplicated: (p) =>
        `Toota: “${p.of}” ${count(p.found)} baar nikla, daala ${count(p.expected)} baar tha`,
      twice: (p) => `Toota: “${p.of}” do baar diya gaya`,
    },
  },
};
