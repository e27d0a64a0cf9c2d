/**
 * Computes the data of the `log` view in its counting form, which covers all the confirmed writes
 * of a run. Each row is a replica. Writes that are held by the same set of replicas share a column,
 * which shows how many such writes there are.
 */
import type { OperationRecord } from '../../history/history.ts';
import { requestClassifierFor } from '../../reading/results.ts';
import type { ResultCounts } from '../../reading/results.ts';
import {
  answeringHostOf,
  contactedHostOf,
  hostsToShow,
  isConfirmedWrite,
  latestPartitionOf,
  manualClientOf,
  selectRequests,
  toShownRequest,
} from '../source.ts';
import type { ShownRequest, MechanismSource } from '../source.ts';
import type { LogMechanism } from '../types.ts';
import { writeHoldersOf, createLossLookup } from './holders.ts';
import type { LogCellState, LogGridData, LogColumn } from './types.ts';

interface Counted {
  readonly isCutOff: boolean;
  /** The results of the requests that were sent to this row's host. */
  readonly results: ResultCounts;
  /** The latest request that the user sent to this row's host. */
  readonly request: ShownRequest | null;
}

/**
 * The data of the counting `log` view. Lost writes that no row holds are shown in an extra row at
 * the bottom.
 */
export interface WriteCountSnapshot extends LogGridData<Counted, LogColumn> {
  readonly view: 'log';
  /**
   * The number of writes before the point where the logs diverge, or null if they do not diverge.
   */
  readonly fork: number | null;
  /**
   * The number of confirmed writes. It equals `everywhere + atRisk + lost`, plus the writes that
   * only some rows hold.
   */
  readonly confirmed: number;
  readonly everywhere: number;
  readonly atRisk: number;
  readonly lost: number;
}

/** If there are at most this many writes, each write gets its own column. */
const MAX_SINGLE = 20;
const MAX_PHONES = 2;

export function writeCountSnapshotOf(
  shown: MechanismSource,
  mechanism: LogMechanism,
): WriteCountSnapshot {
  const { simulation } = shown;
  // The rows show the replicas of a single service. If `mechanism.service` is a pattern rather than
  // an id, use the service that the UI is showing.
  const service =
    Object.keys(simulation.scenario.services).find((id) => id === mechanism.service) ??
    shown.service;
  const requests = selectRequests(shown, { ...mechanism, service });
  const confirmed = requests.filter(isConfirmedWrite);
  const lossOf = createLossLookup(shown);
  const all = writeHoldersOf({ ...shown, service }, lossOf);
  const hosts = all.map(({ host }) => host);
  const isFlow = all[0]!.role === 'service';
  const holders = isFlow
    ? all
    : hostsToShow(simulation, hosts, mechanism.hosts).map((host) => all[hosts.indexOf(host)]!);
  const { since = 0, until = 0, sides = [] } = latestPartitionOf(simulation) ?? {};
  const sideOf = (host: string) => sides.find((side) => side.hosts.includes(host));
  const wasMissed = (write: OperationRecord, host: string) =>
    write.invokedAt >= since &&
    write.finishedAt < (until ?? 0) &&
    sideOf(host)?.hosts.includes(answeringHostOf(simulation, write)) === false;

  const runs = new Map<string, { states: (LogCellState | null)[]; writes: OperationRecord[] }>();
  const totals = { everywhere: 0, atRisk: 0, lost: 0 };
  const discarded: OperationRecord[] = [];
  // Writes that have the same state in each row are counted in one column. That alone would hide
  // the order of the writes. So a column of lost or late writes is a "landmark": once a new
  // landmark appears, later writes that every row holds go into a new column. Writes that are still
  // being replicated do not make a landmark.
  const landmarks = new Set<string>();
  for (const write of confirmed) {
    const loss = lossOf(write.id);
    const held = holders.map(({ has }) => has(write));
    const isEverywhere = !loss && held.every(Boolean);
    const states = holders.map(({ host }, row): LogCellState | null => {
      if (!isEverywhere) return held[row] ? (loss ?? 'new') : 'missing';
      return mechanism.catchUp && wasMissed(write, host) ? 'caught-up' : 'shared';
    });
    if (loss && !held.includes(true)) {
      states.fill(null).push(loss);
      discarded.push(write);
    }
    const isShared = states.every((state) => state === 'shared');
    const name = isShared ? `${landmarks.size}` : states.join();
    if (loss || states.includes('caught-up')) landmarks.add(name);
    if (!runs.has(name)) runs.set(name, { states, writes: [] });
    runs.get(name)!.writes.push(write);
    if (loss) totals[loss === 'lost' ? 'lost' : 'atRisk']++;
    else if (isEverywhere) totals.everywhere++;
  }

  const { count } = requestClassifierFor(simulation);
  const rows = holders.map(({ host, role }): WriteCountSnapshot['rows'][number] => {
    const here = requests.filter((request) => contactedHostOf(simulation, request) === host);
    const latest = here.findLast(({ byHand }) => byHand);
    const reachable = hosts.filter((other) => sideOf(other) === sideOf(host));
    return {
      host,
      role,
      isCutOff: !isFlow && until === null && 2 * reachable.length <= hosts.length,
      results: count(here),
      request: latest ? toShownRequest(simulation, latest) : null,
    };
  });
  if (discarded.length > 0) {
    const [only, ...others] = new Set(discarded.map((write) => answeringHostOf(simulation, write)));
    const host = others.length > 0 ? '' : only!;
    rows.push({ host, role: 'discarded', isCutOff: false, results: count([]), request: null });
  }
  const columns = [...runs.values()].flatMap(({ states, writes }) =>
    (confirmed.length > MAX_SINGLE ? [writes] : writes.map((write) => [write])).map((some) => {
      const phones = new Set(some.flatMap((write) => manualClientOf(simulation, write) ?? []));
      const clients = [...phones].slice(-MAX_PHONES);
      const cellOf = (state?: LogCellState | null) =>
        state ? { state, clients: state === 'missing' ? [] : clients } : null;
      return { count: some.length, cells: rows.map((_, row) => cellOf(states[row])) };
    }),
  );
  const isAhead = (a: number, b: number) =>
    columns.some(({ cells }) => cells[a]?.state === 'new' && cells[b]?.state === 'missing');
  const hasFork =
    totals.atRisk + totals.lost > 0 ||
    rows.some((_, a) => rows.some((__, b) => isAhead(a, b) && isAhead(b, a)));
  const fork = hasFork
    ? runs.keys().next().value === '0'
      ? runs.get('0')!.writes.length
      : 0
    : null;
  return { view: 'log', rows, columns, fork, confirmed: confirmed.length, ...totals };
}
