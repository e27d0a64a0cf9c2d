import { count, duration, plural } from '../../../../ui/text/format.ts';
import { spellOutNumber, withQuorumLocation } from '../../../../ui/text/grammar/hi-latn.ts';
import type { TunableMessages } from './en.ts';

const replicasInWords = (n: number): string =>
  `${spellOutNumber(n).toLowerCase()} ${n === 1 ? 'replica' : 'replicas'}`;
const quorums = (p: { writeQuorum: string; readQuorum: string }): string =>
  `Write ${p.writeQuorum} ka wait karta hai, read ${p.readQuorum} se poochta hai`;

export const hiLatn: TunableMessages = {
  whatIf: {
    tabs: { 'r-and-w': 'R aur W', replicas: 'Replicas', safeguards: 'Safeguards', more: 'Aur' },
    replaying: 'Aapka run dobara chal raha hai',
    replayed: 'Replay poore hue. Ab unke nateeje padh sakte hain.',
    failed: 'Replay ruk gaya. Yeh tab dobara kholiye.',
  },
  tabs: {
    sliders: 'Yeh system',
    tunable: 'Quorums',
    elections: 'Timeouts',
    crowd: 'Service time',
    switch: 'Beech mein mode badaliye',
    mistakes: 'Injected bugs',
    model: 'Model ki limits',
  },
  notOn: (p) =>
    `Abhi mode ${p.mode} hai. Agar yahan koi number badlenge, toh wahi requests aur cuts Tunable mode mein phir chalenge.`,
  locked:
    'Is system ka mode tay hai: yeh hamesha majority quorum se chalta hai, isliye R aur W nahi badal sakte.',
  elections: {
    lead: 'Election timeout chhota ho toh naya leader jaldi milta hai, par dheeme leader ko bhi band samjha ja sakta hai. Heartbeat ko isse kaafi kam rakhiye.',
    timeout: 'Election timeout',
    timeoutMeans: 'follower kitni der leader ka wait kare',
    range: (p) => `${duration(p.minTimeout)} se ${duration(p.maxTimeout)}`,
    heartbeat: 'Heartbeat',
    heartbeatMeans: 'leader kitni der mein apni khabar de',
    replays:
      'Badalne par run shuru se dobara chalta hai. Aapke faults ke time leader wahi rehta hai.',
    leaderless: 'Kitni der leader nahi tha',
    stillLeaderless: (p) => `ab tak ${duration(p.duration)}`,
    notRaft: 'Is mode mein leader nahi hota. Yeh settings CP mein lagti hain.',
  },
  presetsTitle: 'Paanch replicas ke liye presets',
  presets: {
    profiles: {
      name: 'Profiles',
      guarantee:
        'Agar ghadiyan milti hon, toh read ko sabse naya acknowledged write milta hai. Payments ke liye aksar iski salaah di jaati hai, par yeh safe nahi: do payments ek hi balance se shuru ho sakte hain.',
    },
    feeds: {
      name: 'Feeds',
      guarantee:
        'Acknowledged write do replicas par hota hai. Quorums overlap nahi karte, isliye stale read ho sakta hai.',
    },
    logs: {
      name: 'Logs',
      guarantee:
        'Koi bhi replica akele jawab deta hai, partition mein bhi. Stale read ho sakta hai, aur writes kho sakte hain.',
    },
    payments: {
      name: 'Payments',
      guarantee:
        'Conditional writes: koi payment khota nahi, aur do payments ek hi balance se shuru nahi hote. Read ko har confirm hua payment dikhta hai, par timeout wala payment baad mein aa sakta hai. Minority mana karti hai, aur busy wallet ke payments timeout ho sakte hain.',
    },
  },
  replicationFactor: { anywhere: 'Replicas (N)', 'every-region': 'Har region mein replicas' },
  replicasOfKey: (p) => `Har key ke apne N replicas hote hain. Neeche “${p.key}” ki baat hai.`,
  policy:
    'Yeh tabhi sach hai jab policy kuch na kare. Is service mein policy hai, isliye replicas kisi aur level par ho sakte hain ya mana kar sakte hain.',
  numbers:
    'QUORUM jaisa consistency level replicas ki ginti ke saath badalta hai. Tunable mein − ya + dabane par woh number ban jaata hai.',
  replays:
    'Number badalne par wahi requests aur cuts shuru se phir chalte hain, isliye ab tak mile jawab badal sakte hain.',
  waits: (p) => withQuorumLocation(plural(p.need, 'replica'), p.where),
  asks: (p) => withQuorumLocation(count(p.need), p.where),
  shares: (p) => {
    const some = replicasInWords(p.overlapSize);
    const shared = { every: 'har replica', just: some, atLeast: `kam se kam ${some}` }[
      p.overlapQualifier
    ];
    return `${quorums(p)}: ${shared} par overlap pakka hai.`;
  },
  sharesAtHome: (p) =>
    `${quorums(p)}: ek hi region mein kam se kam ${replicasInWords(p.overlapSize)} par overlap pakka hai; alag regions ke beech pakka nahi.`,
  misses: (p) => `${quorums(p)}: quorums ka overlap pakka nahi.`,
  standInsMiss: (p) =>
    `${quorums(p)}: sloppy quorum mein write koi fallback le sakta hai, isliye overlap pakka nahi.`,
  serial: {
    SERIAL:
      'SERIAL linearizable hai: har read aur write Paxos se hokar jaata hai, isliye do payments kabhi ek hi balance se shuru nahi hote.',
    LOCAL_SERIAL:
      'LOCAL_SERIAL har region mein alag Paxos chalata hai. Yeh tabhi linearizable hai jab key ko ek hi region istemaal kare: do regions ke payments ek hi balance se shuru ho sakte hain.',
    writes: {
      SERIAL:
        'Writes Paxos se hokar jaate hain, isliye do payments kabhi ek hi balance se shuru nahi hote. Reads mein Paxos nahi lagta.',
      LOCAL_SERIAL:
        'Writes har region ke alag Paxos se jaate hain, isliye do regions ke payments ek hi balance se shuru ho sakte hain. Reads mein Paxos nahi lagta.',
    },
    rounds:
      'Write mein chaar round trips lagte hain aur SERIAL read mein teen; doosri request se takrane par phir se shuru karna pad sakta hai. Saadharan read mein ek hi lagta hai, aur woh kisi se nahi takrata.',
    fixed:
      'Paxos hamesha strict quorum leta hai, usko read repair nahi chahiye, aur uske timestamps ballots se aate hain.',
  },
  notYet: 'Sirf overlap se linearizability nahi milti:',
  notEven: 'Agar overlap hota, tab bhi linearizability pakki nahi hoti:',
  seeRun: 'woh run dekhiye jismein yeh tootti hai.',
  watch:
    'Partition nahi hai, aur read repair jawab ke baad hota hai. Meera ka payment sab replicas tak pahunchne se pehle hi dono counter balance check karte hain.',
  comeBack: 'Browser ka Back yeh run wapas laata hai.',

  whileCut: 'Network partition ke dauran',
  noticed: 'pata chalne ke baad se',
  ifCut: {
    'island-city': 'Agar South Mumbai kat jaye',
    'western-suburbs': 'Agar western suburbs kat jaye',
    'navi-mumbai': 'Agar Navi Mumbai kat jaye',
  },
  ifCutOther: (p) => `Agar ${p.cutName} kat jaye`,
  cutLine: (p) => `${p.conditionText}: ${p.sideAbilitiesText}.`,
  others: 'baaki sab',
  goesRound: 'messages doosre raaste se jaate hain, isliye partition nahi hota',
  side: (p) =>
    p.fallbackCount === 0
      ? `${p.sideName} (${p.totalReplicas} mein se ${p.replicaCount})`
      : `${p.sideName} (${p.totalReplicas} mein se ${p.replicaCount}, aur ${plural(p.fallbackCount, 'fallback')})`,
  can: (p) => {
    const verb = p.isPlural ? 'sakte hain' : 'sakta hai';
    if (p.allowedOperations === 'neither') return `${p.sideNames} na write kar ${verb}, na read`;
    if (p.allowedOperations === 'read') return `${p.sideNames} sirf read kar ${verb}, write nahi`;
    if (p.allowedOperations === 'write') return `${p.sideNames} sirf write kar ${verb}, read nahi`;
    return `${p.sideNames} ${p.isRepeatedPhrase ? 'dono' : 'write aur read dono'} kar ${verb}`;
  },
  payNeedsBoth: 'Payment pehle read karta hai, phir write: usko dono quorums chahiye.',
  storiesPart: 'Agar ek se zyada sides payment lein, toh replicas diverge ho sakte hain.',
  tooFew: (p) =>
    `Jis taraf ${count(p.writeQuorum)} se kam replicas hon, wahan write nahi hota; jahan ${count(p.readQuorum)} se kam hon, wahan read nahi hota.`,

  stands: 'replica offline ho, toh kaun gina jaye',
  quorumTerm: 'Quorum ka type',
  strict: 'sirf key ke apne replicas',
  strictTerm: 'Strict quorum',
  sloppy: 'fallback machines bhi',
  sloppyTerm: 'Sloppy quorum',
  sloppyIdle:
    'Yahan har machine pehle se replica hai, fallback ke liye koi nahi bachi: sloppy aur strict ka nateeja ek hi hai.',
  repair: 'jab read ko stale replica mile',
  repairTerm: 'Read repair',
  repairs: {
    off: 'Band',
    async: 'Async: pehle jawab, phir repair',
    blocking: 'Blocking: pehle repair, phir jawab',
  },
  every: (p) => `Har ${duration(p.interval)} par`,
  stamp: 'timestamp kiski ghadi se lage',
  stampTerm: 'Last write wins',
  stamps: { coordinator: 'Coordinator ki', client: 'Client ki' },
  stampMeans: {
    coordinator:
      'Coordinator woh replica hai jo write leta hai. Woh us key ke har dekhe hue version se baad ka timestamp lagata hai, isliye clock skew mein bhi write un versions ki jagah le leta hai.',
    client:
      'Clock skew mein peeche chalti ghadi ka write purani value se bhi haar sakta hai. Yahan client ki ghadi wahi maani gayi hai jo uske replica ki hai.',
  },
  patience: 'Naam wale phones ke timeouts aur retries',
  deadline: 'phone jawab ka kitna wait kare',
  deadlineTerm: 'Timeout',
  retries: 'mana hone par, timeout ke andar',
  retriesTerm: 'Retries',
  atMost: (p) => `zyada se zyada ${duration(p.maxDuration)}`,
  times: (p) => (p.retryCount === 0 ? 'kabhi nahi' : `${count(p.retryCount)} baar`),
  differs: 'har phone par alag',
  byHand: (p) => `Aapne set kiya hai. Mode ka default: ${p.defaultValue}.`,
  asShipped: (p) => `Yeh asli system ka default hai. Hamara: ${p.defaultValue}.`,
  byService: (p) => `Is service ne set kiya hai. Mode ka default: ${p.defaultValue}.`,
  reset: 'Mode ke defaults lagaiye',
  upkeep: 'Sloppy quorum, repair aur clocks',
};
