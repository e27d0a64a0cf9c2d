import { plural } from '../../format.ts';
import { modeLabelsIn } from '../../protocols/index.ts';
import { cablesCutClause, cutOffSentence, seconds, quorumSizeText } from '../../grammar/hi-latn.ts';
import type { ModeMessages } from './en.ts';

export const hiLatn: ModeMessages = {
  free: {
    joined: 'Sab replicas aapas mein jude hain.',
    act: 'Ek cable kaatiye, ya kisi phone se pay kijiye.',
    noFault: 'Saare cables aur machines chalu hain.',
    cutOne: 'Partition ke liye cables ke aar-paar line kheenchiye.',
    lag: 'Partition nahi, par write har replica tak der se pahunchta hai. Tab tak purani value mil sakti hai.',
    localSerial:
      'Partition nahi, phir bhi anomalies: LOCAL_SERIAL par har region apna alag Paxos chalata hai.',
    race: 'Partition nahi hai, par do writes ek hi value padh sakte hain, phir ek write doosre ko mita deta hai.',
    outOfAction: (p) =>
      `${p.placeNames} band. ${p.countsVotersOnly ? 'Vote wale chalu' : 'Chalu'} replicas: ${p.totalReplicas} mein se ${p.workingCount}${p.lacksQuorum ? ', tay karne ke liye kam' : ''}.`,
    rough: 'Koi cable kati nahi, par kuch dheemi hain ya messages kho deti hain.',
    rerouted: (p) =>
      `${cablesCutClause(p.cutCableCount)}, messages lambe raaste se ja rahe hain. Sab ab bhi jude hain.`,
    cutOff: (p) => `Network partition: ${cutOffSentence(p.cutName)}`,
    primaryAlone: (p) => `Primary ${p.name} akele hi write confirm karta hai.`,
    othersStale: 'Baaki jagah read stale ho sakta hai.',
    othersRefuse: 'Baaki taraf mana karna padta hai.',
    sharded: 'Har taraf apne hisse ke data se jawab milta hai.',
    cpNobody: (p) =>
      `Network partition. Majority (${p.total} mein se ${p.need}) kisi taraf nahi, isliye sab mana karte hain.`,
    cpBrief: (p) =>
      `Network partition: ${p.minoritySide} ke paas majority nahi, isliye mana karna padta hai.`,
    apBrief: 'Network partition: har taraf apna-apna jawab milta hai.',
    apParts: (p) => `Network partition: ${p.sideCount} hisse. Har hissa akele jawab deta hai.`,
    splitBrain: (p) =>
      `Split brain: ${p.primaryNames} ek saath primary hain. Writes sirf ek ke bachenge.`,
    localReads: 'Write ko majority chahiye; local read stale ho sakta hai.',
    userCode: 'Jawab kaun dega, yeh aapka code tay karta hai.',
    mistaken: 'Protocol kamzor kiya gaya hai, toh kisi taraf ka jawab pakka nahi.',
    tunable: 'Jawab wahin milega jahan quorum hai.',
    tunableRace: 'Jawab quorum deta hai, par quorum koi lock nahi.',
    tunableChecks:
      'Write quorum kisi taraf nahi, isliye payment nahi hota. Balance phir bhi dikhta hai.',
    someReadNoneWrite:
      'Write quorum kisi taraf nahi hai. Reads wahin chalte hain jahan read quorum hai.',
    tooStale: 'Network partition. Data zyada stale ho sakta ho, toh replica mana karta hai.',
    everySideWaits: 'Network partition. Quorum kisi taraf nahi, isliye sab wait karenge.',
    tunableNobody: 'Network partition. Read quorum kisi taraf nahi, isliye sab mana karte hain.',
    replaying: 'Wahi requests aur cuts dobara chale.',
    replayingMoment: 'Yahan tak dobara chala rahe hain …',
    replayed: (p) =>
      `Dobara chal raha hai: ${seconds(p.targetTime)} mein se ${seconds(p.reachedTime)}`,
    stillBefore: 'Tab tak pichhla run dikh raha hai.',
  },
  rules: modeLabelsIn('hi-Latn'),
  mode: {
    changed: 'CP, badla hua',
    mayBeWrong: 'Galat ho sakta hai',
    restore: 'Standard CP wapas laiye',
    without: (p) => `${p.names} ke bina ${p.mode}`,
    ask: 'Mode: network partition ho, toh database kya kare?',
    levels: (p) => `write: ${quorumSizeText(p.writes)}, read: ${quorumSizeText(p.reads)}`,
    settings: 'Agar aisa\u00a0ho?',
    replicas: (p) => `${p.layout} ${p.layout === '1' ? 'replica' : 'replicas'}`,
    otherLayouts: 'Replicas badaliye',
  },
  tunable: {
    quorum: { write: 'Write quorum (W)', read: 'Read quorum (R)' },
    purpose: { write: () => 'write ke liye', read: () => 'read ke liye' },
    lower: (p) => `${p.letter} ghataiye`,
    raise: (p) => `${p.letter} badhaiye`,
    overlap: (p) =>
      `${p.write} + ${p.read} ka jod ${plural(p.total, 'replica')} se zyada hai: overlap pakka.`,
    mayMiss: (p) =>
      `${p.write} + ${p.read} ka jod ${p.total} replicas se zyada nahi: read se write chhoot sakta hai.`,
    paxos: 'Paxos: linearizable',
    paxosWrites: 'Paxos: lost update nahi hoga',
    paxosStaleReads: 'Writes Paxos se; stale read mumkin',
    localPaxos: 'Paxos sirf region ke andar',
    overlapAnyway: 'In quorums ka overlap pakka hai',
    mayMissAnyway: 'In quorums ka overlap pakka nahi',
    weakened: 'In settings ke saath Raft CP nahi hai: jawab galat ho sakta hai.',
    fixedMode: 'Is service ka mode tay hai. “Topology banaiye” mein badal sakte hain.',
    overrides: 'Service ke apne numbers chalenge, is mode ke nahi.',
  },
};
