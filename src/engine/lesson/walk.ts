/** A lesson run without a screen: each step's readings, which option is right, what settings can reach. */
import { createSimulation } from '../scenario/create.ts';
import { isSameButHands, sameUntil } from '../scenario/same.ts';
import type { Simulation } from '../scenario/simulation.ts';
import type { Run, Setting } from '../scenario/types.ts';
import { allMet, readingsIn } from '../reading/conditions.ts';
import { conditionsOf } from './goals.ts';
import { drawingOf } from './figures.ts';
import type { Drawing } from './figures.ts';
import { observe, readAll, stakesOf } from './short-forms.ts';
import type { Observed } from './short-forms.ts';
import { cellsOf, withSettings } from './rules.ts';
import { scenesOf } from './scenes.ts';
import type { Scene, Sitting } from './scenes.ts';
import type { Exercise, FigureKind, Lesson, LessonStep, Readings } from './types.ts';
import { judgeAnswers } from './worlds.ts';
import type { Judged, Stakes } from './worlds.ts';

/** Brings runs to their moments; goes on from the last one where the next has the same past. */
export class Runner {
  private last: { readonly run: Run; readonly simulation: Simulation } | null = null;

  /** Valid until the next call. Throws for a run that does not resolve. */
  at({ run, until, shown }: Sitting): Observed {
    const { last } = this;
    const goesOn =
      last &&
      isSameButHands(last.run, run) &&
      last.simulation.now <= Math.min(until, sameUntil(last.run.interventions, run.interventions));
    const simulation = goesOn ? last.simulation : createSimulation({ ...run, interventions: [] });
    for (const act of run.interventions) {
      if (act.at <= simulation.now || act.at > until) continue;
      simulation.runUntil(act.at - 1);
      simulation.replay(act);
    }
    simulation.runUntil(until);
    this.last = { run, simulation };
    return observe(simulation, { run, until, shown });
  }
}

/** Reads runs beside the ones that were left for them. */
export class Reader {
  private readonly own = new Runner();
  private readonly left = new Runner();

  /** `before` is only run if a reading needs it. */
  read(names: readonly string[], sitting: Sitting, before: Sitting | null): Readings {
    const compares = names.some((name) => /^(before\.|dearerMs|faultless)/.test(name));
    return readAll(names, this.own.at(sitting), before && compares ? this.left.at(before) : null);
  }

  hashAt(sitting: Sitting): string {
    return this.own.at(sitting).simulation.traceHash();
  }

  drawing(kind: FigureKind, { before, ...sitting }: Scene): Drawing {
    return drawingOf(kind, this.own.at(sitting), () => before && this.left.at(before));
  }

  stakes({ before, ...sitting }: Scene): Stakes | null {
    return stakesOf(this.own.at(sitting), before && this.left.at(before));
  }
}

/** All answers that a person can give for two machines, each judged in both worlds. */
export interface Desk {
  /** The client who pays, and the one who then asks. */
  readonly payer: string;
  readonly asker: string;
  readonly judged: readonly Judged[];
}

/** A step at its end. */
export interface Marked {
  readonly readings: Readings;
  /** Whether its caption is true of this run. */
  readonly holds: boolean;
  /** Positions of the options that are right: one, in a sound lesson. */
  readonly right: readonly number[];
  readonly hash: string;
  readonly desk: Desk | null;
  readonly drawing: Drawing | null;
}

const deskOf = (stakes: Stakes | null): Desk | null =>
  stakes && {
    payer: stakes.payment.client,
    asker: stakes.check.client,
    judged: judgeAnswers(stakes),
  };

export function markStep(step: LessonStep, scene: Scene, reader = new Reader()): Marked {
  const readings = reader.read(readingsIn(conditionsOf(step)), scene, scene.before);
  const options = step.bet?.options ?? [];
  return {
    readings,
    holds: allMet(step.holds ?? [], readings),
    right: options.flatMap((option, index) => (allMet(option.if, readings) ? [index] : [])),
    hash: reader.hashAt(scene),
    desk: step.exercise?.answers ? deskOf(reader.stakes(scene)) : null,
    drawing: step.figure ? reader.drawing(step.figure.kind, scene) : null,
  };
}

/** Each step in turn, of a lesson that `parseLesson` has passed. */
export function* walk(lesson: Lesson): Generator<Marked> {
  const reader = new Reader();
  for (const [index, scene] of scenesOf(lesson).entries())
    yield markStep(lesson.steps[index]!, scene, reader);
}

export interface Cell {
  readonly settings: readonly Setting[];
  readonly readings: Readings;
  readonly solves: boolean;
}

/** The step's own acts under every setting of the exercise's space. */
export function* trySpace({ goal, space = [] }: Exercise, scene: Scene): Generator<Cell> {
  const reader = new Reader();
  for (const settings of cellsOf(space)) {
    const sitting = { ...scene, run: withSettings(scene.run, settings) };
    const readings = reader.read(readingsIn(goal), sitting, scene.before);
    yield { settings, readings, solves: allMet(goal, readings) };
  }
}
