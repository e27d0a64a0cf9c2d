/** What a lesson says, and its readings, conditions and acts in words. */
import type {
  Bet,
  BetOption,
  Condition,
  Lesson,
  LessonDeed,
  LessonStep,
  ReadingValue,
  Readings,
  Scenario,
} from '../../engine/index.ts';
import { READINGS, isNamed, readingOf } from '../../store/lesson/form.ts';
import { builtInLesson } from '../../store/lesson/talks.ts';
import type { Language } from '../../store/state/state.ts';
import type { Messages } from '../../words/en.ts';
import { count, duration, list } from '../../words/format.ts';
import type { LearnMessages } from '../../words/load-learn.ts';
import { cutName, fibreName, personName, placeName } from '../../words/names.ts';

export interface LessonTongue {
  readonly words: Messages;
  readonly says: LearnMessages;
  readonly language: Language;
}

/** In the reader's language if its author wrote it so, else as it was written; null: there is no such text. */
export function textOf(
  tongue: LessonTongue,
  lesson: Lesson,
  key: string | undefined,
): string | null {
  if (key === undefined) return null;
  const ours: Readonly<Record<string, Readonly<Record<string, string>>>> = tongue.says.lessons;
  const { words = {} } = lesson;
  const all =
    builtInLesson(lesson.id) === lesson
      ? [ours[lesson.id]]
      : [words[tongue.language], ...Object.values(words)];
  return all.find((texts) => texts && Object.hasOwn(texts, key))?.[key] ?? null;
}

export const titleOf = (tongue: LessonTongue, lesson: Lesson): string =>
  textOf(tongue, lesson, 'title') ?? tongue.says.lesson.untitled;

function readingWords({ says }: LessonTongue, name: string) {
  const reading = readingOf(name)!;
  const [label, means] = says.readings[reading.kind];
  return { ...reading, ...READINGS[reading.kind], label, means };
}

export function readingName(tongue: LessonTongue, name: string): string {
  const { label, of, subject, before } = readingWords(tongue, name);
  const { words, says } = tongue;
  const reading = label({ name: (of === 'client' ? personName : placeName)(words, subject) });
  return before ? says.before({ reading }) : reading;
}

export const readingMeans = (tongue: LessonTongue, name: string): string =>
  readingWords(tongue, name).means;

export function outcomeText({ words: { outcome } }: LessonTongue, value: string): string {
  if (value === 'failed' || value === 'declined') return outcome[value];
  if (value === 'unknown') return outcome.pending;
  return value === 'ok' ? outcome.paid : value;
}

export function valueText(tongue: LessonTongue, name: string, value: ReadingValue): string {
  const { outcome } = tongue.words;
  const { values } = tongue.says;
  if (value === null) return values.none;
  if (typeof value === 'boolean') return value ? values.yes : values.no;
  if (typeof value === 'string') return outcomeText(tongue, value);
  const { unit } = readingWords(tongue, name);
  if (unit === 'held') return outcome.sees({ sees: value });
  if (unit === 'ms') return duration(value * 1000);
  return unit === 'percent' ? `${value}\u00a0%` : count(value);
}

/** "Ravi sees: ₹400". */
export const readingText = (tongue: LessonTongue, name: string, readings: Readings): string =>
  `${readingName(tongue, name)}: ${valueText(tongue, name, readings[name] ?? null)}`;

/** What a condition wants of its reading: "at most 2". */
export function wantedText(tongue: LessonTongue, [name, is, to]: Condition): string {
  const { values } = tongue.says;
  const told = (one: ReadingValue): string => valueText(tongue, name, one);
  if (is === 'in') return list(to.map(told), values.or);
  const value = isNamed(to) ? readingName(tongue, to) : told(to);
  if (is === 'is') return value;
  return is === '>=' ? values.atLeast({ value }) : values.atMost({ value });
}

export const optionText = (tongue: LessonTongue, lesson: Lesson, option: BetOption): string =>
  textOf(tongue, lesson, option.say) ?? wantedText(tongue, option.if[0]!);

export const askText = (tongue: LessonTongue, lesson: Lesson, bet: Bet): string =>
  textOf(tongue, lesson, bet.ask) ?? `${readingName(tongue, bet.options[0]!.if[0]![0])}?`;

/** What a button says that does it. */
export function deedText(
  { words, says }: LessonTongue,
  scenario: Scenario,
  deed: LessonDeed,
): string {
  const { deeds } = says;
  if (deed.kind === 'invoke') {
    const name = personName(words, deed.client);
    if (deed.act.kind === 'check') return deeds.checks({ name });
    const { change } = deed.act;
    if (change.kind !== 'pay') return deeds.other;
    return deeds.pays({ name, amount: words.outcome.sees({ sees: change.amount }) });
  }
  if (deed.kind === 'cut') {
    const fibres = deed.fibres.toSorted().join();
    const named = scenario.cuts.find((cut) => cut.fibres.toSorted().join() === fibres);
    if (named) return deeds.cutOff({ name: cutName(words, named.id) });
    return deed.fibres.length === 1 ? deeds.cutOne({ name: fibreName(words, fibres) }) : deeds.cut;
  }
  if (deed.kind === 'heal') return words.buttons.repairCables;
  if (deed.kind === 'block') return deeds.block;
  if (!('host' in deed)) return deeds.other;
  const name = placeName(words, deed.host);
  if (deed.kind === 'move')
    return deeds.move({ name: personName(words, deed.client), place: name });
  if (deed.kind === 'skew' && deed.offset > 0) return deeds.ahead({ name });
  return deed.kind === 'crash' || deed.kind === 'restart'
    ? deeds[deed.kind]({ name })
    : deeds.other;
}

/** The one button of a step that waits for a hand. */
export function gateText(
  tongue: LessonTongue,
  scenario: Scenario,
  { acts = [] }: LessonStep,
): string {
  const payments = acts.filter((act) => act.kind === 'invoke' && act.act.kind === 'change');
  const areBoth = payments.length === 2 && acts.length === 2;
  return areBoth ? tongue.says.deeds.bothPay : deedText(tongue, scenario, acts[0]!);
}

/** A step's caption; `readings`: null while its run is still being read. */
export function stepText(
  tongue: LessonTongue,
  { lesson, step, scenario }: { lesson: Lesson; step: LessonStep; scenario: Scenario },
  readings: Readings | null,
): string {
  const written = textOf(tongue, lesson, step.say);
  if (written === null) {
    const acts = step.acts?.map((act) => deedText(tongue, scenario, act)).join(' · ');
    return step.exercise ? tongue.says.task.yours : (acts ?? '');
  }
  return written.replaceAll(/\{([^{}]+)\}/g, (whole, name: string) => {
    if (!step.holds?.some(([held]) => held === name)) return whole;
    return readings ? valueText(tongue, name, readings[name] ?? null) : '…';
  });
}
