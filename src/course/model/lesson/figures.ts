/**
 * Computes the data for the figures in lesson steps. Examples are a row of boxes that traces a
 * write, and a grid of quorums.
 *
 * Each kind of figure has one function, which reads a simulated run. The function returns plain
 * data, so that a worker can send it to the page. The data's `as` field selects the component that
 * draws it.
 */

import type { OperationRecord } from '../../../engine/history/history.ts';
import type { Content, Micros, Outcome } from '../../../engine/model.ts';
import { createSimulation } from '../../../engine/run/create.ts';
import { countOutcomes } from '../../../engine/analysis/outcomes.ts';
import type { Simulation } from '../../../engine/simulation/simulation.ts';
import { walletPaymentAmount } from '../../../engine/reading/debits.ts';
import {
  displayedValueAt,
  runningReplicas,
  partitionSidesOfSimulation,
} from '../../../engine/reading/replica-view.ts';
import type { ObservedRun } from './short-forms.ts';
import type { FigureKind } from '../../../formats/lesson/types.ts';
import { majorityThreshold } from '../../../engine/quorum.ts';
import { leaderOf } from '../../../engine/simulation/leader.ts';
import type { EventsFigureData } from './figures/events.ts';
import { quorumLevelsFigureData } from './figures/levels.ts';
import type { QuorumLevelsCell } from './figures/levels.ts';
import { manualPaymentsIn } from './figures/replay.ts';
import { silentLeaderFigureData } from './figures/silence.ts';
import type { SilentLeaderData } from './figures/silence.ts';
import { paymentAttemptsFigureData } from './figures/tries.ts';
import type { PaymentAttemptsData } from './figures/tries.ts';

/** One box in a lesson figure that is drawn as rows of boxes. `is` says what the box stands for. */
export interface FigureBox {
  readonly is: 'payer' | 'reader' | 'replica' | 'read' | 'wrote' | 'sent' | 'site' | 'all';
  /** Id of the client, host or site that this box of the diagram shows. */
  readonly of: string;
  /** What this box of a lesson diagram shows: a stored value or a request's outcome. Null if there is neither. */
  readonly value:
    | { readonly data: number; readonly shown: ReturnType<Simulation['show']> }
    | Outcome
    | null;
  readonly note?: 'stale' | 'lost' | 'kept' | 'refused' | 'leader';
  /**
   * How this box is connected to the previous box. `out` is a one-way connection from the previous
   * box to this one, and `in` is the reverse.
   */
  readonly link?: 'next' | 'whole' | 'cut' | 'out' | 'in' | 'plus' | 'equals';
}

export interface FigureBoxRow {
  readonly payment?: { readonly client: string; readonly amount: number; readonly at: Micros };
  readonly boxes: readonly FigureBox[];
}

export interface QuorumFigureRow {
  readonly client: string;
  readonly did: 'read' | 'wrote' | 'reached';
  /** The value that was read or written, or the quorum's size if `did` is 'reached'. */
  readonly value: number;
  readonly hosts: readonly string[];
  readonly at: Micros;
  /** The operation's outcome. If one operation takes several rows of the figure, only its last row has this. */
  readonly outcome: Outcome | null;
}

export type FigureData =
  | { readonly as: 'events'; readonly rows: readonly EventsFigureData[] }
  | { readonly as: 'tries'; readonly rows: readonly PaymentAttemptsData[] }
  | ({ readonly as: 'silence' } & SilentLeaderData)
  | { readonly as: 'levels'; readonly rows: readonly (readonly QuorumLevelsCell[])[] }
  | { readonly as: 'boxes'; readonly rows: readonly FigureBoxRow[] }
  | {
      readonly as: 'grid';
      readonly hosts: readonly string[];
      readonly rows: readonly QuorumFigureRow[];
    }
  | {
      readonly as: 'bars';
      readonly rows: readonly {
        readonly p50: Micros;
        readonly anomalies: number;
      }[];
    };

const hostsOf = ({ simulation, service }: ObservedRun) =>
  simulation.scenario.services[service]!.hosts;
const hostOf = (seen: ObservedRun, operation: OperationRecord): string =>
  hostsOf(seen)[operation.replica]!;
const clientOf = ({ simulation }: ObservedRun, operation: OperationRecord): string =>
  simulation.scenario.clients[operation.client]!.id;
const requestsIn = ({ history, key }: ObservedRun) => history.filter(({ op }) => op.key === key);
const sideOf = (seen: ObservedRun, host: string): readonly string[] =>
  hostsOf(seen).filter((other) =>
    partitionSidesOfSimulation(seen.simulation).some(
      ({ hosts }) => hosts.includes(host) && hosts.includes(other),
    ),
  );

function valueOf({ simulation, service, key }: ObservedRun, content?: Content | null) {
  if (!content || content.data === null) return null;
  return { data: content.data, shown: simulation.show(service, key, content) };
}

function linkOf(seen: ObservedRun, from: string, to: string): 'whole' | 'cut' | 'out' | 'in' {
  const passes = (a: string, b: string): boolean =>
    sideOf(seen, a).includes(b) &&
    !seen.simulation.faults.blocked.some((pair) => pair[0] === a && pair[1] === b);
  if (passes(from, to)) return passes(to, from) ? 'whole' : 'out';
  return passes(to, from) ? 'in' : 'cut';
}

const replicaBox = (seen: ObservedRun, host: string): FigureBox => ({
  is: 'replica',
  of: host,
  value: valueOf(seen, displayedValueAt(seen.simulation, seen, host)),
});

/**
 * Builds a grid that shows, for each client's latest payment, which replicas were reachable and how
 * many were needed.
 */
function reachableReplicas(seen: ObservedRun): FigureData {
  const hosts = hostsOf(seen);
  const { read, write } = seen.simulation.scenario.services[seen.service]!;
  const majority = majorityThreshold(hosts.length);
  const mode = seen.simulation.mode(seen.service);
  const sizes = [read, write].map((level) => (typeof level === 'number' ? level : majority));
  const bft = Math.floor((2 * hosts.length) / 3) + 1;
  const needed = {
    ap: 1,
    cp: majority,
    tunable: Math.max(...sizes),
    'longest-chain': 1,
    bft,
    custom: 1,
  }[mode];
  const running = runningReplicas(seen.simulation, seen.service).map(({ host }) => host);
  const latest = new Map(manualPaymentsIn(seen).map((payment) => [payment.client, payment]));
  const rows = [...latest.values()].map((payment) => ({
    client: clientOf(seen, payment),
    did: 'reached' as const,
    value: payment.reply?.gathered?.need ?? needed,
    hosts: running.filter((host) => linkOf(seen, hostOf(seen, payment), host) === 'whole'),
    at: payment.invokedAt,
    outcome: payment.outcome,
  }));
  return { as: 'grid', hosts, rows };
}

/** Builds a grid that shows which replicas took part in each successful read and write. */
function quorums(seen: ObservedRun): FigureData {
  // Raft has no separate read and write quorums, so draw its majority instead.
  if (
    runningReplicas(seen.simulation, seen.service).some(
      ({ replica }) => replica.protocol.agreesBy === 'log',
    )
  )
    return reachableReplicas(seen);
  const hosts = hostsOf(seen);
  // Replay the run while recording protocol events (`notes`), because the figure needs to know
  // which replicas acknowledged each write.
  const noted = createSimulation(
    { ...seen.simulation.run, interventions: [...seen.interventions] },
    { notes: true },
  );
  noted.runUntil(seen.simulation.now);
  const confirmed = requestsIn(seen).filter(
    (operation) => operation.byHand && operation.outcome === 'ok',
  );
  const rows = confirmed.flatMap((operation): QuorumFigureRow[] => {
    const notes = noted.notes.filter(({ note }) => note['operation'] === operation.id);
    const writing = notes.find(({ note }) => note['phase'] === 'write');
    const acknowledged = notes.find(({ note }) => note.kind === 'acknowledged');
    const row = (
      did: QuorumFigureRow['did'],
      value: number,
      by: readonly number[],
      at: Micros,
    ) => ({
      client: clientOf(seen, operation),
      did,
      value,
      hosts: by.map((replica) => hosts[replica]!),
      at,
      outcome: did === 'wrote' ? operation.outcome : null,
    });
    const readAt = writing?.time ?? operation.finishedAt;
    const read = row('read', operation.seen?.data ?? 0, operation.reply?.answeredBy ?? [], readAt);
    // Show a write only if it was acknowledged. Omit the writes that a read makes for read repair.
    if (!acknowledged || operation.op.f === 'read') return [read];
    return [
      read,
      row('wrote', operation.data ?? 0, acknowledged.note['by'] as number[], operation.finishedAt),
    ];
  });
  return { as: 'grid', hosts, rows: rows.toSorted((a, b) => a.at - b.at) };
}

/**
 * Builds a figure that shows, for each acknowledged payment, the values it read and wrote, and
 * whether the write survived.
 */
function writes(seen: ObservedRun): FigureData {
  const { agree, lostWrites } = seen.measures;
  const confirmed = manualPaymentsIn(seen).filter(({ outcome }) => outcome === 'ok');
  const rows = confirmed.map((payment): FigureBoxRow => {
    const client = clientOf(seen, payment);
    const of = hostOf(seen, payment);
    const isLost = lostWrites.some(({ version }) => version === payment.id);
    const wrote = valueOf(seen, { data: payment.data ?? null });
    return {
      payment: { client, amount: walletPaymentAmount(payment), at: payment.invokedAt },
      boxes: [
        { is: 'read', of, value: valueOf(seen, payment.seen) },
        {
          is: 'wrote',
          of,
          value: wrote,
          link: 'next',
          ...(agree && { note: isLost ? 'lost' : 'kept' }),
        },
        { is: 'payer', of: client, value: payment.outcome, link: 'next' },
      ],
    };
  });
  return { as: 'boxes', rows };
}

/**
 * Builds a figure that adds up the successful updates at each site, and shows the merged value once
 * the replicas agree.
 */
function sum(seen: ObservedRun): FigureData {
  const { sites } = seen.simulation.scenario;
  const changes = requestsIn(seen).filter(({ op, outcome }) => op.f !== 'read' && outcome === 'ok');
  const boxes = [...new Set(changes.map(({ place }) => place))]
    .toSorted((a, b) => a - b)
    .map((site, index): FigureBox => {
      const data = changes.filter(({ place }) => place === site).length;
      const link = index > 0 && { link: 'plus' as const };
      return { is: 'site', of: sites[site]!.id, value: { data, shown: null }, ...link };
    });
  const all = replicaBox(seen, hostsOf(seen)[0]!);
  if (seen.measures.agree) boxes.push({ ...all, is: 'all', link: 'equals' });
  return { as: 'boxes', rows: [{ boxes }] };
}

/**
 * Builds a figure that compares the latest write with the values on the other side of the
 * partition.
 */
function newest(seen: ObservedRun): FigureData {
  const last = requestsIn(seen).findLast(({ op, outcome }) => op.f === 'write' && outcome);
  if (last?.op.f !== 'write') return { as: 'boxes', rows: [] };
  const from = hostOf(seen, last);
  const beyond = hostsOf(seen).filter((host) => !sideOf(seen, from).includes(host));
  const refused = last.outcome === 'failed' && { note: 'refused' as const };
  const boxes = beyond.slice(0, 3).map((host, index): FigureBox => {
    const held = displayedValueAt(seen.simulation, seen, host);
    const isStale = last.outcome === 'ok' && held !== null && held.id !== last.id;
    const link = linkOf(seen, beyond[index - 1] ?? from, host);
    return { ...replicaBox(seen, host), link, ...(isStale && { note: 'stale' }) };
  });
  const sent: FigureBox = { is: 'sent', of: from, value: valueOf(seen, last.op), ...refused };
  return { as: 'boxes', rows: [{ boxes: [sent, ...boxes] }] };
}

/**
 * Builds a figure with one row per run. Each row shows the path from the paying client to the
 * reading client, or to the leader if the run has no read.
 */
function paths(runs: readonly ObservedRun[]): FigureData {
  const [payer] = runs.flatMap(manualPaymentsIn);
  if (!payer) return { as: 'boxes', rows: [] };
  const rows = runs.map((seen): FigureBoxRow => {
    const { simulation, measures } = seen;
    const reads = requestsIn(seen).filter(({ op }) => op.f === 'read');
    const read = reads.findLast(({ byHand }) => byHand);
    const leader = leaderOf(simulation, seen.service);
    const near = hostOf(seen, payer);
    const far = read ? hostOf(seen, read) : (leader ?? near);
    const boxes: FigureBox[] = [
      { is: 'payer', of: clientOf(seen, payer), value: manualPaymentsIn(seen)[0]?.outcome ?? null },
      { ...replicaBox(seen, near), link: 'next' },
      {
        ...replicaBox(seen, far),
        link: linkOf(seen, near, far),
        ...(!read && leader && { note: 'leader' }),
      },
    ];
    if (!read) return { boxes };
    const stale = measures.staleReads === reads.length && { note: 'stale' as const };
    const value = valueOf(seen, read.seen);
    return {
      boxes: [...boxes, { is: 'reader', of: clientOf(seen, read), value, link: 'next', ...stale }],
    };
  });
  return { as: 'boxes', rows };
}

const latency = (runs: readonly ObservedRun[]): FigureData => ({
  as: 'bars',
  rows: runs.map(({ measures, simulation }) => ({
    p50: measures.latency.write.p50 ?? 0,
    anomalies: countOutcomes(simulation).outcomes.anomalies,
  })),
});

const tries = (runs: readonly ObservedRun[]): FigureData => ({
  as: 'tries',
  rows: runs.flatMap((seen) => paymentAttemptsFigureData(seen) ?? []),
});

function silence(seen: ObservedRun): FigureData {
  const worlds = silentLeaderFigureData(seen);
  return worlds ? { as: 'silence', ...worlds } : { as: 'boxes', rows: [] };
}

const levels = (seen: ObservedRun): FigureData => ({
  as: 'levels',
  rows: quorumLevelsFigureData(seen),
});

/**
 * Computes the data of a lesson figure from the run `seen`. `before` returns the previous run, for
 * figures that compare two runs.
 */
export function figureDataOf(
  kind: Exclude<FigureKind, 'events' | 'leaders'>,
  seen: ObservedRun,
  before: () => ObservedRun | null,
): FigureData {
  if (kind !== 'paths' && kind !== 'latency' && kind !== 'tries')
    return { reach: reachableReplicas, quorums, writes, sum, newest, silence, levels }[kind](seen);
  return { paths, latency, tries }[kind]([before(), seen].filter((run) => run !== null));
}
