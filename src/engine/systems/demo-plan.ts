/**
 * Plans a demo (a scripted run of a system) by simulating it once, to find the times at which its
 * steps fire. The result is an ordinary run, plus the time of each caption. Because the times are
 * known in advance, the page can seek in the demo, and playback does not depend on the frame rate.
 */
import { SECOND } from '../model.ts';
import type { Micros } from '../model.ts';
import { areAllConditionsMet, readingNamesIn } from '../reading/conditions.ts';
import type { ReadingCondition } from '../reading/conditions.ts';
import {
  createCachedRerunProvider,
  createSimulationForReadings,
  evaluateReadings,
} from '../reading/evaluate.ts';
import { pickReadings } from '../reading/definitions.ts';
import { withResultBreakdowns } from '../reading/results.ts';
import type { Run } from '../scenario/types.ts';
import { repairsForActiveFaults } from '../simulation/repair-all.ts';
import type { Simulation } from '../simulation/simulation.ts';
import { LIMITS } from '../validation/limits.ts';
import { chapterOf, predictionAnsweredBy, readingsOfColumns } from './chapters.ts';
import { playableRun, applyDemoActionToRun } from './playable-run.ts';
import { endingTextKeysOf, readingsForEndings } from './story.ts';
import type { DemoAction, Demo, DemoStep } from './story.ts';
import type { SystemRecord } from './system.ts';
import { readingsInTemplate } from './text.ts';
import type { SystemText } from './text.ts';

export interface DemoInput extends Pick<Run, 'scenario' | 'seed'> {
  readonly system: SystemRecord;
  readonly demo: Demo;
  /**
   * The system's text, which is used to find the readings (measured values) that the captions
   * quote.
   */
  readonly text: SystemText;
}

/** What a demo shows at one point in time: the run, its captions and its measured values. */
export interface DemoMoment {
  readonly at: Micros;
  /**
   * The run to show, with all of the demo's interventions, including those after this moment.
   * Consecutive moments share one `Run` object, unless a step between them changes the settings.
   */
  readonly run: Run;
  /** The text keys of the step's caption or, at the end of the demo, of the closing sentences. */
  readonly textKeys: readonly string[];
  /** The values of the readings that the captions quote or that the results table shows. */
  readonly values: Readonly<Record<string, number | null>>;
  /** The playback speed that the demo requests up to this moment, or null for the default speed. */
  readonly speed: number | null;
}

export interface DemoPlan {
  readonly steps: readonly DemoMoment[];
  readonly end: DemoMoment;
  /**
   * The index of a step whose conditions never became true, or null if all steps fired. The plan
   * ends at that step.
   */
  readonly missedStep: number | null;
}

/** How long a demo continues after its last step, if all its steps have fixed times. */
const TIMED_DEMO_TAIL = 5 * SECOND;
/**
 * The interval at which a step's conditions are polled. The interval grows with the wait: it is the
 * fraction `share` of the time waited so far, clamped between `least` and `most` microseconds.
 */
const POLL = { share: 0.02, least: 1000, most: 100_000 };

interface DueCaption {
  readonly key: string;
  readonly notBefore: Micros;
  /** The client whose request must be answered before the caption is shown. */
  readonly client?: string;
}

class DemoPlanner {
  private readonly input: DemoInput;
  private readonly columns: readonly string[];
  private readonly moments: DemoMoment[] = [];
  private readonly due: DueCaption[] = [];
  private setup: Run;
  /**
   * The current simulation. It is null until it is needed, so that several changes of settings cost
   * only one replay.
   */
  private current: Simulation | null = null;
  private now: Micros;
  private speed: number | null = null;
  private playedSpeed: number | null = null;

  constructor(input: DemoInput) {
    const { system, demo } = input;
    this.input = input;
    this.columns = readingsOfColumns(chapterOf(system, demo.id)?.columns ?? []);
    this.setup = playableRun(system, input, demo);
    this.now = demo.from;
  }

  plan(): DemoPlan {
    const { system, demo, text } = this.input;
    const lead = `demo.${demo.id}.see`;
    if (Object.hasOwn(text, lead)) this.due.push({ key: lead, notBefore: this.now });
    const missed = demo.steps.findIndex((step) => !this.fire(step));
    const isTimed = demo.steps.every(({ when, wait }) => (when ?? wait) === undefined);
    this.advance(this.now + (isTimed ? TIMED_DEMO_TAIL : 0));
    this.markCaptions();
    while (this.due.length > 0 && this.now < LIMITS.played) this.advance(this.now + POLL.least);
    const last = this.moment([], this.endingReadings);
    const end = {
      ...last,
      textKeys: missed < 0 ? endingTextKeysOf(system, demo, last.values) : [],
    };
    const { interventions } = this.simulation.run;
    const runs = new Map([...this.moments, end].map(({ run }) => [run, { ...run, interventions }]));
    const complete = (moment: DemoMoment) => ({ ...moment, run: runs.get(moment.run)! });
    return {
      steps: this.moments.map(complete),
      end: complete(end),
      missedStep: missed < 0 ? null : missed,
    };
  }

  private get simulation(): Simulation {
    if (!this.current) {
      const { system, demo } = this.input;
      const names = [
        ...this.columns,
        ...this.endingReadings,
        ...this.quotedBy(`demo.${demo.id}.see`),
        ...demo.steps.flatMap(({ when = [], caption = '' }) => [
          ...readingNamesIn(when),
          ...this.quotedBy(caption),
        ]),
      ];
      this.current = createSimulationForReadings(
        this.setup,
        Object.values(pickReadings(system.readings, names)),
      );
    }
    this.current.runUntil(this.now);
    return this.current;
  }

  private get endingReadings(): string[] {
    const { system, demo, text } = this.input;
    // The system's `endings` (closing sentences) are a fallback for when none of the demo's own
    // applies. If the demo has an unconditional ending, the fallback is never shown. Skip its
    // readings in that case, because measuring them may need costly extra runs.
    const fallback = demo.endings?.some((ending) => !ending.if) ? {} : system;
    const { options = [] } = predictionAnsweredBy(system, demo) ?? {};
    return [
      ...readingsForEndings(fallback, demo, text),
      ...this.quotedBy(`demo.${demo.id}.rule`),
      ...this.quotedBy('answer'),
      ...readingNamesIn(options.flatMap((option) => option.if)),
    ];
  }

  private quotedBy(key: string): string[] {
    const { text } = this.input;
    return Object.hasOwn(text, key) ? readingsInTemplate(text[key]!) : [];
  }

  /**
   * Waits until a step is due, then performs its action and queues its caption. Returns false if
   * the step's conditions never become true.
   */
  private fire({ after = 0, wait = 0, when, action, caption, pause }: DemoStep): boolean {
    this.advance(Math.max(this.now + wait, this.input.demo.from + after));
    if (when && !this.waitFor(when)) return false;
    if (action) this.perform(action);
    if (caption !== undefined || pause) {
      const key =
        caption ??
        this.due.at(-1)?.key ??
        this.moments.at(-1)?.textKeys[0] ??
        `demo.${this.input.demo.id}`;
      const request = action?.kind === 'invoke' && { client: action.client };
      const latest = this.current?.run.interventions.at(-1)?.at ?? 0;
      this.due.push({ key, notBefore: Math.max(this.now, latest), ...request });
    }
    return true;
  }

  private waitFor(conditions: readonly ReadingCondition[]): boolean {
    const readings = pickReadings(this.input.system.readings, readingNamesIn(conditions));
    const otherRuns = createCachedRerunProvider(Object.values(readings));
    const since = this.now;
    const limit = Math.min(LIMITS.played, this.simulation.scenario.duration);
    while (
      !areAllConditionsMet(conditions, evaluateReadings(readings, this.simulation, otherRuns))
    ) {
      if (this.now >= limit) return false;
      const polls = Math.max(1, Math.floor(((this.now - since) * POLL.share) / POLL.least));
      this.advance(this.now + Math.min(POLL.most, polls * POLL.least));
    }
    return true;
  }

  private advance(to: Micros): void {
    const target = Math.min(to, LIMITS.played);
    while (this.now < target) {
      this.markCaptions();
      const [next] = this.due;
      const stop = next && next.notBefore > this.now ? next.notBefore : this.now + POLL.least;
      this.now = next ? Math.min(target, stop) : target;
      this.playedSpeed = this.speed;
      this.markCaptions();
    }
  }

  private markCaptions(): void {
    while (this.due[0] && this.hasTakenEffect(this.due[0])) {
      const { key } = this.due.shift()!;
      this.moments.push(this.moment([key], this.quotedBy(key)));
    }
  }

  private hasTakenEffect({ notBefore, client }: DueCaption): boolean {
    if (this.now < notBefore) return false;
    if (client === undefined) return true;
    const { manualOperations, scenario } = this.simulation;
    return !manualOperations.some(
      (operation) =>
        operation.outcome === null &&
        operation.invokedAt <= notBefore &&
        scenario.clients[operation.client]?.id === client,
    );
  }

  private moment(textKeys: readonly string[], quoted: readonly string[]): DemoMoment {
    const readings = pickReadings(this.input.system.readings, [...quoted, ...this.columns]);
    const values = evaluateReadings(withResultBreakdowns(readings), this.simulation);
    return { at: this.now, run: this.setup, textKeys, values, speed: this.playedSpeed };
  }

  private perform(action: DemoAction): void {
    const { system, demo } = this.input;
    if (action.kind === 'compare') return;
    if (action.kind === 'speed') this.speed = action.factor;
    else if (action.kind === 'strategy' || action.kind === 'settings' || action.kind === 'mode') {
      this.setup = applyDemoActionToRun(system, demo, this.current?.run ?? this.setup, action);
      this.current = null;
    } else {
      const { simulation } = this;
      const interventions =
        action.kind === 'repair' ? repairsForActiveFaults(simulation) : [action];
      for (const intervention of interventions)
        simulation.intervene({ ...intervention, at: this.now + 1 });
    }
  }
}

export const planDemo = (input: DemoInput): DemoPlan => new DemoPlanner(input).plan();
