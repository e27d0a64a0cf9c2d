import { count, duration, exactMoment, list, moment, plural } from '../format.ts';
import { valueNouns } from '../datatypes/en.ts';
import type { ValueKind } from '../datatypes/record.ts';
import type { ValueNounsEn } from '../datatypes/en.ts';

export type OutcomeWord = 'ok' | 'declined' | 'failed' | 'unknown' | 'lost' | 'open' | 'absent';

const written = (nouns: ValueNounsEn) => ({
  title: 'Timeline',
  slider: 'Moment on screen',
  value: (p: { at: number; total: number }) => `${exactMoment(p.at)} of ${moment(p.total)}`,
  returnTo: (p: { at: number }) => `Return to ${exactMoment(p.at)}`,
  toNow: 'Return to now',
  /** Says that the timeline belongs to the first of several side-by-side runs. */
  ofFirst: (p: { mode: string }) => `First system: ${p.mode}`,
  fold: 'Collapse idle time',
  past: 'In the past: whatever you do here starts a new branch.',
  edge: 'As far as this run has been shown.',
  steps: {
    contradiction: 'Violations',
    fault: 'Faults and repairs',
    decision: 'Answers and elections',
    event: 'All events',
  },
  before: {
    contradiction: 'Previous violation',
    fault: 'Previous fault or repair',
    decision: 'Previous answer or election',
    event: 'Previous event',
  },
  after: {
    contradiction: 'Next violation',
    fault: 'Next fault or repair',
    decision: 'Next answer or election',
    event: 'Next event',
  },
  none: {
    before: 'Nothing of that kind before.',
    after: 'Nothing of that kind in the next minute, unless you act.',
  },
  bands: {
    cut: 'cable cut',
    down: 'replica down',
    paused: 'replica paused',
    blocked: 'one way blocked',
    held: 'messages held',
    storm: 'storm',
    slow: 'latency or loss',
    skew: 'clock skew',
  },

  branches: 'Branches',
  onlyOne:
    'A branch is one way this run could go. There is one so far: go back, do something else, and see both here.',
  /** Announces a new branch of the run. `missing` lists the later interventions that the branch leaves out. */
  forked: (p: { at: number; missing: readonly string[] }) =>
    `A new branch begins at ${exactMoment(p.at)}${p.missing.length > 0 ? `, without ${list(p.missing, 'and')}` : ''}. The one before is kept.`,
  onScreen: 'On screen',
  leftAt: (p: { at: number }) => `branches off at ${exactMoment(p.at)}`,
  otherFromStart: 'from the start',
  show: 'Open',
  showNamed: (p: { name: string }) => `Open: ${p.name}`,
  compare: 'Compare',
  compareNamed: (p: { name: string }) => `Compare with: ${p.name}`,
  rename: 'Name',
  renameNamed: (p: { name: string }) => `Give a name to: ${p.name}`,
  nameOf: 'Name of this branch',
  keep: 'Save',
  older: (p: { n: number }) => `${plural(p.n, 'older branch', 'older branches')} not drawn`,
  /** Names a branch by how it differs from the current run. */
  called: {
    mode: (p: { mode: string }) => `${p.mode} mode`,
    numbers: 'Other settings',
    customers: (p: { n: number }) => (p.n === 0 ? 'No traffic' : plural(p.n, 'client', 'clients')),
    seed: (p: { seed: number }) => `Seed ${p.seed}`,
    system: 'Another system',
    with: (p: { interventions: readonly string[] }) => `With ${list(p.interventions, 'and')}`,
    without: (p: { interventions: readonly string[] }) => `Without ${list(p.interventions, 'and')}`,
    moved: (p: { intervention: string; offset: number }) =>
      `With ${p.intervention} ${duration(Math.abs(p.offset))} ${p.offset < 0 ? 'earlier' : 'later'}`,
    more: (p: { n: number }) => `${count(p.n)} more`,
    same: 'The same interventions',
  },

  comparison: {
    both: 'Both side by side',
    title: (p: { number: number }) => `How branch ${p.number} differs`,
    at: (p: { at: number }) => `Both at ${exactMoment(p.at)}.`,
    working: 'Replaying the other branch to this moment …',
    same: 'Every answer is the same so far.',
    /** Headings for operations whose outcome differs in the other branch, by category. */
    sorts: {
      survives: (p: { number: number; n: number }) =>
        `In branch ${p.number}, ${p.n === 1 ? `this ${nouns.changeSingular} is not lost` : `these ${count(p.n)} ${nouns.changePlural} are not lost`}:`,
      succeeds: (p: { number: number; n: number }) =>
        `In branch ${p.number}, ${p.n === 1 ? `this ${nouns.changeSingular} goes through` : `these ${count(p.n)} ${nouns.changePlural} go through`}:`,
      fails: (p: { number: number; n: number }) =>
        `In branch ${p.number}, ${p.n === 1 ? `this ${nouns.changeSingular} does not go through` : `these ${count(p.n)} ${nouns.changePlural} do not go through`}:`,
      vanishes: (p: { number: number; n: number }) =>
        `In branch ${p.number}, ${p.n === 1 ? `this ${nouns.changeSingular} is confirmed, then lost` : `these ${count(p.n)} ${nouns.changePlural} are confirmed, then lost`}:`,
      other: (p: { number: number; n: number }) =>
        `In branch ${p.number}, ${p.n === 1 ? 'this answer differs' : `these ${count(p.n)} answers differ`}:`,
    },
    /** Warnings that previously partitioned replicas have not converged yet. */
    apart: {
      here: () =>
        `Here the replicas have not converged yet: ${nouns.changePlural} may still be lost.`,
      there: (p: { number: number }) =>
        `In branch ${p.number} the replicas have not converged yet: ${nouns.changePlural} may still be lost.`,
      both: () =>
        `In both branches the replicas have not converged yet: ${nouns.changePlural} may still be lost.`,
    },
    pay: (p: { who: string; amount: number }) => nouns.changeByAuthor(p),
    check: (p: { who: string }) => `${p.who}’s ${nouns.nouns.check}`,
    here: 'here',
    there: 'there',
    outcome: {
      ok: 'done',
      declined: 'declined',
      failed: 'failed',
      unknown: 'pending for good',
      lost: 'confirmed, then lost',
      open: 'no answer yet',
      absent: 'never asked',
    } satisfies Record<OutcomeWord, string>,
    contradictions: (p: { here: number; there: number }) =>
      `Anomalies in the whole run: ${count(p.here)} here, ${count(p.there)} there.`,
    more: (p: { n: number }) => `and ${count(p.n)} more`,
    end: 'End comparison',
    endShort: 'End',
    endNamed: (p: { name: string }) => `End comparison with: ${p.name}`,
    /** Labels a replica with the value that it has in the other timeline branch, if the two values differ. */
    copy: (p: { value: number }) => `there ${nouns.formatAmount(p.value)}`,
    copyNone: 'there nothing',
  },

  interventions: 'Your interventions',
  interventionsHint:
    'Everything you did to this run. Move one, and the rest is replayed in a new branch. “Here” is the moment on screen.',
  here: 'Here',
  toHere: (p: { intervention: string; at: number }) =>
    `${p.intervention}: here, at ${exactMoment(p.at)}`,
  notHere: 'In another branch, not in this one',
  again: 'Do it here too',
  againNamed: (p: { intervention: string; at: number }) =>
    `${p.intervention}: do it here too, at ${exactMoment(p.at)}`,
  earlier: (p: { intervention: string; offset: number }) =>
    `${p.intervention}: ${duration(p.offset)} earlier`,
  later: (p: { intervention: string; offset: number }) =>
    `${p.intervention}: ${duration(p.offset)} later`,
});

export type TimeMessages = ReturnType<typeof written>;
export const about = (name: ValueKind): TimeMessages => written(valueNouns[name]);
export const en = about('rupees');
