import { counterAt, countOutcomes } from '../../../src/engine/analysis/outcomes.ts';
import type { Micros, Run } from '../../../src/engine/index.ts';
import { createSimulation } from '../../../src/engine/run/create.ts';

export const SEEDS = [1, 2, 3, 4, 5];

export const withoutBug = (run: Run): Run => ({
  ...run,
  settings: run.settings.filter(({ path }) => !path.endsWith('.bug')),
});

/** What the screen shows of a short run at `until`. */
export function played(run: Run, until: Micros) {
  const simulation = createSimulation(run, { notes: true });
  simulation.runUntil(until);
  const { judge } = counterAt(simulation);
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
