/**
 * Simulates and checks one run of a dial (a figure with a slider), and extracts the data that the
 * dial's pictures need.
 */
import { diagramOf } from '../../../engine/diagram/diagram.ts';
import { createReplayFromStart } from '../../../engine/diagram/recording.ts';
import type { Diagram } from '../../../engine/diagram/types.ts';
import { violatingOperationIds, isUnanswered } from '../../../engine/mechanism/source.ts';
import type { Micros } from '../../../engine/model.ts';
import { walletPaymentAmount } from '../../../engine/reading/debits.ts';
import { partitionSidesOfSimulation } from '../../../engine/reading/replica-view.ts';
import { requestClassifierFor } from '../../../engine/reading/results.ts';
import type { RequestResult } from '../../../engine/reading/results.ts';
import type { Run } from '../../../engine/scenario/types.ts';
import { promisesLinearizability } from '../../../engine/analysis/promises-linearizability.ts';

/** A run that a dial (an interactive figure) shows, with the time span to display. */
export interface DialRun {
  readonly run: Run;
  /**
   * The start of the displayed time span. The times of requests and balances in a `DialResult` are
   * relative to it.
   */
  readonly from: Micros;
  readonly until: Micros;
}

interface Interval {
  readonly start: Micros;
  readonly end: Micros;
}

/** A client's request, as a dial (an interactive figure) displays it. */
export interface DialRequest extends Interval {
  readonly client: string;
  /** The amount paid, or 0 for a read. */
  readonly amount: number;
  readonly result: RequestResult;
  readonly isConfirmed: boolean;
  /** The balance that the request read, or null if it read none. */
  readonly seen: number | null;
  readonly answeredBy: readonly string[];
  /** True if the checker identifies this request as part of a linearizability violation. */
  readonly isViolation: boolean;
}

interface DialReplica {
  readonly id: string;
  readonly isLeader: boolean;
  /** The replica's balance at the start and after each change. */
  readonly values: readonly { readonly at: Micros; readonly balance: number }[];
}

/** The simulated outcome of one run of a dial (an interactive figure). */
export interface DialResult extends DialRun {
  readonly requests: readonly DialRequest[];
  readonly replicas: readonly DialReplica[];
  readonly diagram: Diagram;
  readonly isPartitioned: boolean;
  readonly isLinearizable: boolean;
  /** True if the settings make every run linearizable. */
  readonly promisesLinearizability: boolean;
  readonly isAvailable: boolean;
}

const WALLET = { service: 'main', key: 'wallet' };

export function simulateDialRun({ run, from, until }: DialRun): DialResult {
  const replay = createReplayFromStart(run);
  const simulation = replay.simulationAt(until);
  const { clients, services } = simulation.scenario;
  const { hosts } = services[WALLET.service]!;
  const owners = simulation.replicaHosts(WALLET.service, WALLET.key);
  const reads = (client: number): boolean =>
    simulation.history.some((record) => record.client === client && record.op.f === 'read');
  // Put the reading clients in the last rows of the diagram, next to the slider that moves a read.
  const lanes = [
    ...clients.flatMap(({ id }, client) => (reads(client) ? [] : id)),
    ...hosts.filter((id) => owners.includes(id)),
    ...clients.flatMap(({ id }, client) => (reads(client) ? id : [])),
  ];
  const diagram = diagramOf({ simulation, replay }, { ...WALLET, from, until, lanes });
  const blamed = violatingOperationIds(simulation);
  const results = requestClassifierFor(simulation);
  return {
    run,
    from,
    until,
    requests: simulation.history.map((record) => ({
      client: clients[record.client]!.id,
      amount: walletPaymentAmount(record),
      start: record.invokedAt - from,
      end: (record.outcome ? record.finishedAt : until) - from,
      result: results.resultOf(record),
      isConfirmed: record.outcome === 'ok',
      seen: record.seen?.data ?? null,
      answeredBy: (record.reply?.answeredBy ?? []).map((replica) => hosts[replica]!),
      isViolation: blamed.has(record.id),
    })),
    replicas: diagram.lanes.flatMap(({ id, kind, states }, lane) => {
      const values = diagram.marks
        .filter((mark) => mark.is === 'value')
        .filter((mark) => mark.lane === lane && !mark.isRepeat)
        .map(({ at, value }) => ({ at: Math.max(0, at - from), balance: value.data! }));
      return kind === 'replica' ? { id, isLeader: states.at(-1)!.role === 'leader', values } : [];
    }),
    diagram,
    isPartitioned: partitionSidesOfSimulation(simulation).length > 1,
    isLinearizable: simulation.measures().verdict === 'ok',
    promisesLinearizability: promisesLinearizability(simulation, WALLET.service, WALLET.key),
    isAvailable: !simulation.history.some(isUnanswered),
  };
}
