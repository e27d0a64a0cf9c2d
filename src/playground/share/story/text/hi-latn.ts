import { count, plural, rupees } from '../../../../ui/text/format.ts';
import type { StoryMessages } from './en.ts';

export const hiLatn: StoryMessages = {
  shared: 'Kisi ne aapko ek simulation bheja hai.',
  show: 'Dikhaiye kya hua',
  explore: 'Khud chala kar dekhiye',
  banner: (p) => `${p.setting}: ${p.result}.`,
  settings: {
    partition: 'Shared wallet aur network partition',
    crash: 'Shared wallet aur crash',
    fault: 'Shared wallet aur fault',
    partitions: 'Shared wallet aur kai network partitions',
    crashes: 'Shared wallet aur kai crashes',
    both: 'Shared wallet, ek network partition aur ek crash',
    faults: 'Shared wallet aur kai faults',
    none: 'Shared wallet, bina kisi fault ke',
  },
  blame: {
    some: (p) => `${p.result}, kuch doosri wajah se`,
    none: (p) => `${p.result}, par wajah doosri thi`,
  },
  results: {
    lost: (p) => `${plural(p.count, 'payment')} gayab`,
    failed: (p) =>
      `${plural(p.count, 'request')} fail${p.downCount > 0 ? `, inmein ${count(p.downCount)} band replica par` : ''}`,
    wrong: (p) => `${count(p.count)} jawab galat`,
    someFailed: 'kuch requests fail hui',
    someWrong: 'kuch jawab galat mile',
    fine: 'kuch nahi bigda',
  },
  title: 'Kya hua tha',
  replayTitle: (p) => `${p.mode} mein replay`,
  backToRun: 'Pehle wale run par lautiye',
  by: (p) => `${p.time} tak:`,
  outcomeAt: (p) => `Nateeja, ${p.time} par`,
  leave: 'Steps band kijiye',
  skip: 'Aage badhiye',
  measuring: 'Run dobara chal raha hai …',
  notMeasured: 'Run dobara nahi chal paya. Phir se try kijiye.',
  leads: {
    start: 'Is simulation ki shuruaat',
    otherModes: 'Wahi requests aur faults, doosre mode mein',
  },
  customers: (p) =>
    `${plural(p.customerCount, 'customer')} ek hi wallet se payment karte rehte hain.`,
  relatives: (p) =>
    `${count(p.relativeCount)} rishtedaar ek hi wallet ka balance dekhte rehte hain.`,
  people: {
    answered: 'Jawab mila',
    right: 'Sahi jawab',
    at: (p) => `${p.time} par rishtedaar`,
    counted: (p) => `${p.time} par ${p.clause}.`,
  },
  phones: (p) => `${p.names} ka ek hi wallet hai.`,
  alsoPhones: (p) => `${p.names} ka wallet bhi yahi hai.`,
  idlePhones: (p) => `Is run mein ${p.names} ki koi request nahi hai.`,
  replicas: (p) =>
    `Map par wallet ke ${plural(p.replicaCount, 'replica')} hain; har replica balance ki ek copy hai.`,
  modes: {
    voted: (p) =>
      `${p.mode} mode mein consistency pehle aati hai: ek replica leader hota hai, aur har jawab par uski aur majority ki haan chahiye.`,
    alone: (p) =>
      `${p.mode} mode mein availability pehle aati hai: har replica khud jawab deta hai, chahe kata ho ya uska data purana ho.`,
    quorums: (p) =>
      `${p.mode} mode mein yeh chuna jaata hai ki kitne replicas ka jawab zaroori hai (quorum): read ke liye ${p.read} (R), write ke liye ${p.write} (W).`,
    levels: (p) => `Mode ${p.mode} hai (${p.levels}).`,
    changed: (p) => `Mode hai ${p.mode}, isliye jawab galat ho sakta hai.`,
  },
  skipped: (p) => `Yahan ${plural(p.skippedCount, 'event chhoda hai', 'events chhode hain')}.`,
  earlier: (p) => `Isse pehle, ${p.time} par: ${p.event}`,
  events: {
    cut: (p) => `${plural(p.cableCount, 'cable kat gayi', 'cables kat gayi')}.`,
    heal: (p) => `${plural(p.cableCount, 'cable jud gayi', 'cables jud gayi')}.`,
    crash: (p) => `${p.names} crash ${p.isPlural ? 'hue' : 'hua'}.`,
    pause: (p) => `${p.names} pause ${p.isPlural ? 'hue' : 'hua'}.`,
    restart: (p) => `${p.names} restart ${p.isPlural ? 'hue' : 'hua'}.`,
    resume: (p) => `${p.names} phir chalne ${p.isPlural ? 'lage' : 'laga'}.`,
    switch: (p) => `Mode badal kar ${p.mode} hua.`,
    leaderCrash: (p) => `Leader ${p.name} crash hua.`,
    election: 'Baaki replicas election karte hain.',
    repairAll: 'Saare faults repair hue.',
    other: (p) => `${p.phrase}.`,
  },
  lost: (p) =>
    `${plural(p.lostCount, 'confirmed payment gayab hua', 'confirmed payments gayab hue')}.`,
  wrong: (p) => `${plural(p.wrongCount, 'jawab galat mila', 'jawab galat mile')}.`,
  shouldBe: (p) =>
    `${p.time} tak ke saare confirmed payments ginein, toh balance ${rupees(p.balance)} hota.`,
  inElection: (p) =>
    `Leader badalte time ${plural(p.otherCount, 'aur request fail hui', 'aur requests fail hui')}.`,
  notInAvailability:
    'Availability mein yeh requests nahi gini jaati: woh sirf chalu replicas ki hoti hai.',
  early: (p) =>
    `${p.names} mein shuru ke ${p.time} mein ${plural(p.failedCount, 'request')} fail hui; tab tak replicas ko pata nahi tha ki kis tak pahunch bachi hai.`,
  otherViolations:
    'Baaki violations aise jawab hain jo ek akela wallet kabhi nahi deta, jaise ek hi balance se do payments katna.',
  cities: (p) => `Yeh ${p.cityCount} shehron mein hain.`,
  heartbeats:
    'Leader baaki replicas (followers) ko batata rehta hai ki woh chalu hai; yahi heartbeat hai.',
  unrepaired: 'Run khatam hone tak fault bana hua hai.',
  theorem:
    'Yahi CAP theorem hai: network partition mein koi bhi mode aisa nahi, jo sabko jawab bhi de aur hamesha sahi bhi rahe.',
  staleAmong: (p) => `Inmein se ${count(p.staleCount)} mein purana balance dikha.`,
  wrongInAll: (p) => `Kul ${count(p.wrongCount)} jawab galat mile.`,
  oneOf: (p) => `Yeh ${count(p.walletCount)} mein se ek wallet hai.`,
  off: (p) => `Yeh ${p.names} ke bina chal raha hai.`,
  noneWrong: 'Koi jawab galat nahi tha.',
  failed: (p) =>
    `${count(p.total)} mein se ${plural(p.failed, 'request fail hui', 'requests fail hui')}.`,
  allAnswered: (p) =>
    p.total === 1
      ? 'Ek hi request thi, uska jawab mila.'
      : `Sabhi ${count(p.total)} requests ka jawab mila.`,
  noRequests: 'Abhi koi request poori nahi hui.',
  hit: (p) => `Sabse zyada nuksaan ${p.names} ke customers ka hua.`,
  hitMany: (p) => `${p.placeCount} jagahon par zyadatar requests fail hui.`,
  hitEverywhere: 'Har jagah zyadatar requests fail hui.',
  elsewhere: 'Baaki jagah',
  tooEarly: 'Modes compare karne ke liye abhi bahut kam requests poori hui hain.',
  withLater: (p) => `${p.label}, baad mein mili anomalies samet`,
  table: {
    own: 'yeh run',
    failed: 'Fail hui requests',
    wrong: 'Anomalies (galat jawab)',
    down: 'inmein band replica par gayi',
    stale: 'inmein stale reads (purana balance)',
    lost: 'inmein gayab payments',
    other: 'inmein baaki violations',
  },
  replay: (p) => `${p.mode} mein chala kar dekhiye`,
  compare: (p) => `${p.mode} se compare kijiye`,
  share: {
    hint: 'Yeh run captions ke saath step by step dekha ja sakta hai.',
    see: 'Steps dekhiye',
    reword: 'Apne shabdon mein demo banaiye',
    tooLong: (p) =>
      `Demo mein ${p.maxSteps} steps aate hain, aur yeh run usse lamba hai. Run mein thoda peeche jaakar phir try kijiye.`,
  },
};
