import {
  count,
  duration,
  simTimeToHundredths,
  list,
  formatSimTime,
  plural,
} from '../../../../ui/text/format.ts';
import type { MeterMessages } from './en.ts';
import { valueNounsFor, MONEY_NOUNS } from '../../../../ui/text/datatypes/hi-latn.ts';
import type { ValueSubject } from '../../../../ui/text/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../ui/text/datatypes/hi.ts';

const meterMessages = (nouns: ValueNounsHi): MeterMessages => ({
  answeredTerm: 'Availability',
  answeredMeans:
    'Available ka matlab hai ki chalu replica ko bheji har request ka jawab mile. “Itna bacha nahi” bhi jawab hai; “Mana hua” aur “Pending” jawab nahi hain.',
  row: (p) =>
    `${p.place}: ${count(p.requestCount)} mein se ${count(p.answered)} ko jawab mila. Yeh operations dikhaiye.`,
  formal: 'Definition ke hisaab se, shuru se',
  definitions: {
    total: 'Total availability: har chalu replica har request ka jawab de (CAP ka A yahi hai)',
    sticky: 'Sticky availability: jo client ek hi chalu replica se poochta rahe, usko jawab mile',
    majority: 'Majority availability: jo client majority tak pahunch sake, usko jawab mile',
  },
  unreached: (p) =>
    `${count(p.requestCount)} ${p.requestCount === 1 ? 'request' : 'requests'} kisi chalu replica tak nahi pahunchi. Definitions mein inki ginti nahi hoti.`,
  holds: (p) =>
    `${count(p.requestCount)} mein se ${count(p.answered)} ko jawab mila: ${p.answered === p.requestCount ? 'ab tak haan' : 'har baar nahi'}`,
  inViolations: 'Jo jawab kisi violation mein shaamil hain',
  notTried: 'abhi try nahi kiya',
  fresh: (p) =>
    `Pichhle 10 seconds mein ${nouns.valueNoun} ${count(p.readCount)} baar padha gaya; ${count(p.fresh)} baar sabse nayi value mili.`,
  sinceAgreed: (p) =>
    `${formatSimTime(p.since)} par ${p.switched ? 'mode badla' : 'replicas converge hue'}, uske baad: ${p.violationCount === 0 ? 'koi violation nahi' : plural(p.violationCount, 'violation')}.`,
  show: (p) =>
    p.operationCount === 1
      ? 'Yeh operation dikhaiye'
      : `Yeh ${count(p.operationCount)} operations dikhaiye`,

  means: 'Isi run se naapa gaya, shuru se screen wale pal tak.',

  latency: 'jawab mein laga time: p50 ke andar aadhe jawab aaye, p99 ke andar 100 mein se 99',
  latencyTerm: 'Latency',
  kind: 'Operation',
  check: 'Read',
  payment: 'Write',
  many: 'Jawab mile',
  through: 'Safal',
  declinedToo: (p) =>
    `${plural(p.declinedCount, nouns.changeSingular, nouns.changePlural)} par “nahi” mila: yeh bhi jawab hai, par yahan nahi gina gaya.`,
  half: 'p50',
  most: 'p99',
  slowest: 'Max',
  noneYet: 'abhi koi nahi',
  slower: (p) => `${p.operationKind}, ${duration(p.minLatency)} ya zyada`,

  stale: 'jin reads mein purani value mili',
  staleTerm: 'Stale reads',
  staleNone: 'Ab tak koi nahi.',
  staleWorst: (p) =>
    `Sabse kharab: ${duration(p.staleness)} purana, ${plural(p.writesBehind, 'write')} peeche.`,
  old: 'Kitna purana',
  versions: 'Chhoote writes',

  apart: 'abhi kaun se replicas alag hain',
  apartTerm: 'Divergence',
  apartNone: 'Koi nahi: har chalu replica ke paas har key ka sabse naya version hai.',
  apartNow: (p) =>
    `${count(p.totalReplicas)} mein se ${plural(p.laggingCount, 'replica')} peeche, ${plural(p.divergentKeyCount, 'key')} par.`,
  apartRow: (p) => `${p.keyName}: ${p.laggingPlaces} peeche`,
  list: (p) => list(p.items, 'aur'),

  healed: 'repair ke baad replicas ka phir ek jaisa hona',
  healedTerm: 'Convergence',
  noRepair: 'Ab tak koi repair nahi.',
  stillCut: 'Network partition abhi jaari hai: convergence repair ke baad naapenge.',
  notYet: (p) =>
    `Abhi nahi: repair ${duration(p.after)} pehle hua, par kuch replicas ko abhi saare writes nahi mile.`,
  converged: (p) =>
    p.duration === 0
      ? `${simTimeToHundredths(p.at)} par repair hua, tab kisi replica mein kuch kam nahi tha.`
      : `Repair ke ${duration(p.duration)} baad, ${simTimeToHundredths(p.at)} par, saare replicas converge ho gaye.`,
  seek: 'Woh pal dekhiye',

  hints: 'offline replicas ke liye hinted handoff tak rakhe writes',
  hintsTerm: 'Hints',
  hintsNone: 'Koi hint baaki nahi hai.',
  hintRow: (p) => `${p.holder} ke paas ${p.intendedReplica} ke liye ${plural(p.hintCount, 'hint')}`,
  hintOwn: (p) => `${p.holder} ne jo confirm kiya tha, woh majority tak pahunchne ke liye ruka hai`,
  inspect: (p) => `${p.place} ke andar dekhiye`,

  lostTerm: 'Lost writes',

  messages: 'Ek jawab ke liye messages',
  messagesNone: 'Abhi kisi ko jawab nahi mila.',
  messagesAll: (p) =>
    `Sab milakar ${p.messagesPerAnswer}: ${count(p.answerCount)} jawab ke liye ${plural(p.messageCount, 'message')}`,
  messagesServing: (p) =>
    `Clients ki requests ke liye ${p.messagesPerAnswer}: ${plural(p.messageCount, 'message')}`,
  messagesRest: 'Baaki heartbeats, votes aur repair hain.',

  sessions: 'har phone ke liye',
  sessionsTerm: 'Session guarantees',
  sessionsMean:
    'Doosron ko kuch bhi dikhe, ek client in baaton par bharosa karna chahta hai. Yeh nibhi ya nahi, phone khud nahi jaan sakta.',
  guarantee: 'Guarantee',
  standing: 'Ab tak',
  guarantees: {
    'read-your-writes': {
      description: `jo aapne ${nouns === MONEY_NOUNS ? 'pay kiya' : 'badla'}, woh aapko dikhe`,
      term: 'Read-your-writes',
    },
    'monotonic-reads': { description: 'jo dekh liya, woh peeche na jaye', term: 'Monotonic reads' },
    'monotonic-writes': {
      description: `ek client ke ${nouns.changePlural} aap tak usi order mein aayein`,
      term: 'Monotonic writes',
    },
    'writes-follow-reads': {
      description: `${nouns.changeSingular} ke saath woh bhi dikhe jahan se woh shuru hua`,
      term: 'Writes follow reads',
    },
  },
  held: (p) =>
    p.heldCount === p.checkCount
      ? `Nibhaya: ${count(p.checkCount)} baar parkha, ${p.checkCount === 1 ? 'sahi nikla' : 'har baar sahi'}`
      : `${count(p.checkCount)} mein se ${count(p.heldCount)} baar nibhaya; baaki ka pata nahi chal sakta`,
  guaranteeViolated: (p) =>
    `${count(p.checkCount)} baar parkha, ${count(p.violationCount)} baar violation hua`,
  vacuous: 'Abhi parkha hi nahi gaya, isliye isse kuch pata nahi chalta',
  evidence: {
    'read-your-writes': (p) =>
      `${p.clientName} ko “${nouns.successText}” bataya gaya tha. ${simTimeToHundredths(p.answeredAt)} par jawab mila ${p.valueShown}, usse pehle ka.`,
    'monotonic-reads': (p) =>
      `${p.clientName} ko isse naya dikh chuka tha. ${simTimeToHundredths(p.answeredAt)} par jawab mila purana ${p.valueShown}.`,
    'monotonic-writes': (p) =>
      `${p.clientName} ko ${p.writerName} ka ${nouns.changeSingular} dikh chuka tha. ${simTimeToHundredths(p.answeredAt)} par jawab mila ${p.valueShown}, ${p.writerName} ke usse pehle wale ${nouns.changeSingular} se bhi purana.`,
    'writes-follow-reads': (p) =>
      `${p.clientName} ko ${p.writerName} ka ${nouns.changeSingular} dikh chuka tha. ${simTimeToHundredths(p.answeredAt)} par jawab mila ${p.valueShown}, usse purana jo ${p.writerName} ko ${nouns.changeSingular} se pehle dikha tha.`,
  },
  nothing: 'kuch nahi',
  answersOf: (p) =>
    `${p.clientName} ${p.answerCount === 1 ? 'ka' : 'ke'} ${count(p.answerCount)} jawab dikhaiye`,

  charts: {
    foot: {
      latency:
        'Upar: jin requests ko jawab mila unka median, ms mein. Khaali jagah ka matlab hai ki kisi ko jawab nahi mila. Daayein: run ke seconds.',
      apart: 'Upar: ek saath sabse zyada. Daayein: run ke seconds.',
      messages: 'Upar: har second ke messages. Daayein: run ke seconds.',
    },
    latency: 'Latency, run ke dauran',
    apart: 'Divergence, run ke dauran',
    messages: 'Messages, har second',
    table: 'Table ki tarah padhiye',
    chart: 'Chart dikhaiye',
    newest: 'Live par lautiye',
    when: 'Kab',
    faults: 'Faults',
    span: (p) => `${p.startSeconds}–${p.endSeconds} s`,
    named: (p) => `${p.seriesName} ${p.value}`,
    none: 'koi nahi',
    notYet: 'abhi naapa nahi',
    whole: 'kuch nahi',
    half: 'p50 latency',
    most: 'p99 latency',
    replicas: 'replicas peeche',
    records: 'alag keys',
    sent: 'saare bheje',
    serving: 'requests ke liye',
    died: 'raaste mein khoye',
    short: {
      replicas: 'replicas',
      records: 'keys',
      sent: 'saare',
      serving: 'jawab ke',
      died: 'khoye',
    },
    contradiction: 'violation',
    bands: {
      cut: 'partition',
      down: 'replica band',
      paused: 'replica ruka hua',
      blocked: 'ek-tarfa partition',
      held: 'messages roke hue',
      storm: 'toofan',
      slow: 'slow ya packet loss',
      skew: 'clock skew',
    },
  },
});

/** Returns the messages, worded for the kind of value that the run stores, such as rupees. */
export const forValueKind = (subject: ValueSubject): MeterMessages =>
  meterMessages(valueNounsFor(subject));
export const hiLatn = forValueKind('rupees');
