import { count, duration, fineMoment, plural } from '../../../../../i18n/format.ts';
import type { SpaceTimeMessages } from './en.ts';
import { valueNouns } from '../../../../../i18n/datatypes/hi-latn.ts';
import type { ValueKind } from '../../../../../i18n/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../../i18n/datatypes/hi.ts';

const written = (nouns: ValueNounsHi): SpaceTimeMessages => ({
  means:
    'Time daayein chalta hai. Har tirchhi line ek message hai: dabaiye, dikhega kyun bheja gaya.',
  label: 'Space-time diagram',
  farther: 'Zyada time dikhaiye',
  nearer: 'Kam time dikhaiye',
  follow: 'Run ke saath',
  wide: 'Bada',
  table: 'Table',
  show: 'Kya dikhana hai',
  kinds: {
    request: 'Requests',
    copy: 'Replication',
    answer: 'Jawab',
    vote: 'Votes',
    repair: 'Repairs',
    beat: 'Heartbeats',
  },
  fold: 'Bina repeats',
  line: 'Kiske messages',
  everybody: 'Sabke',
  whole: 'Phir sab dikhaiye',
  cut: 'partition',
  clash: (p) => `${p.a} aur ${p.b}: dono ek saath sahi nahi ho sakte.`,
  unheard: (p) => `${p.place} ko pehle wale ka pata nahi tha.`,
  neverArrived: 'pahuncha hi nahi',
  neverSent: 'bheja hi nahi',
  faults: {
    blocked: 'ek-tarfa partition',
    held: 'roka hua',
    storm: 'toofan',
    slow: 'slow ya packet loss',
    skew: 'clock skew',
  },
  down: 'band',
  paused: 'ruka hua',
  quiet: (p) => `${duration(p.duration)} chhode`,
  empty: 'Aisa ab tak kuch nahi bheja gaya.',
  since: 'Iske baad kisi ne kuch nahi kiya: aakhir mein yahi hua tha.',
  reading: (p) => `Run phir se chal raha hai, ${fineMoment(p.at)} tak pahuncha`,
  failed: 'Yeh run phir se nahi chal paya. Picture band karke dobara kholiye.',
  leftOut: {
    hiddenClients: (p) => `Jin clients ki line nahi hai, unke chhupe messages: ${count(p.n)}.`,
    hiddenKinds: (p) => `Chhupe messages, jinka type off hai: ${count(p.n)}.`,
    repeats: (p) => `Chhupe repeats: ${count(p.n)}.`,
    overLimit: (p) => `Jin messages ki jagah nahi thi: ${count(p.n)}.`,
  },
  marks: (p) => `${count(p.n)} nishaan. Arrow keys se ek se doosre par jaiye.`,
  between: (p) => `${p.from} se ${p.to}`,
  headers: { when: 'Kab', what: 'Kya' },
  more: (p) => `${count(p.n)} aur dikhaiye`,
  go: 'Is pal par jaiye',
  only: 'Sirf isse juda hua',
  release: 'Selection hataiye',
  why: 'Kyun bheja gaya',
  led: 'Isse kya hua',
  ledNone: 'Aage koi message nahi.',
  legend:
    'Moti line: jis chain se yeh hua. Poori line: iska causal past. Tooti line: jin par iska asar ho sakta hai.',
  term: 'happens-before',
  save: {
    title: 'Doosre tools ke liye',
    json: 'Poora run Perfetto ke liye save',
    log: 'Yeh picture ShiViz ke liye save',
    means:
      'Perfetto har message ko time ke hisaab se dikhata hai, ShiViz vector clock ke hisaab se. Dono yeh files seedhe padhte hain.',
    writing: 'File likhi ja rahi hai …',
    failed: 'Likha nahi ja saka. Ek baar aur koshish kijiye.',
  },
  began: {
    hand: (p) =>
      `${fineMoment(p.at)}: kisi ne ${p.who} ke phone par button dabaya. Yahi hai ${p.what}.`,
    workload: (p) => `${fineMoment(p.at)}: ${p.who} ne request bheji. Yahi hai ${p.what}.`,
    again: (p) => `Yeh koshish ${p.n} hai, pichhli ko mana kiya gaya tha.`,
    boot: (p) => `${p.place} chalu hua.`,
    unknown: 'Ek timer poora hua.',
    timers: {
      election: (p) => `Election timeout: ${p.place} ko bahut der se leader ki khabar nahi mili.`,
      heartbeat: (p) => `Ek timer poora hua: ${p.place} ko heartbeat bhejna tha.`,
      gather: (p) => `Timeout: ${p.place} leader ko kaafi der dhoondh chuka tha.`,
      call: (p) => `Timeout: ${p.place} doosri service ke jawab ka kaafi intezaar kar chuka tha.`,
      request: (p) => `Timeout: ${p.place} par ek request leader ka kaafi intezaar kar chuki thi.`,
      batch: (p) => `Ek timer poora hua: ${p.place} ki ghadi mein agle batch ka time ho gaya.`,
      policy: (p) => `Ek timer poora hua: ${p.place} ne apni policy jaanchi.`,
      ship: (p) => `Ek timer poora hua: ${p.place} ko learner ko log entries bhejni thi.`,
      'health-check': (p) => `Ek timer poora hua: ${p.place} ko health check bhejna tha.`,
      mine: (p) => `Ek timer poora hua: ${p.place} ko block ka proof of work mil gaya.`,
      announce: (p) => `Ek timer poora hua: ${p.place} ko apni height batani thi.`,
      propose: (p) => `Timeout: ${p.place} proposal ka kaafi wait kar chuka tha.`,
      prevote: (p) => `Timeout: ${p.place} par prevotes time par ek jaise nahi hue.`,
      precommit: (p) => `Timeout: ${p.place} par precommits time par ek jaise nahi hue.`,
      gossip: (p) => `Ek timer poora hua: ${p.place} ki votes aage bhejne ki baari thi.`,
      tend: (p) =>
        `Ek timer poora hua: ${p.place} apne hisse mein se un replicas ko deta hai jinke paas kam hai.`,
      hints: (p) =>
        `Ek timer poora hua: ${p.place} rakhe hue hints ka hinted handoff try karta hai.`,
      paxos: (p) =>
        `Ek timer poora hua: ${p.place} bade ballot se haara tha, aur uska random intezaar khatam hua.`,
      'anti-entropy': (p) =>
        `Ek timer poora hua: doosre replica ke saath anti-entropy ki baari ${p.place} ki thi.`,
      operation: (p) => `Timeout: coordinator ${p.place} jawabon ka kaafi intezaar kar chuka tha.`,
    },
    earlier: (p) => `Phir ${plural(p.n, 'message')}, ab rakhe nahi hain.`,
  },
  delivery: {
    flying: (p) => `Raaste mein hai, ${fineMoment(p.due)} par pahunchega.`,
    waiting: (p) => `${p.to} pahunch gaya, wahan intezaar kar raha hai.`,
    delivered: (p) => `${fineMoment(p.at)} par pahuncha, ${duration(p.duration)} mein.`,
    cut: (p) => `${fineMoment(p.at)} par kho gaya: ${p.cable} kati hui thi.`,
    loss: (p) => `${fineMoment(p.at)} par raaste mein kho gaya.`,
    resent: (p) =>
      `${fineMoment(p.at)} par raaste mein kho gaya. Jawab na aane par dobara bheja jayega.`,
    down: (p) => `${fineMoment(p.at)} par ${p.to} pahuncha, jab woh band tha.`,
    overload: (p) => `${p.to} ne ${fineMoment(p.at)} par mana kiya: queue bhari thi.`,
    block: (p) => `${fineMoment(p.at)} par ek-tarfa partition mein kho gaya.`,
    switch: (p) =>
      `Der se, ${fineMoment(p.at)} par pahuncha: mode badal chuka tha, isliye kisi ne nahi padha.`,
  },
  shortDelivery: {
    flying: 'raaste mein',
    waiting: 'intezaar mein',
    delivered: 'pahuncha',
    cut: 'kati cable par khoya',
    loss: 'kho gaya',
    resent: 'kho gaya, dobara bheja',
    down: 'receiver band tha',
    overload: 'queue bhari thi',
    block: 'roka gaya',
    switch: 'der se pahuncha',
  },
  payloads: {
    request: (p) => `${p.to} ko request: ${p.what}.`,
    reply: (p) => `${p.from} ka ${p.to} ko jawab: ${p.reply}.`,
    replyUnknown: (p) => `${p.from} ${p.to} ko nahi bata sakta ki hua ya nahi.`,
    forward: (p) => `${p.from} ${p.to} ko leader maanta hai aur aage bhejta hai: ${p.what}.`,
    forwardReply: (p) =>
      `${p.from} ka ${p.to} ko jawab “${p.ok ? 'haan' : 'nahi'}” hai: ${p.what}.`,
    readIndex: (p) =>
      `ReadIndex: ${p.from} ab bhi leader hai. Log entry ${p.index} milte hi ${p.to} khud jawab de sakta hai: ${p.what}.`,
    timeoutNow: (p) =>
      `TimeoutNow: leader ${p.from} ${p.to} se kehta hai ki turant election shuru kare.`,
    notLeader: (p) =>
      `${p.from} ${p.to} ko batata hai ki woh leader nahi. Usne kuch nahi kiya: ${p.what}.`,
    append: (p) =>
      `AppendEntries: leader ${p.from} (term ${p.term}) ${p.to} ko log entry ${p.first === p.last ? p.last : `${p.first} se ${p.last}`} bhejta hai: ${p.operationNames}.`,
    heartbeat: (p) =>
      `Heartbeat: ${p.from} ${p.to} ko batata hai ki woh ab bhi leader hai (term ${p.term}) aur commit index ${p.committed} hai.`,
    snapshot: (p) =>
      `InstallSnapshot: ${p.to} ko jo log entries chahiye, woh ${p.from} ke paas ab nahi hain, isliye woh entry ${p.index} tak ka snapshot bhejta hai.`,
    appended: (p) =>
      `${p.from} ${p.to} ko batata hai ki entry ${p.index} tak dono ke Raft logs mel khaate hain.`,
    notAppended: (p) =>
      `${p.from} ${p.to} ka AppendEntries nahi leta: entry ${p.index} par uska Raft log mel nahi khaata.`,
    vote: (p) => `RequestVote: candidate ${p.from} (term ${p.term}) ${p.to} se vote maangta hai.`,
    voted: (p) =>
      `${p.from} ${p.to} ko vote ${p.granted ? 'deta hai' : 'nahi deta'} (term ${p.term}).`,
    preVote: (p) =>
      `PreVote: ${p.from} ko leader ki khabar nahi hai, isliye ${p.to} se poochta hai ki vote milega ya nahi.`,
    preVoted: (p) => `${p.from} ${p.to} ko PreVote ${p.granted ? 'deta hai' : 'nahi deta'}.`,
    healthCheck: (p) =>
      `${p.from} ${p.to} ko batata hai ki woh chalu hai: yeh policy ka health check hai.`,
    canYouHear: (p) =>
      `${p.from} ko leader ka pata nahi, isliye probe karta hai ki ${p.to} tak pahunch hai ya nahi.`,
    hearYou: (p) => `${p.from} ${p.to} ke probe ka jawab deta hai.`,
    alive: (p) => `Heartbeat: ${p.from} ${p.to} ko batata hai ki woh chalu hai.`,
    passOn: (p) =>
      `${p.from} is key ka replica nahi hai, isliye ${p.to} ko aage bhejta hai: ${p.what}.`,
    readRequest: (p) => `${p.from} ${p.to} se uska version maangta hai: ${p.what}.`,
    readReply: (p) =>
      p.value === null
        ? `${p.from} ${p.to} ko batata hai ki uske paas kuch nahi.`
        : `${p.from} ${p.to} ko batata hai ki uske paas ${nouns.formatAmount(p.value)} hai: ${p.version}.`,
    copy: (p) =>
      `${p.from} ${p.to} ko write replicate karta hai, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}.`,
    hint: (p) =>
      `${p.owner} jawab nahi deta, isliye ${p.from} uske liye ${p.to} ke paas hint chhodta hai, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}.`,
    copied: (p) => `${p.from} ${p.to} ko ack bhejta hai ki write rakh liya: ${p.what}.`,
    repair: (p) =>
      `Read repair: ${p.from} ne dekha ki ${p.to} stale hai, isliye usko nayi value bhejta hai, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}.`,
    repaired: (p) => `${p.from} ${p.to} ko read repair ka ack bhejta hai.`,
    handoff: (p) =>
      `Hinted handoff: ${p.from} ${p.to} ko uske liye rakhe hints saunpta hai: ${p.operationNames}.`,
    handedOff: (p) =>
      `${p.from} ko hints mil gaye, ab ${p.to} unko hata sakta hai: ${p.operationNames}.`,
    compare: (p) => `Anti-entropy: ${p.from} ${p.to} se Merkle tree milata hai.`,
    exchange: (p) =>
      `Anti-entropy: ${p.from} aur ${p.to} ka data alag hai, isliye ${p.from} apne versions bhejta hai: ${p.operationNames}.`,
    entries: { 'no-op': 'apne term ki no-op entry', configuration: 'members ki list' },
    nothing: 'kuch nahi',
  },
});

export const about = (name: ValueKind): SpaceTimeMessages => written(valueNouns[name]);
export const hiLatn = about('rupees');
