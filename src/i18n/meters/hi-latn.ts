import { count, duration, exactMoment, list, moment, plural } from '../format.ts';
import type { MeterMessages } from './en.ts';
import { valueNouns, money } from '../datatypes/hi-latn.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsHi } from '../datatypes/hi.ts';

const written = (nouns: ValueNounsHi): MeterMessages => ({
  answeredTerm: 'Availability',
  answeredMeans:
    'Available ka matlab hai ki chalu replica ko bheji har request ka jawab mile. “Declined” jawab hai; “Failed” aur “Pending” jawab nahi hain.',
  row: (p) =>
    `${p.place}: ${count(p.total)} mein se ${count(p.answered)} ko jawab mila. Yeh operations dikhaiye.`,
  formal: 'Definition ke hisaab se, shuru se',
  definitions: {
    total: 'Total availability: har chalu replica har request ka jawab de (CAP ka A yahi hai)',
    sticky: 'Sticky availability: jo client ek hi chalu replica se poochta rahe, usko jawab mile',
    majority: 'Majority availability: jo client majority tak pahunch sake, usko jawab mile',
  },
  holds: (p) =>
    `${count(p.total)} mein se ${count(p.answered)} ko jawab mila: ${p.answered === p.total ? 'ab tak haan' : 'har baar nahi'}`,
  sinceCut: 'partition shuru hone se ab tak',
  inViolations: 'Jo jawab kisi violation mein shaamil hain',
  notTried: 'abhi try nahi kiya',
  fresh: (p) =>
    `Pichhle 10 seconds mein ${nouns.valueNoun} ${count(p.total)} baar padha gaya; ${count(p.fresh)} baar sabse nayi value mili.`,
  sinceAgreed: (p) =>
    `${moment(p.since)} par ${p.switched ? 'mode badla' : 'replicas converge hue'}, uske baad: ${p.violationCount === 0 ? 'koi violation nahi' : plural(p.violationCount, 'violation')}.`,
  show: (p) => (p.n === 1 ? 'Yeh operation dikhaiye' : `Yeh ${count(p.n)} operations dikhaiye`),

  means: 'Isi run se naapa gaya, shuru se screen wale pal tak.',

  latency: 'jawab mein laga time: p50 ke andar aadhe jawab aaye, p99 ke andar 100 mein se 99',
  latencyTerm: 'Latency',
  kind: 'Operation',
  check: 'Read',
  payment: 'Write',
  many: 'Jawab mile',
  through: 'Safal',
  declinedToo: (p) =>
    `${plural(p.n, nouns.changeSingular, nouns.changePlural)} declined: yeh bhi jawab hai, par yahan nahi gina gaya.`,
  half: 'p50',
  most: 'p99',
  slowest: 'Max',
  noneYet: 'abhi koi nahi',
  slower: (p) => `${p.kind}, ${duration(p.from)} ya zyada`,

  stale: 'jin reads mein purani value mili',
  staleTerm: 'Stale reads',
  staleNone: 'Ab tak koi nahi.',
  staleWorst: (p) =>
    `Sabse kharab: ${duration(p.behind)} purana, ${plural(p.versions, 'write')} peeche.`,
  old: 'Kitna purana',
  versions: 'Chhoote writes',

  apart: 'abhi kaun se replicas alag hain',
  apartTerm: 'Divergence',
  apartNone: 'Koi nahi: har chalu replica ke paas har key ka sabse naya version hai.',
  apartNow: (p) =>
    `${count(p.total)} mein se ${plural(p.replicaCount, 'replica')} peeche, ${plural(p.records, 'key')} par.`,
  apartRow: (p) => `${p.record}: ${p.places} peeche`,
  list: (p) => list(p.items, 'aur'),

  healed: 'repair ke baad replicas ka phir ek jaisa hona',
  healedTerm: 'Convergence',
  noRepair: 'Ab tak koi repair nahi.',
  stillCut: 'Network partition abhi jaari hai: convergence repair ke baad naapenge.',
  notYet: (p) =>
    `Abhi nahi: repair ${duration(p.after)} pehle hua, par kuch replicas ko abhi saare writes nahi mile.`,
  converged: (p) =>
    p.duration === 0
      ? `${exactMoment(p.at)} par repair hua, tab kisi replica mein kuch kam nahi tha.`
      : `Repair ke ${duration(p.duration)} baad, ${exactMoment(p.at)} par, saare replicas converge ho gaye.`,
  seek: 'Woh pal dekhiye',

  hints: 'offline replicas ke liye hinted handoff tak rakhe writes',
  hintsTerm: 'Hints',
  hintsNone: 'Koi hint baaki nahi hai.',
  hintRow: (p) => `${p.holder} ke paas ${p.owner} ke liye ${plural(p.n, 'hint')}`,
  hintOwn: (p) => `${p.holder} ne jo confirm kiya tha, woh majority tak pahunchne ke liye ruka hai`,
  inspect: (p) => `${p.place} ke andar dekhiye`,

  lostTerm: 'Lost writes',

  messages: 'Ek jawab ke liye messages',
  messagesNone: 'Abhi kisi ko jawab nahi mila.',
  messagesAll: (p) =>
    `Sab milakar ${p.perAnswer}: ${count(p.total)} jawab ke liye ${plural(p.n, 'message')}`,
  messagesServing: (p) => `Clients ki requests ke liye ${p.perAnswer}: ${plural(p.n, 'message')}`,
  messagesRest: 'Baaki heartbeats, votes aur repair hain.',

  sessions: 'har phone ke liye',
  sessionsTerm: 'Session guarantees',
  sessionsMean:
    'Doosron ko kuch bhi dikhe, ek client in baaton par bharosa karna chahta hai. Yeh nibhi ya nahi, phone khud nahi jaan sakta.',
  guarantee: 'Guarantee',
  standing: 'Ab tak',
  guarantees: {
    'read-your-writes': {
      description: `jo aapne ${nouns === money ? 'pay kiya' : 'badla'}, woh aapko dikhe`,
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
    p.held === p.total
      ? `Nibhaya: ${count(p.total)} baar parkha, ${p.total === 1 ? 'sahi nikla' : 'har baar sahi'}`
      : `${count(p.total)} mein se ${count(p.held)} baar nibhaya; baaki ka pata nahi chal sakta`,
  broken: (p) => `${count(p.total)} baar parkha, ${count(p.broken)} baar violation hua`,
  vacuous: 'Abhi parkha hi nahi gaya, isliye isse kuch pata nahi chalta',
  evidence: {
    'read-your-writes': (p) =>
      `${p.who} ko “${nouns.successText}” bataya gaya tha. ${exactMoment(p.at)} par jawab mila ${p.shown}, usse pehle ka.`,
    'monotonic-reads': (p) =>
      `${p.who} ko isse naya dikh chuka tha. ${exactMoment(p.at)} par jawab mila purana ${p.shown}.`,
    'monotonic-writes': (p) =>
      `${p.who} ko ${p.other} ka ${nouns.changeSingular} dikh chuka tha. ${exactMoment(p.at)} par jawab mila ${p.shown}, ${p.other} ke usse pehle wale ${nouns.changeSingular} se bhi purana.`,
    'writes-follow-reads': (p) =>
      `${p.who} ko ${p.other} ka ${nouns.changeSingular} dikh chuka tha. ${exactMoment(p.at)} par jawab mila ${p.shown}, usse purana jo ${p.other} ko ${nouns.changeSingular} se pehle dikha tha.`,
  },
  nothing: 'kuch nahi',
  answersOf: (p) => `${p.who} ${p.n === 1 ? 'ka' : 'ke'} ${count(p.n)} jawab dikhaiye`,

  charts: {
    foot: {
      apart: 'Upar: ek saath sabse zyada. Daayein: run ke seconds.',
      messages: 'Upar: har second ke messages. Daayein: run ke seconds.',
    },
    apart: 'Divergence, run ke dauraan',
    messages: 'Messages, har second',
    table: 'Table ki tarah padhiye',
    chart: 'Chart dikhaiye',
    newest: 'Live par lautiye',
    when: 'Kab',
    faults: 'Faults',
    span: (p) => `${p.from}–${p.to} s`,
    named: (p) => `${p.name} ${p.value}`,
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

export const about = (name: ValueKind): MeterMessages => written(valueNouns[name]);
export const hiLatn = about('rupees');
