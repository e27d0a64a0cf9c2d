/** From a run and what a teacher wrote under its acts to a lesson. Options are what other runs would give. */
import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import {
  MODES,
  OUTCOMES,
  READINGS,
  allMet,
  isMet,
  parseLesson,
  readingOf,
} from '../../engine/index.ts';
import type {
  Condition,
  Intervention,
  Lesson,
  LessonDraft,
  LessonStep,
  Micros,
  Parsed,
  ReadingValue,
  Readings,
  Run,
  Sitting,
} from '../../engine/index.ts';
import type { OpenExaminer } from '../../worker/trial/client.ts';
import { lookedAt } from '../run/looked.ts';
import { RUN_END } from '../run/pacing.ts';
import { switched } from '../run/tuning.ts';
import type { App } from '../state/app.ts';
import type { Language, State } from '../state/state.ts';
import { keepDraft, keptDraft, nameOf } from './kept.ts';
import { readingsOf } from './questions.ts';

/** The run that a lesson is made of, as it stood. */
export type Material = Pick<State, 'run' | 'scenario' | 'playhead'>;

/** Acts of one moment. */
export interface Hand {
  readonly at: Micros;
  readonly acts: readonly Intervention[];
}

export interface Offered {
  readonly id: string;
  readonly condition: Condition;
  readonly isRight: boolean;
}

export interface Made {
  readonly lesson: Parsed<Lesson>;
  /** By the moments of the hands that are asked about. */
  readonly options: Readonly<Record<Micros, readonly Offered[]>>;
  /** The task's readings in the teacher's own run. */
  readonly now: Readings;
  readonly task: 'sound' | 'unsolved' | 'solvedAtStart' | 'nothing';
}

export const GOALS = 3;
const OPTIONS = 3;
const OF_RUN = [
  'contradictions',
  'lost',
  'stale',
  'agree',
  'largestSide',
  'deciding',
  'write.p50Ms',
];
/** A phone's deadline has passed by then. */
export const SHORTEST_END: Micros = 1_200_000;
/** Time in which nobody acted is played for so long, and the rest of it skipped. */
const LONGEST_WAIT: Micros = 4_000_000;

const EMPTY: LessonDraft = { title: '', acts: {}, task: null, closing: '' };
const drafts = new WeakMap<App, { readonly of: string; readonly draft: StoreApi<LessonDraft> }>();

/** What was written for a run stays: the teacher may go back to the map and act again, or reload. */
export function draftOf(app: App, run: Run): StoreApi<LessonDraft> {
  const known = drafts.get(app);
  if (known?.of === nameOf(run)) return known.draft;
  const { storage } = app;
  const draft = createStore<LessonDraft>(() => keptDraft(storage, run) ?? EMPTY);
  draft.subscribe((written) => keepDraft(storage, run, written));
  drafts.set(app, { of: nameOf(run), draft });
  return draft;
}

export const handsOf = ({ interventions }: Run): readonly Hand[] =>
  [...new Set(interventions.map(({ at }) => at))].map((at) => ({
    at,
    acts: interventions.filter((act) => act.at === at),
  }));

/** What can be asked about; first the phones that are used from the moment `from` on. */
export function subjectsOf({ run, scenario }: Material, from: Micros): readonly string[] {
  const asked = run.interventions.flatMap((act) =>
    act.kind === 'invoke' && act.at >= from
      ? [`${act.client}.${act.act.kind === 'check' ? 'sees' : 'says'}`]
      : [],
  );
  const { service, settings, kept } = lookedAt(scenario);
  const ofPhones =
    kept === 'rupees' ? ['says', 'sees', 'told', 'taken', 'waitedMs'] : ['says', 'sees'];
  const phones = scenario.clients.filter((one) => one.service === service && one.key !== undefined);
  return [
    ...new Set([
      ...asked,
      ...settings.hosts.map((host) => `${host}.shows`),
      ...phones.flatMap(({ id }) => ofPhones.map((kind) => `${id}.${kind}`)),
      ...OF_RUN,
    ]),
  ];
}

/** All that a reading can come to; null: it is a number. */
export function choicesOf(name: string): readonly ReadingValue[] | null {
  const { unit } = READINGS[readingOf(name)!.kind];
  if (unit === 'outcome') return OUTCOMES;
  return unit === 'truth' ? [true, false] : null;
}

/** The run, then the same hands under the other rules, and with each named cut in the place of its own. */
function variantsOf({ run, scenario }: Material): readonly Run[] {
  const isSwitchable = lookedAt(scenario).settings.switchable === true;
  const rules = isSwitchable
    ? MODES.map((mode) => switched(run, mode, [], scenario.shown).run)
    : [];
  const first = run.interventions.find(({ kind }) => kind === 'cut');
  const cuts = (first ? scenario.cuts : []).map(({ fibres }) => ({
    ...run,
    interventions: run.interventions.map((act) =>
      act === first ? ({ kind: 'cut', at: act.at, fibres } as const) : act,
    ),
  }));
  return [run, ...rules, ...cuts];
}

/** Exactly one of them holds of `values[0]`; their order does not tell which. */
function optionsOf(reading: string, values: readonly ReadingValue[]): readonly Offered[] {
  const [own = null] = values;
  const known = [...new Set([...values, ...(choicesOf(reading) ?? [])])].slice(0, OPTIONS);
  const sorted = known.toSorted((a, b) =>
    String(a).localeCompare(String(b), 'en', { numeric: true }),
  );
  const conditions = sorted.map((value): Condition => [reading, 'is', value]);
  if (known.length === 1) {
    // No other run comes out otherwise: then less, or more.
    if (typeof own === 'number' && own > 0) conditions.unshift([reading, '<=', own - 1]);
    conditions.push([reading, '>=', typeof own === 'number' ? own + 1 : 0]);
  }
  return conditions.map((condition) => ({
    id: condition.join(),
    condition,
    isRight: isMet(condition, { [reading]: own }),
  }));
}

interface Stretch {
  readonly from: Micros;
  readonly until: Micros;
  readonly hands: readonly Hand[];
}

/** A hand with a sentence or a question begins a step; the others play with it. */
function stretchesOf({ run }: Material, { acts }: LessonDraft): readonly Stretch[] {
  const hands = handsOf(run);
  const firsts = hands.filter(
    ({ at }, index) => index === 0 || acts[at]?.say.trim() || acts[at]?.bet,
  );
  return firsts.map(({ at }, index) => {
    const next = firsts[index + 1]?.at ?? RUN_END + 1;
    const own = hands.filter((hand) => hand.at >= at && hand.at < next);
    const last = own.at(-1)!;
    const wait = last.acts.every(({ kind }) => kind === 'invoke') ? SHORTEST_END : LONGEST_WAIT;
    return { from: at - 1, until: Math.min(next - 1, last.at + wait), hands: own };
  });
}

const measured = new WeakMap<Material, Map<string, Promise<readonly Readings[]>>>();

/** Typing changes no run: each reading is measured once. */
function read(open: OpenExaminer, material: Material, name: string, sittings: readonly Sitting[]) {
  const known = measured.get(material) ?? new Map<string, Promise<readonly Readings[]>>();
  const key = [name, ...sittings.map(({ until }) => until)].join();
  const readings = known.get(key) ?? readingsOf(open, [name], sittings);
  measured.set(material, known.set(key, readings));
  return readings;
}

/** Rejects when the runs cannot be made. */
export async function makeLesson(
  open: OpenExaminer,
  material: Material,
  draft: LessonDraft,
  language: Language,
): Promise<Made> {
  const { run, scenario, playhead } = material;
  const { service, key } = lookedAt(scenario);
  const shown = { service, key };
  const words: Record<string, string> = {};
  /** The field, if anything was written for it. */
  const said = (field: string, text = '', name = `t${Object.keys(words).length}`) => {
    if (text.trim() === '') return {};
    words[name] = text.trim();
    return { [field]: name };
  };
  said('title', draft.title, 'title');
  const stretches = stretchesOf(material, draft);
  const starts = stretches[0]!.from;
  const options: Record<Micros, readonly Offered[]> = {};
  const steps: LessonStep[] = [];
  for (const { from, until, hands } of stretches) {
    const { say, bet } = draft.acts[from + 1] ?? {};
    const acts = hands
      .flatMap((hand) => hand.acts)
      .map(({ at, ...act }) => ({ after: at - from - 1, ...act }));
    const step = {
      ...said('say', say),
      starts: from,
      gate: 'hand',
      acts,
      plays: until - from,
    } as const;
    if (!bet) {
      steps.push(step);
      continue;
    }
    const sittings = variantsOf(material).map((one) => ({ run: one, until, shown }));
    const values = (await read(open, material, bet.reading, sittings)).map(
      (one) => one[bet.reading] ?? null,
    );
    const offered = (options[from + 1] = optionsOf(bet.reading, values));
    const all = offered.map(({ id, condition, isRight }) => ({
      if: [condition],
      ...said(isRight ? 'why' : 'reply', bet.replies[id]),
    }));
    steps.push({ ...step, bet: { ...said('ask', bet.ask), options: all } });
  }
  const ends = [
    { run, until: playhead + 1, shown },
    { run: { ...run, interventions: [] }, until: starts, shown },
  ];
  const goals = draft.task?.goals ?? [];
  const both = await Promise.all(goals.map(({ reading }) => read(open, material, reading, ends)));
  const [now, atStart] = [0, 1].map((end): Readings =>
    Object.assign({}, ...both.map((one) => one[end])),
  );
  const goal = goals.map(({ reading, is, to = now![reading] ?? null }): Condition => [
    reading,
    is,
    to,
  ]);
  if (draft.task) steps.push({ ...said('say', draft.task.say), again: true, exercise: { goal } });
  if (draft.closing.trim() !== '') steps.push(said('say', draft.closing));
  const { interventions: _, engineRevision: __, ...written } = run;
  const [first, ...others] = steps;
  const lesson = parseLesson({
    version: 1,
    id: 'own',
    run: written,
    starts,
    steps: [{ ...first, ...(scenario.shown && { shown }) }, ...others],
    words: { [language]: words },
  });
  const standing = allMet(goal, atStart!) ? 'solvedAtStart' : 'sound';
  const reached = allMet(goal, now!) ? standing : 'unsolved';
  const task = goal.some(([, , to]) => to === null) ? 'nothing' : reached;
  return { lesson, options, now: now!, task: draft.task ? task : 'sound' };
}
