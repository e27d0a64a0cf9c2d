/**
 * Defines the compact format in which scenes are written, and converts a scene to a lesson. A scene
 * is a short scripted run that answers one question.
 *
 * The first steps of a scene play consecutive parts of one run. A later step may replay the run
 * from its start with a changed setup, to show what caused the result. Times in a script are in
 * simulated seconds.
 */
import type {
  ReadingCondition,
  EventDetail,
  Lesson,
  LessonStep,
} from '../../../formats/lesson/types.ts';
import type { Micros } from '../../../engine/model.ts';
import type { SafeguardId } from '../../../engine/safeguards/list.ts';
import { withSafeguards } from '../../../engine/safeguards/switch.ts';
import { ENGINE_REVISION } from '../../../engine/scenario/types.ts';
import type { Intervention, Mode, Run, Setting } from '../../../engine/scenario/types.ts';
import { WALLET_SERVICE, secondsToMicros, promoteAt } from './acts.ts';

type Settings = Readonly<Record<string, Setting['value']>>;
type Interventions = readonly (Intervention | readonly Intervention[])[];

/** The consistency mode and the settings of a scene's run. */
export interface SceneSetup {
  readonly mode?: Mode;
  /**
   * Settings of the wallet's service, keyed by their path within the service, such as `raft.reads`.
   */
  readonly service?: Settings;
  /** Other settings, keyed by their full path in the scenario. */
  readonly settings?: Settings;
  /** The protocol safeguards to switch off. */
  readonly off?: readonly SafeguardId[];
}

/** One step of a scene, as it is written in the scene's script. */
export interface StepScript {
  readonly interventions?: Interventions;
  readonly until?: number;
  /**
   * If set, the step replays the scene from its start, with the changes given here. If the step has
   * no `interventions` or `until` of its own, it reuses those of the scene's first run.
   */
  readonly restart?: SceneSetup;
  readonly assertions: readonly ReadingCondition[];
  /**
   * A view to show instead of the space-time diagram. If it is null, the step shows only the map.
   */
  readonly mechanism?: LessonStep['mechanism'];
}

/** A scene as it is written: its setup, its diagram options and its steps. */
export interface SceneScript extends SceneSetup {
  /**
   * The name of the scenario. The default is Mumbai. Scenes about latency use India instead,
   * because Mumbai's cables are artificially slow.
   */
  readonly scenario?: string;
  /**
   * The host that becomes the leader, through a leadership transfer at 1 s. If this is set, the
   * scene's own events should begin at 2 s.
   */
  readonly leader?: string;
  /** The time at which the space-time diagram begins. The default is the start of the scene. */
  readonly since?: number;
  /** The details that the space-time diagram shows in addition to the clients' requests. */
  readonly shows: readonly EventDetail[];
  /**
   * Labels for the scene's runs. Set only if the labels are technical terms, which are not
   * translated.
   */
  readonly names?: readonly string[];
  /** The id of the lesson that covers the topic in more depth. */
  readonly deeper: string;
  readonly steps: readonly StepScript[];
}

/** Returns a step that applies the interventions and plays the run up to the time `until`. */
export const scriptStep = (
  until: number,
  interventions: Interventions,
  ...assertions: ReadingCondition[]
): StepScript => ({
  until,
  interventions,
  assertions,
});

/** Returns a step like `scriptStep`, but one that shows only the map and no space-time diagram. */
export const mapOnlyStep: typeof scriptStep = (...all) => ({
  ...scriptStep(...all),
  mechanism: null,
});

/** Returns a step that replays the scene from its start with the given changes. */
export const replayStep = (
  { interventions, until, ...change }: SceneSetup & Pick<StepScript, 'interventions' | 'until'>,
  ...assertions: ReadingCondition[]
): StepScript => ({
  restart: change,
  assertions,
  ...(interventions && { interventions }),
  ...(until && { until }),
});

/**
 * A scene starts this long before its first fault or request, so that the viewer first sees the
 * healthy system.
 */
const LEAD_IN: Micros = 100_000;
/** How long each step takes to play, in real seconds. */
const STEP_SECONDS = 3;

/**
 * Returns the timing fields of a lesson step that covers `duration` of simulated time. The playback
 * speed is chosen so that the step takes `STEP_SECONDS` of real time.
 */
export const stepTiming = (duration: Micros): Pick<LessonStep, 'duration' | 'speed'> =>
  duration > 0 ? { duration, speed: duration / secondsToMicros(STEP_SECONDS) } : {};

function runOf(script: SceneScript, change: SceneSetup = {}): Lesson['run'] {
  const pathsOf = ({ settings, service = {} }: SceneSetup) => ({
    ...settings,
    ...Object.fromEntries(
      Object.entries(service).map(([field, value]) => [
        `services.${WALLET_SERVICE}.${field}`,
        value,
      ]),
    ),
  });
  const all = Object.entries({ ...pathsOf(script), ...pathsOf(change) });
  const mode = change.mode ?? script.mode ?? 'cp';
  const interventions = script.leader ? [promoteAt('transfer', 1, script.leader)] : [];
  const written = { scenario: script.scenario ?? 'mumbai', mode, seed: 1, interventions };
  const run: Run = {
    ...written,
    settings: all.map(([path, value]) => ({ path, value })),
    engineRevision: ENGINE_REVISION,
  };
  const off = [...(script.off ?? []), ...(change.off ?? [])];
  return {
    ...written,
    settings: withSafeguards(run, { service: WALLET_SERVICE }, off, false).settings,
  };
}

/** Returns the steps that play the scene's first run, which are those that do not restart it. */
const firstRunOf = ({ steps }: SceneScript): StepScript[] =>
  steps.filter(({ restart }) => !restart);

const firstInterventionsOf = (script: SceneScript): Intervention[] =>
  firstRunOf(script).flatMap(({ interventions = [] }) => interventions.flat());

const startOf = (script: SceneScript): Micros =>
  Math.min(...firstInterventionsOf(script).map(({ at }) => at)) - LEAD_IN;

/** Returns the span of simulated time that the step at `index` plays. */
function spanOfStep(script: SceneScript, index: number): { from: Micros; duration: Micros } {
  const { restart, until = firstRunOf(script).at(-1)!.until! } = script.steps[index]!;
  const from =
    restart || index === 0 ? startOf(script) : secondsToMicros(script.steps[index - 1]!.until!);
  return { from, duration: secondsToMicros(until) - from };
}

/** Returns the timing of each step of the scene. This is much cheaper than building its lesson. */
export const stepTimingsOf = (script: SceneScript) =>
  script.steps.map((_, index) => stepTiming(spanOfStep(script, index).duration));

/**
 * Converts a scene's script to a lesson. The captions get the text keys `step1`, `step2` and so on,
 * and the names of the runs get `run1`, `run2` and so on.
 */
export function lessonOfScript(id: string, script: SceneScript): Lesson {
  const firstInterventions = firstInterventionsOf(script);
  const startsAt = startOf(script);
  const steps = script.steps.map((stepScript, index): LessonStep => {
    const { assertions, mechanism } = stepScript;
    const { from, duration } = spanOfStep(script, index);
    const runCount =
      1 + script.steps.slice(0, index + 1).filter((earlier) => earlier.restart).length;
    const runs = Array.from({ length: runCount }, (_, run) => `run${run + 1}`);
    const figure = {
      kind: 'events',
      title: runs.at(-1)!,
      since: script.since ? secondsToMicros(script.since) : startsAt,
      shows: script.shows,
    } as const;
    return {
      caption: `step${index + 1}`,
      ...(stepScript.restart && { restart: true, run: runOf(script, stepScript.restart) }),
      interventions: (stepScript.interventions?.flat() ?? firstInterventions).map(
        ({ at, ...act }) => ({
          ...act,
          after: Math.max(0, at - from - 1),
        }),
      ),
      ...stepTiming(duration),
      assertions,
      mechanism: mechanism ?? null,
      ...(mechanism === undefined && { figure: { ...figure, ...(runCount > 1 && { runs }) } }),
      ...(index === script.steps.length - 1 && { decisive: true }),
    };
  });
  return { version: 1, id, run: runOf(script), startsAt, steps };
}
