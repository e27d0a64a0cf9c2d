/**
 * Computes the data of the `terms` view, which draws Raft's logs as the Raft paper does. Each panel
 * shows the latest entries at one point in time.
 */
import type { Micros } from '../../model.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { hostsToShow, latestPartitionOf, replicasByHost } from '../source.ts';
import type { MechanismSource } from '../source.ts';
import type { TermsMechanism } from '../types.ts';
import { arrangeLogColumns } from './arrange.ts';
import { logEntrySequenceOf } from './entries.ts';
import { displayedRoleOf } from './holders.ts';
import type { LogGridData, LogCell } from './types.ts';

interface InTerm {
  /** The replica's current term, or null while the replica is down. */
  readonly term: number | null;
  /** How many times the replica has started. */
  readonly boots: number;
  /**
   * True if the replica both crashed and restarted since the previous panel. No panel then shows
   * the replica as down.
   */
  readonly hasRestarted?: boolean;
  /** True if a partition separates the replica from the replica in the row above. */
  readonly isApart: boolean;
}

/**
 * The replicas' logs at one point in time. If a log has become shorter since the previous panel,
 * the entries beyond its new end are shown as `discarded`.
 */
type Panel = LogGridData<InTerm> & { readonly at: Micros };

export interface TermsSnapshot {
  readonly view: 'terms';
  /** The number of panels that there will be once all the configured times have passed. */
  readonly capacity: number;
  /** The panels, oldest first. The list is empty unless the service keeps a log. */
  readonly panels: readonly Panel[];
}

const MAX_ENTRIES = 6;

function panelOf(simulation: Simulation, service: string, wanted?: readonly string[]): Panel {
  const replicas = replicasByHost(simulation, service);
  const entries = logEntrySequenceOf(simulation, [...replicas.values()]);
  const first = Math.max(1, entries.end - MAX_ENTRIES);
  const indexes = Array.from({ length: MAX_ENTRIES }, (_, offset) => first + offset);
  const partition = latestPartitionOf(simulation);
  const sides = partition?.until === null ? partition.sides : [];
  const sideOf = (host: string) => sides.find(({ hosts }) => hosts.includes(host));
  const hosts = hostsToShow(simulation, [...replicas.keys()], wanted);
  const shown = hosts.map((host) => replicas.get(host)!);
  const ids = shown.map(({ id }) => id);
  return {
    at: simulation.now,
    columns: arrangeLogColumns(simulation, entries, indexes, ids).columns,
    rows: shown.map((replica, row) => ({
      host: hosts[row]!,
      role: displayedRoleOf(simulation, replica),
      term: simulation.facts(replica.slot)?.term ?? null,
      boots: replica.boots,
      isApart: row > 0 && sideOf(hosts[row]!) !== sideOf(hosts[row - 1]!),
    })),
  };
}

function withChanges(panel: Panel, before: Panel | undefined): Panel {
  if (!before) return panel;
  const changed = (cell: LogCell | null, term: number | undefined): LogCell | null => {
    if (term === undefined || term === cell?.term) return cell;
    return cell ? { ...cell, replaces: term } : { state: 'discarded', clients: [], term };
  };
  return {
    at: panel.at,
    rows: panel.rows.map((row, at) => {
      const { boots, role } = before.rows[at]!;
      return { ...row, hasRestarted: row.boots > boots && role !== 'down' && row.role !== 'down' };
    }),
    columns: panel.columns.map((column) => {
      const old = before.columns.find(({ index }) => index === column.index)?.cells;
      return { ...column, cells: column.cells.map((cell, row) => changed(cell, old?.[row]?.term)) };
    }),
  };
}

export function termsSnapshotOf(
  { simulation, service, replay, cached }: MechanismSource,
  { hosts, moments = [] }: TermsMechanism,
): TermsSnapshot {
  const snapshot = { view: 'terms', capacity: moments.length + 1 } as const;
  const [replica] = replicasByHost(simulation, service).values();
  if (replica?.protocol.agreesBy !== 'log' || !simulation.writes.covers(replica.service))
    return { ...snapshot, panels: [] };
  const earlier = moments
    .filter((at) => at < simulation.now)
    .toSorted((a, b) => a - b)
    .map((at) =>
      cached(`terms ${service} ${at} ${hosts?.join()}`, () =>
        panelOf(replay.simulationAt(at), service, hosts),
      ),
    );
  const panels = [...earlier, panelOf(simulation, service, hosts)];
  return { ...snapshot, panels: panels.map((panel, at) => withChanges(panel, panels[at - 1])) };
}
