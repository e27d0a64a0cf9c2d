import { duration, simTimeToMillis, plural } from '../../../../../ui/text/format.ts';
import type { SpaceTimeMessages } from './en.ts';
import { valueNounsFor } from '../../../../../ui/text/datatypes/hi-latn.ts';
import type { ValueSubject } from '../../../../../ui/text/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../../ui/text/datatypes/hi.ts';

const spaceTimeMessages = (nouns: ValueNounsHi): SpaceTimeMessages => ({
  means: 'Kisi message ya request ko dabaiye, ya arrow keys chalaiye, aur uski wajah dekhiye.',
  subject: 'Diagram kis baare mein hai',
  subjects: { latest: 'Jo abhi hua', chosen: 'Chuni hui request', election: 'Pichhla election' },
  options: { times: 'Scale par', logs: 'Logs', all: 'Saare messages', table: 'Table' },
  farther: 'Zoom out',
  nearer: 'Zoom in',
  wide: 'Bada',
  between: (p) => `${p.sender} se ${p.receiver}`,
  headers: { when: 'Kab', what: 'Kya' },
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
      `${simTimeToMillis(p.startedAt)}: kisi ne ${p.clientName} ke phone par button dabaya. Yahi hai ${p.operationName}.`,
    workload: (p) =>
      `${simTimeToMillis(p.startedAt)}: ${p.clientName} ne request bheji. Yahi hai ${p.operationName}.`,
    again: (p) => `Yeh koshish ${p.attemptNumber} hai, pichhli ko mana kiya gaya tha.`,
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
    earlier: (p) => `Phir ${plural(p.messageCount, 'message')}, ab rakhe nahi hain.`,
  },
  delivery: {
    flying: (p) => `Raaste mein hai, ${simTimeToMillis(p.dueAt)} par pahunchega.`,
    waiting: (p) => `${p.receiver} pahunch gaya, wahan intezaar kar raha hai.`,
    delivered: (p) =>
      `${simTimeToMillis(p.deliveredAt)} par pahuncha, ${duration(p.latency)} mein.`,
    cut: (p) => `${simTimeToMillis(p.lostAt)} par kho gaya: ${p.cable} kati hui thi.`,
    loss: (p) => `${simTimeToMillis(p.lostAt)} par raaste mein kho gaya.`,
    resent: (p) =>
      `${simTimeToMillis(p.lostAt)} par raaste mein kho gaya. Jawab na aane par dobara bheja jayega.`,
    down: (p) => `${simTimeToMillis(p.lostAt)} par ${p.receiver} pahuncha, jab woh band tha.`,
    overload: (p) =>
      `${p.receiver} ne ${simTimeToMillis(p.lostAt)} par mana kiya: queue bhari thi.`,
    block: (p) => `${simTimeToMillis(p.lostAt)} par ek-tarfa partition mein kho gaya.`,
    switch: (p) =>
      `Der se, ${simTimeToMillis(p.lostAt)} par pahuncha: mode badal chuka tha, isliye kisi ne nahi padha.`,
  },
  payloads: {
    request: (p) => `${p.receiver} ko request: ${p.operationName}.`,
    reply: (p) => `${p.sender} ka ${p.receiver} ko jawab: ${p.reply}.`,
    tooLate: 'Client is jawab ka intezaar chhod chuka hai.',
    statusCheck: (p) =>
      `${p.sender} ka phone ${p.receiver} se status poochta hai: ${p.operationName}.`,
    callOff: (p) =>
      `Request ${p.receiver} tak nahi pahunchi, isliye ${p.sender} ka phone usko cancel karne ko kehta hai: ${p.operationName}.`,
    replyUnknown: (p) => `${p.sender} ${p.receiver} ko nahi bata sakta ki hua ya nahi.`,
    forward: (p) =>
      `${p.sender} ${p.receiver} ko leader maanta hai aur aage bhejta hai: ${p.operationName}.`,
    forwardReply: (p) =>
      `${p.sender} ka ${p.receiver} ko jawab “${p.ok ? 'haan' : 'nahi'}” hai: ${p.operationName}.`,
    readIndex: (p) =>
      `ReadIndex: ${p.sender} ab bhi leader hai. Log entry ${p.logIndex} milte hi ${p.receiver} khud jawab de sakta hai: ${p.operationName}.`,
    timeoutNow: (p) =>
      `TimeoutNow: leader ${p.sender} ${p.receiver} se kehta hai ki turant election shuru kare.`,
    notLeader: (p) =>
      `${p.sender} ${p.receiver} ko batata hai ki woh leader nahi. Usne kuch nahi kiya: ${p.operationName}.`,
    append: (p) =>
      `AppendEntries: leader ${p.sender} (term ${p.term}) ${p.receiver} ko log entry ${p.firstIndex === p.lastIndex ? p.lastIndex : `${p.firstIndex} se ${p.lastIndex}`} bhejta hai: ${p.operationNames}.`,
    heartbeat: (p) =>
      `Heartbeat: ${p.sender} ${p.receiver} ko batata hai ki woh ab bhi leader hai (term ${p.term}) aur commit index ${p.commitIndex} hai.`,
    snapshot: (p) =>
      `InstallSnapshot: ${p.receiver} ko jo log entries chahiye, woh ${p.sender} ke paas ab nahi hain, isliye woh entry ${p.logIndex} tak ka snapshot bhejta hai.`,
    appended: (p) =>
      `${p.sender} ${p.receiver} ko batata hai ki entry ${p.logIndex} tak dono ke Raft logs mel khaate hain.`,
    notAppended: (p) =>
      `${p.sender} ${p.receiver} ka AppendEntries nahi leta: entry ${p.logIndex} par uska Raft log mel nahi khaata.`,
    vote: (p) =>
      `RequestVote: candidate ${p.sender} (term ${p.term}) ${p.receiver} se vote maangta hai.`,
    voted: (p) =>
      `${p.sender} ${p.receiver} ko vote ${p.granted ? 'deta hai' : 'nahi deta'} (term ${p.term}).`,
    preVote: (p) =>
      `PreVote: ${p.sender} ko leader ki khabar nahi hai, isliye ${p.receiver} se poochta hai ki vote milega ya nahi.`,
    preVoted: (p) =>
      `${p.sender} ${p.receiver} ko PreVote ${p.granted ? 'deta hai' : 'nahi deta'}.`,
    healthCheck: (p) =>
      `${p.sender} ${p.receiver} ko batata hai ki woh chalu hai: yeh policy ka health check hai.`,
    canYouHear: (p) =>
      `${p.sender} ko leader ka pata nahi, isliye probe karta hai ki ${p.receiver} tak pahunch hai ya nahi.`,
    hearYou: (p) => `${p.sender} ${p.receiver} ke probe ka jawab deta hai.`,
    alive: (p) => `Heartbeat: ${p.sender} ${p.receiver} ko batata hai ki woh chalu hai.`,
    passOn: (p) =>
      `${p.sender} is key ka replica nahi hai, isliye ${p.receiver} ko aage bhejta hai: ${p.operationName}.`,
    readRequest: (p) =>
      `${p.sender} ${p.receiver} se uska version maangta hai: ${p.operationName}.`,
    readReply: (p) =>
      p.value === null
        ? `${p.sender} ${p.receiver} ko batata hai ki uske paas kuch nahi.`
        : `${p.sender} ${p.receiver} ko batata hai ki uske paas ${nouns.formatAmount(p.value)} hai: ${p.version}.`,
    copy: (p) =>
      `${p.sender} ${p.receiver} ko write replicate karta hai, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}.`,
    hint: (p) =>
      `${p.intendedReplica} jawab nahi deta, isliye ${p.sender} uske liye ${p.receiver} ke paas hint chhodta hai, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}.`,
    copied: (p) =>
      `${p.sender} ${p.receiver} ko ack bhejta hai ki write rakh liya: ${p.operationName}.`,
    repair: (p) =>
      `Read repair: ${p.sender} ne dekha ki ${p.receiver} stale hai, isliye usko nayi value bhejta hai, ${nouns.formatAmount(p.value ?? 0)}: ${p.version}.`,
    repaired: (p) => `${p.sender} ${p.receiver} ko read repair ka ack bhejta hai.`,
    handoff: (p) =>
      `Hinted handoff: ${p.sender} ${p.receiver} ko uske liye rakhe hints saunpta hai: ${p.operationNames}.`,
    handedOff: (p) =>
      `${p.sender} ko hints mil gaye, ab ${p.receiver} unko hata sakta hai: ${p.operationNames}.`,
    compare: (p) => `Anti-entropy: ${p.sender} ${p.receiver} se Merkle tree milata hai.`,
    exchange: (p) =>
      `Anti-entropy: ${p.sender} aur ${p.receiver} ka data alag hai, isliye ${p.sender} apne versions bhejta hai: ${p.operationNames}.`,
    entries: { 'no-op': 'apne term ki no-op entry', configuration: 'members ki list' },
    nothing: 'kuch nahi',
  },
});

/** Returns the messages, worded for the kind of value that the run stores, such as rupees. */
export const forValueKind = (subject: ValueSubject): SpaceTimeMessages =>
  spaceTimeMessages(valueNounsFor(subject));
export const hiLatn = forValueKind('rupees');
