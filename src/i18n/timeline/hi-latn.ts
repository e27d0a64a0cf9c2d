import { count, duration, exactMoment, list, moment, plural } from '../format.ts';
import type { TimeMessages } from './en.ts';
import { valueNouns, money } from '../datatypes/hi-latn.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsHi } from '../datatypes/hi.ts';

const written = (nouns: ValueNounsHi): TimeMessages => ({
  title: 'Timeline',
  slider: 'Screen par kaun sa pal',
  value: (p) => `${moment(p.total)} mein se ${exactMoment(p.at)}`,
  returnTo: (p) => `${exactMoment(p.at)} par lautiye`,
  toNow: 'Live par lautiye',
  ofFirst: (p) => `Pehla system: ${p.mode}`,
  fold: 'Khaali time sametiye',
  past: 'Screen par purana moment hai: yahan kuch bhi karne se nayi branch shuru hogi.',
  edge: 'Yeh run yahin tak dikha hai.',
  steps: {
    contradiction: 'Violations',
    fault: 'Faults aur repair',
    decision: 'Jawab aur elections',
    event: 'Saare events',
  },
  before: {
    contradiction: 'Pichhla violation',
    fault: 'Pichhla fault ya repair',
    decision: 'Pichhla jawab ya election',
    event: 'Pichhla event',
  },
  after: {
    contradiction: 'Agla violation',
    fault: 'Agla fault ya repair',
    decision: 'Agla jawab ya election',
    event: 'Agla event',
  },
  none: {
    before: 'Isse pehle aisa kuch nahi hua.',
    after: 'Agar aap kuch nahi karenge, toh agle ek minute mein aisa kuch nahi hoga.',
  },
  bands: {
    cut: 'cable kati',
    down: 'replica band',
    paused: 'replica pause',
    blocked: 'ek taraf band',
    held: 'messages roke hue',
    storm: 'toofan',
    slow: 'latency ya loss',
    skew: 'clock skew',
  },

  branches: 'Branches',
  onlyOne:
    'Branch yaani is run ka ek raasta. Abhi ek hi hai: peeche jaiye, kuch aur kijiye, phir dono yahan dikhengi.',
  forked: (p) =>
    `${exactMoment(p.at)} se nayi branch shuru hui. ${p.missing.length > 0 ? `Ismein nahi hai: ${list(p.missing, 'aur')}. ` : ''}Pichhli bachi hui hai.`,
  onScreen: 'Screen par',
  leftAt: (p) => `${exactMoment(p.at)} par alag`,
  otherFromStart: 'shuru se alag',
  show: 'Kholiye',
  showNamed: (p) => `Kholiye: ${p.name}`,
  compare: 'Compare',
  compareNamed: (p) => `Isse compare kijiye: ${p.name}`,
  rename: 'Naam',
  renameNamed: (p) => `Isko naam dijiye: ${p.name}`,
  nameOf: 'Is branch ka naam',
  keep: 'Save kijiye',
  older: (p) => `Purani branches, jo yahan nahi dikhti: ${count(p.n)}`,
  called: {
    mode: (p) => `${p.mode} mode`,
    numbers: 'Doosri settings',
    customers: (p) => (p.n === 0 ? 'Bina traffic' : plural(p.n, 'client')),
    seed: (p) => `Seed ${p.seed}`,
    system: 'Doosra system',
    with: (p) => `Yeh hua: ${list(p.interventions, 'aur')}`,
    without: (p) => `Yeh nahi hua: ${list(p.interventions, 'aur')}`,
    moved: (p) =>
      `${duration(Math.abs(p.offset))} ${p.offset < 0 ? 'pehle' : 'baad mein'}: ${p.intervention}`,
    more: (p) => `${count(p.n)} aur`,
    same: 'Wahi interventions',
  },

  comparison: {
    both: 'Dono saath-saath',
    title: (p) => `Branch ${p.number} mein kya alag hai`,
    at: (p) => `Dono ${exactMoment(p.at)} par.`,
    working: 'Doosri branch is pal tak chal rahi hai …',
    same: 'Ab tak har jawab wahi hai.',
    sorts: {
      survives: (p) =>
        `Branch ${p.number} mein ${p.n === 1 ? `yeh ${nouns.changeSingular} bach gaya` : `yeh ${count(p.n)} ${nouns.changePlural} bach gaye`}:`,
      succeeds: (p) =>
        `Branch ${p.number} mein ${p.n === 1 ? `yeh ${nouns.changeSingular} ho gaya` : `yeh ${count(p.n)} ${nouns.changePlural} ho gaye`}:`,
      fails: (p) =>
        `Branch ${p.number} mein ${p.n === 1 ? `yeh ${nouns.changeSingular} nahi hua` : `yeh ${count(p.n)} ${nouns.changePlural} nahi hue`}:`,
      vanishes: (p) =>
        `Branch ${p.number} mein ${p.n === 1 ? `yeh ${nouns.changeSingular} confirm hokar kho gaya` : `yeh ${count(p.n)} ${nouns.changePlural} confirm hokar kho gaye`}:`,
      other: (p) =>
        `Branch ${p.number} mein ${p.n === 1 ? 'yeh jawab alag hai' : `yeh ${count(p.n)} jawab alag hain`}:`,
    },
    apart: {
      here: () =>
        `Yahan replicas abhi converge nahi hue: ${nouns.changePlural} ab bhi kho sakte hain.`,
      there: (p) =>
        `Branch ${p.number} mein replicas abhi converge nahi hue: ${nouns.changePlural} ab bhi kho sakte hain.`,
      both: () =>
        `Dono branches mein replicas abhi converge nahi hue: ${nouns.changePlural} ab bhi kho sakte hain.`,
    },
    pay: (p) =>
      `${p.who} ka ${nouns === money ? `${nouns.formatAmount(p.amount)} ka payment` : nouns.changeName('pay', p.amount)}`,
    check: (p) => `${p.who} ka ${nouns.nouns.check}`,
    here: 'yahan',
    there: 'wahan',
    outcome: {
      ok: 'ho gaya',
      declined: 'declined',
      failed: 'failed',
      unknown: 'pending hi raha',
      lost: 'confirm hua, phir kho gaya',
      open: 'jawab abhi nahi',
      absent: 'poocha hi nahi',
    },
    contradictions: (p) =>
      `Poore run ki anomalies: yahan ${count(p.here)}, wahan ${count(p.there)}.`,
    more: (p) => `aur ${count(p.n)}`,
    end: 'Compare band kijiye',
    endShort: 'Band kijiye',
    endNamed: (p) => `Isse compare band kijiye: ${p.name}`,
    copy: (p) => `wahan ${nouns.formatAmount(p.value)}`,
    copyNone: 'wahan kuch nahi',
  },

  interventions: 'Aapke interventions',
  interventionsHint:
    'Is run mein aapne jo-jo kiya. Ek ko khiskane par baaki sab nayi branch mein phir chalta hai. “Yahan” matlab jo pal screen par hai.',
  here: 'Yahan',
  toHere: (p) => `${p.intervention}: yahan, ${exactMoment(p.at)} par`,
  notHere: 'Doosri branch mein hai, ismein nahi',
  again: 'Yahan bhi',
  againNamed: (p) => `${p.intervention}: yahan bhi, ${exactMoment(p.at)} par`,
  earlier: (p) => `${p.intervention}: ${duration(p.offset)} pehle`,
  later: (p) => `${p.intervention}: ${duration(p.offset)} baad mein`,
});

export const about = (name: ValueKind): TimeMessages => written(valueNouns[name]);
export const hiLatn = about('rupees');
