/** The guided intro as a pure reducer. It returns the next state and the effects for `Director` to apply. */
import type { Micros, Mode, Scenario } from '../../../engine/index.ts';
import { groupsOf } from '../../../worker/shared/groups.ts';
import type { UntimedIntervention } from '../../../worker/shared/messages.ts';
import { NO_FACTS, updateOpeningFacts } from './opening-facts.ts';
import type { OpeningPart } from './opening-facts.ts';
import { ASHA_PAYS, IDLE_MS, OPENING_STEPS } from './opening-steps.ts';
import { CURTAIN } from '../../../app/run/first-run.ts';
import type { OpeningScriptStep } from './opening-steps.ts';
import type { RunSummary } from '../../../worker/shared/slice-types.ts';
import type { OpeningPrompt, Notice, OpeningFacts } from '../../../app/state/state.ts';

export { ASHA_AMOUNT } from './opening-steps.ts';
export {
  CURTAIN,
  OPENING_LEADER,
  OPENING_SCENARIO,
  OPENING_SEED,
} from '../../../app/run/first-run.ts';

/** If the result that an intro step describes has not happened yet, the step runs this much longer. */
const GATE_EXTENSION: Micros = 100_000;
const MOST_EXTENSIONS = 30;

/** An undo point in the guided intro, saved whenever the intro asks the user to act or waits for the presenter. */
interface Checkpoint {
  readonly stage: number;
  readonly playhead: Micros;
  readonly facts: OpeningFacts;
  readonly part: OpeningPart;
}

export interface Opening {
  readonly stage: number;
  /** Real time spent showing this step's caption, counted from when the step's results became known. */
  readonly screenMs: number;
  /** Real time since the last user action. */
  readonly idleMs: number;
  /** Simulated time at which the current step pauses. */
  readonly gate: Micros;
  readonly extensions: number;
  readonly part: OpeningPart;
  readonly facts: OpeningFacts;
  /** The simulated time at which the intro's first run ended. The replay in the other mode stops there too. */
  readonly sameMoment: Micros;
  /** The time of client Asha's second payment, which the guided intro later replays under AP. */
  readonly askedAt: Micros;
  readonly passed: readonly Checkpoint[];
}

export type OpeningEvent =
  | {
      readonly kind: 'tick';
      readonly elapsedMs: number;
      readonly playhead: Micros;
      /** The latest summary of the run, or null if that summary is not up to date with the playhead. */
      readonly summary: RunSummary | null;
      /** The replicas' displayed values at the playhead. */
      readonly signs: readonly (number | null)[];
    }
  | { readonly kind: 'cut'; readonly fibres: readonly string[]; readonly where?: readonly number[] }
  | { readonly kind: 'pay' }
  | { readonly kind: 'rule' }
  | { readonly kind: 'repair' }
  | { readonly kind: 'proceed' }
  /** The language changed. Restarts the guided intro if the user has not acted yet. */
  | { readonly kind: 'reread' }
  | { readonly kind: 'undo' };

export type OpeningEffect =
  | { readonly kind: 'intervene'; readonly intervention: UntimedIntervention }
  | { readonly kind: 'repair-all' }
  /** Replay the same interventions in the other mode, starting at `from`. */
  | { readonly kind: 'replay'; readonly mode: Mode; readonly from: Micros }
  /** Rewind to an earlier prompt of the guided intro, and discard the interventions made since then. */
  | { readonly kind: 'go-back'; readonly to: Micros; readonly rule: 'first' | 'same' }
  /** Jump to the next network hop of the messages in flight. Used instead of animation under reduced motion. */
  | { readonly kind: 'hop' }
  | { readonly kind: 'notice'; readonly notice: Notice };

export interface OpeningTransition {
  readonly opening: Opening;
  readonly effects: readonly OpeningEffect[];
}

export interface OpeningContext {
  readonly scenario: Scenario;
  readonly playhead: Micros;
  readonly reducedMotion: boolean;
  /** True in presenter view, where each caption stays until a button press. */
  readonly led: boolean;
}

export function startOpening(): Opening {
  return {
    stage: 0,
    screenMs: 0,
    idleMs: 0,
    gate: CURTAIN,
    extensions: 0,
    part: 'first-rule',
    facts: NO_FACTS,
    sameMoment: 0,
    askedAt: 0,
    passed: [],
  };
}

export function currentOpeningStep(opening: Opening): OpeningScriptStep {
  const stage = OPENING_STEPS[opening.stage];
  if (!stage) throw new Error(`the opening has no stage ${opening.stage}`);
  return stage;
}

/** What the user is prompted to do: the step's action, 'next' to continue, or null for nothing. */
export function openingPrompt(
  opening: Opening,
  { playhead, reducedMotion, led }: Omit<OpeningContext, 'scenario'>,
): OpeningPrompt | null {
  const { asked, reads } = currentOpeningStep(opening);
  const waits = (led || reads === Infinity) && isBeingRead(opening, playhead);
  return asked ?? (reducedMotion || waits ? 'next' : null);
}

/** True if the guided intro's current step has finished playing and is waiting for its text to be read. */
function isBeingRead(opening: Opening, playhead: Micros): boolean {
  const isComplete = opening.screenMs > 0 && opening.screenMs < Infinity;
  return isComplete && currentOpeningStep(opening).reads > 0 && holdsAt(opening, playhead);
}

export function nudgeOf(opening: Opening): boolean {
  return currentOpeningStep(opening).asked !== null && opening.idleMs >= IDLE_MS;
}

export function holdsAt(opening: Opening, playhead: Micros): boolean {
  return playhead >= opening.gate;
}

/**
 * True if cutting `fibres` gives the two sides that the guided intro narrates: client Asha with a two-replica minority,
 * and client Ravi with the majority.
 */
export function makesTwoSides(scenario: Scenario, fibres: readonly string[]): boolean {
  const host = (client: string): string =>
    scenario.clients.find(({ id }) => id === client)?.host ?? '';
  const groups = groupsOf(scenario, fibres, 'cp');
  const [small, large] = groups;
  if (!small || !large || groups.length > 2) return false;
  return (
    small.replicaCount * 2 < small.totalReplicas &&
    small.replicaCount === 2 &&
    small.hosts.includes(host('asha')) &&
    large.hosts.includes(host('ravi'))
  );
}

function enter(opening: Opening, index: number, playhead: Micros): OpeningTransition {
  const stage = OPENING_STEPS[index];
  if (!stage) return { opening, effects: [] };
  const gate = stage.plays === 'same-moment' ? opening.sameMoment : playhead + stage.plays;
  const next: Opening = {
    ...opening,
    stage: index,
    screenMs: 0,
    idleMs: 0,
    extensions: 0,
    // The simulated time at which this step stops. If the step intervenes, allow 1 µs for that to take effect.
    gate: stage.intervention ? gate + 1 : gate,
  };
  return {
    opening: next,
    effects: stage.intervention ? [{ kind: 'intervene', intervention: stage.intervention }] : [],
  };
}

function withCheckpoint(opening: Opening, playhead: Micros): Opening {
  const { stage, facts, part, passed } = opening;
  return { ...opening, passed: [...passed, { stage, playhead, facts, part }] };
}

function afterGesture(
  opening: Opening,
  playhead: Micros,
  effect: OpeningEffect,
): OpeningTransition {
  // An intervention advances the playhead by one microsecond, and the next step starts from there.
  const moved =
    effect.kind === 'intervene' || effect.kind === 'repair-all' ? playhead + 1 : playhead;
  const { opening: next, effects } = enter(
    withCheckpoint(opening, playhead),
    opening.stage + 1,
    moved,
  );
  return { opening: next, effects: [effect, ...effects] };
}

function changeMode(opening: Opening, playhead: Micros): OpeningTransition {
  const from = opening.askedAt - 1;
  const other: Opening = { ...opening, sameMoment: playhead };
  const step = afterGesture(other, playhead, { kind: 'replay', mode: 'ap', from });
  return { ...step, opening: { ...step.opening, part: 'other-rule' } };
}

function cutBy(
  opening: Opening,
  context: OpeningContext,
  fibres: readonly string[],
  where?: readonly number[],
): OpeningTransition {
  if (!makesTwoSides(context.scenario, fibres)) {
    const notice: Notice = { key: 'otherStroke', parameters: {}, action: 'cut-for-me' };
    return { opening: { ...opening, idleMs: 0 }, effects: [{ kind: 'notice', notice }] };
  }
  const intervention: UntimedIntervention = {
    kind: 'cut',
    fibres: [...fibres],
    ...(where && where.length === fibres.length ? { where: [...where] } : {}),
  };
  return afterGesture(opening, context.playhead, { kind: 'intervene', intervention });
}

function goBack(opening: Opening): OpeningTransition {
  const last = opening.passed.at(-1);
  if (!last) return { opening, effects: [] };
  const back: Opening = {
    ...opening,
    stage: last.stage,
    screenMs: 0,
    idleMs: 0,
    extensions: 0,
    gate: last.playhead,
    part: last.part,
    facts: last.facts,
    passed: opening.passed.slice(0, -1),
  };
  const rule = last.part === 'first-rule' ? 'first' : 'same';
  return { opening: back, effects: [{ kind: 'go-back', to: last.playhead, rule }] };
}

function proceed(opening: Opening, context: OpeningContext): OpeningTransition {
  const stage = currentOpeningStep(opening);
  switch (stage.asked) {
    case 'cut': {
      const island = context.scenario.cuts[0];
      return island
        ? cutBy(opening, context, island.fibres, island.where)
        : { opening, effects: [] };
    }
    case 'pay':
    case 'rule':
    case 'repair':
      return reduceOpening(opening, { kind: stage.asked }, context);

    case null:
      return skipAhead(opening, context);
    case 'next':
    case 'doors':
    default:
      return { opening, effects: [] };
  }
}

/**
 * Handles Next when the intro is not prompting the user. If the step has finished playing, skips the reading pause. If
 * it is still playing and reduced motion is on, advances one network hop.
 */
function skipAhead(opening: Opening, context: OpeningContext): OpeningTransition {
  if (context.playhead < opening.gate) {
    return { opening, effects: context.reducedMotion ? [{ kind: 'hop' }] : [] };
  }
  return { opening: { ...opening, screenMs: Infinity }, effects: [] };
}

function tick(
  opening: Opening,
  event: OpeningEvent & { kind: 'tick' },
  context: OpeningContext,
): OpeningTransition {
  const stage = currentOpeningStep(opening);
  const facts = event.summary
    ? updateOpeningFacts(opening.facts, opening.part, context.scenario, event.summary, event.signs)
    : opening.facts;
  // Start the caption's reading timer only once the results that it describes are known.
  const complete =
    opening.screenMs > 0 ||
    !stage.until ||
    (event.summary !== null && stage.until(facts, event.summary));
  const now: Opening = {
    ...opening,
    facts,
    screenMs: complete ? opening.screenMs + event.elapsedMs : 0,
    idleMs: opening.idleMs + event.elapsedMs,
  };
  if (stage.asked) return { opening: now, effects: [] };
  if (event.playhead < now.gate || !event.summary) return { opening: now, effects: [] };
  if (stage.until && !stage.until(facts, event.summary) && now.extensions < MOST_EXTENSIONS) {
    const extended = { gate: now.gate + GATE_EXTENSION, extensions: now.extensions + 1 };
    // With reduced motion, each press of Next advances an unfinished step by one network hop. A press is signalled by
    // setting `screenMs` to Infinity.
    if (context.reducedMotion && now.screenMs === Infinity) {
      return { opening: { ...now, ...extended, screenMs: 0 }, effects: [{ kind: 'hop' }] };
    }
    return { opening: { ...now, ...extended }, effects: [] };
  }
  // A step's caption stays up for `stage.reads` ms. In presenter view or with reduced motion, it stays until the user
  // presses a button, which sets `screenMs` to Infinity.
  const led = context.led && stage.reads > 0;
  const still =
    context.reducedMotion && (stage.reads > 0 || OPENING_STEPS[now.stage + 1]?.intervention);
  const read = now.screenMs >= (still || led ? Infinity : stage.reads);
  if (!read) return { opening: now, effects: [] };
  return enter(led ? withCheckpoint(now, event.playhead) : now, now.stage + 1, event.playhead);
}

export function reduceOpening(
  opening: Opening,
  event: OpeningEvent,
  context: OpeningContext,
): OpeningTransition {
  const { asked } = currentOpeningStep(opening);
  const ignored: OpeningTransition = { opening, effects: [] };
  switch (event.kind) {
    case 'tick':
      return tick(opening, event, context);
    case 'cut':
      return asked === 'cut' ? cutBy(opening, context, event.fibres, event.where) : ignored;
    case 'pay': {
      if (asked !== 'pay') return ignored;
      const paying = { ...opening, askedAt: context.playhead + 1 };
      return afterGesture(paying, context.playhead, {
        kind: 'intervene',
        intervention: ASHA_PAYS,
      });
    }
    case 'rule':
      return asked === 'rule' ? changeMode(opening, context.playhead) : ignored;
    case 'repair':
      return asked === 'repair'
        ? afterGesture(opening, context.playhead, { kind: 'repair-all' })
        : ignored;
    case 'proceed':
      return proceed(opening, context);
    case 'reread':
      if (currentOpeningStep(opening).id === 'hello') {
        return { opening: { ...opening, screenMs: 0 }, effects: [] };
      }
      // The language changed. If the user has not acted yet, restart the guided intro in the new language.
      return opening.passed.length === 0
        ? { opening: startOpening(), effects: [{ kind: 'go-back', to: CURTAIN, rule: 'first' }] }
        : ignored;
    case 'undo':
    default:
      return goBack(opening);
  }
}
