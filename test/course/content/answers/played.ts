import { outcomeCounterFor, countOutcomes } from '../../../../src/engine/analysis/outcomes.ts';
import { payAt } from '../../../../src/course/content/answers/acts.ts';
import {
  findAnswerById,
  answerIdOf,
  lessonOfAnswer,
} from '../../../../src/course/content/answers/list.ts';
import { scenesOf, withSeed } from '../../../../src/formats/lesson/scenes.ts';
import type { Micros, Run, SafeguardId } from '../../../../src/engine/internal.ts';
import type { Lesson } from '../../../../src/formats/lesson/types.ts';
import type { Scene } from '../../../../src/formats/lesson/scenes.ts';
import { createSimulation } from '../../../../src/engine/run/create.ts';

export const SEEDS = [1, 2, 3, 4, 5];

export const lessonAt = (id: string): Lesson => lessonOfAnswer(findAnswerById(id)!);

/** The last step of each of a scene's runs. */
export function runsOf(lesson: Lesson, seed = lesson.run.seed): Scene[] {
  const scenes = scenesOf(withSeed(lesson, seed));
  return scenes.filter((scene, index) => (scenes[index + 1]?.from ?? -1) < scene.until);
}

/** A safeguard's scene with it and without. Where it is about an election, both customers pay twice afterwards. */
export function safeguardRuns(id: SafeguardId, seed = 1) {
  const more = ['preVote', 'checkQuorum', 'randomTimeouts'].includes(id)
    ? [payAt(3.5, 'asha'), payAt(4, 'ravi'), payAt(4.6, 'asha'), payAt(5.1, 'ravi')]
    : [];
  const [on, off] = runsOf(lessonAt(answerIdOf({ safeguard: id })), seed).map(({ run }) => ({
    ...run,
    interventions: [
      ...run.interventions.filter(({ kind }) => kind !== 'invoke' || !more[0]),
      ...more,
    ],
  }));
  // Longer than a phone waits for its answer.
  return { on: on!, off: off!, until: on!.interventions.at(-1)!.at + 1_200_000 };
}

/** What the screen shows of a run at `until`. */
export function played(run: Run, until: Micros) {
  const simulation = createSimulation(run, { notes: true });
  simulation.runUntil(until);
  const { judge } = outcomeCounterFor(simulation);
  const { hosts } = Object.values(simulation.scenario.services)[0]!;
  const requests = simulation.manualOperations.map((record) => ({
    client: simulation.scenario.clients[record.client]!.id,
    outcome: record.outcome === null ? 'waiting' : judge.outcome(record),
    /** The balance that the phone was told, if any. */
    balance: record.outcome === 'ok' ? (record.data ?? record.seen?.data) : undefined,
    ms: (record.finishedAt - record.invokedAt) / 1000,
  }));
  return {
    simulation,
    requests,
    /** Each request as its client, outcome and balance, such as "ravi staleRead 600". */
    told: requests.map(({ client, outcome, balance }) =>
      [client, outcome, balance ?? []].flat().join(' '),
    ),
    /** The balance on each replica's board. */
    boards: Object.fromEntries(
      hosts.map((host, slot) => [host, simulation.held(slot, 'wallet')?.data]),
    ),
    /** Every election that was won, in order. */
    elected: simulation.notes.flatMap(({ time, slot, note }) =>
      note.kind === 'became-leader'
        ? { at: time, host: hosts[slot]!, term: Number(note['term']) }
        : [],
    ),
    outcomes: countOutcomes(simulation).wholeRun,
  };
}
