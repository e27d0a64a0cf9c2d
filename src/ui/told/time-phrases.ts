/** What hands did, what a future is called by, and what happened at a moment, in words. */
import type { ChronicleLine, Intervention, Run } from '../../engine/index.ts';
import { apart, ruleOf } from '../../store/run/futures.ts';
import type { Future } from '../../store/run/futures.ts';
import { isTuned } from '../../store/run/main-service.ts';
import type { Stepped } from '../../store/state/state.ts';
import { exactMoment, list } from '../../words/format.ts';
import type { TimeMessages } from '../../words/load-time.ts';
import { cutName, fibreName, personName } from '../../words/names.ts';
import { handText } from './hand-text.ts';
import { amountIn } from './phone-text.ts';
import { capital } from './tongue.ts';
import type { HandTongue } from './tongue.ts';
import type { Tongue } from './parts.ts';
import { sentenceOf } from './sentence.ts';
import { levelsName, numbersName } from './time-numbers.ts';

export interface TimeTongue {
  readonly says: TimeMessages;
  readonly feed: Tongue;
  readonly hand: HandTongue;
}

/** What these cables are called together, by the scenario's own name if they are one of its cuts. */
function cutNamed({ words, scenario }: HandTongue, cut: readonly string[]): string | null {
  const known = scenario.cuts.find(
    ({ fibres }) => fibres.length === cut.length && fibres.every((fibre) => cut.includes(fibre)),
  );
  return known ? cutName(words, known.id) : null;
}

/** An act as a part of a sentence: "the repair of the harbour", "Asha’s ₹400". */
export function actPhrase({ hand }: Pick<TimeTongue, 'hand'>, act: Intervention): string {
  const { words } = hand;
  if (act.kind === 'cut' || act.kind === 'heal') {
    const fibres = act.fibres.map((fibre) => fibreName(words, fibre));
    const what = cutNamed(hand, act.fibres) ?? list(fibres, words.and);
    return words.undone[act.kind]({ what });
  }
  if (act.kind !== 'invoke') return handText(hand, 'undone', act) ?? words.undone.other;
  const who = personName(words, act.client);
  return act.act.kind === 'check'
    ? words.undone.check({ who })
    : words.undone.amount({ who, amount: amountIn(act.act.change) });
}

/** Sentences about one moment: the first tell what it was about. */
const SAID = 2;
/** Named while they can be taken in at a glance. */
const NAMED = 2;

export function actPhrases(tongue: TimeTongue, acts: readonly Intervention[]): readonly string[] {
  const named = acts.slice(0, acts.length > NAMED + 1 ? NAMED : NAMED + 1);
  const left = acts.length - named.length;
  return [
    ...named.map((act) => actPhrase(tongue, act)),
    ...(left > 0 ? [tongue.says.called.more({ n: left })] : []),
  ];
}

/** A future, as far as its name depends on it. */
type Left = Pick<Future, 'name' | 'run' | 'until'>;

/** Its own name, or what is different in it from the run on screen. */
export function futureName(tongue: TimeTongue, onScreen: Run, future: Left): string {
  if (future.name !== null) return future.name;
  const { called } = tongue.says;
  const { words } = tongue.feed;
  const { run } = future;
  const { system } = apart(onScreen, run);
  const hands = handsName(tongue, onScreen, future);
  // The same rule may have been on in several.
  const also = (name: string): string => (hands === null ? name : `${name} · ${hands}`);
  switch (system) {
    case 'scenario':
      return called.system;
    case 'mode': {
      const rule = ruleOf(run) ?? 'cp';
      // It is its numbers: there may be several of them.
      const levels = isTuned(rule) ? levelsName(tongue, run) : null;
      return also(levels ?? called.rule({ rule: words.rules[rule].term }));
    }
    case 'settings':
      return also(numbersName(tongue, onScreen, run));
    case 'seed':
      return also(called.seed({ seed: run.seed }));
    case null:
      return hands ?? called.same;
  }
}

const isAlone = (name: string, _: number, all: readonly string[]): boolean =>
  all.indexOf(name) === all.lastIndexOf(name);

/** What each is called in a list of them: those that one name fits also by when they branched off. */
export function futureNames(
  tongue: TimeTongue,
  onScreen: Run,
  futures: readonly Future[],
): readonly string[] {
  const names = futures.map((future) =>
    future.onScreen ? (future.name ?? tongue.says.onScreen) : futureName(tongue, onScreen, future),
  );
  const timed = names.map((name, i) =>
    isAlone(name, i, names) ? name : `${name} · ${exactMoment(futures[i]!.leaves?.at ?? 0)}`,
  );
  return timed.map((name, i) =>
    isAlone(name, i, timed) ? name : `${name} · ${futures[i]!.number}`,
  );
}

/**
 * What hands did otherwise in it, the weightiest alone: what broke or mended something before what was
 * asked, and what was moved far before what was moved a little. Null = nothing.
 */
function handsName(tongue: TimeTongue, onScreen: Run, { run, until }: Left): string | null {
  const { called } = tongue.says;
  const { here, there, moved } = apart(onScreen, run);
  for (const asked of [false, true]) {
    const counts = (act: Intervention): boolean => (act.kind === 'invoke') === asked;
    const more = there.filter(counts);
    if (more.length > 0) return called.with({ acts: actPhrases(tongue, more) });
    // It never came to what was done later.
    const less = here.filter((act) => act.at <= until && counts(act));
    if (less.length > 0) return called.without({ acts: actPhrases(tongue, less) });
    const [far] = moved
      .filter(({ act }) => counts(act))
      .toSorted((a, b) => Math.abs(b.by) - Math.abs(a.by));
    if (far) return called.moved({ act: actPhrase(tongue, far.act), by: far.by });
  }
  return null;
}

/** A cut of many cables that has a name is told by it: it is read from afar, and at a glance. */
function lineText({ feed, hand }: TimeTongue, line: ChronicleLine): string {
  const { kind } = line.happening;
  if (kind === 'cut' || kind === 'healed') {
    const cables = cutNamed(
      hand,
      line.all.map((fibre) => feed.scenario.fibres[fibre]?.id ?? ''),
    );
    if (cables !== null) return feed.inside.feed.says[kind]({ cables });
  }
  return sentenceOf(feed, line);
}

/** What happened at the moment that a step led to; hands are told where no copy noted anything. */
export function steppedText(
  tongue: TimeTongue,
  { at, lines }: Stepped,
  acts: readonly Intervention[],
): string {
  // What died at a cut is a cross on the map: told only where nothing else happened.
  const telling = lines.filter(({ happening }) => happening.kind !== 'died');
  const told = (telling.length > 0 ? telling : lines).map((line) => lineText(tongue, line));
  const done = acts
    .filter((act) => act.at === at)
    .map((act) => `${capital(actPhrase(tongue, act))}.`);
  return [...new Set(told.length > 0 ? told : done)].slice(0, SAID).join(' ');
}
