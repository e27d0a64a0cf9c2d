/**
 * The state of the form in which the user describes their data centres, so that consistency levels
 * can be compared for them.
 */
import { createStore } from 'zustand/vanilla';
import { LIMITS, findCityByName } from '../../../../engine/internal.ts';
import { isEqualIgnoringKeyOrder } from '../../../../formats/lesson/exercise-rules.ts';
import { DEFAULT_DECISION, DEFAULT_SITE, isInIndia, parseDecisionFile } from '../../../model.ts';
import type { Problem } from '../../../../engine/internal.ts';
import type { DecisionFile, DecisionInput } from '../../../model.ts';
import {
  looksLikeDecisionFile,
  readDecisionFile,
  withSitesFromTable,
} from '../../formats/decision-file.ts';
import { decisionErrorResult } from '../../formats/decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from '../../formats/decision-notes.ts';
import { readRoundTripTable } from '../../formats/round-trip-table.ts';
import type { RoundTripTable } from '../../formats/round-trip-table.ts';
import { decodeDecision } from '../../formats/decision-link.ts';

export {
  serializeDecisionFile,
  estimatedRoundTrip,
  resolveDecision,
} from '../../formats/decision-file.ts';
export { roundTripTableNotes } from '../../formats/round-trip-table.ts';
export { searchSites } from '../../formats/table/sites.ts';
export { encodeDecision } from '../../formats/decision-link.ts';

/**
 * A pasted table with at most this many sites is imported whole. If it has more, the user picks the
 * sites.
 */
export const MAX_AUTO_SELECTED_SITES = 6;

export interface DecisionDraft {
  readonly file: DecisionFile;
  /**
   * The table of round-trip times that was pasted last. `selectedSites` lists the sites that the
   * user selected from it.
   */
  readonly table: RoundTripTable | null;
  readonly selectedSites: readonly string[];
  /** Why the last import (a table, file or share link) was rejected. A rejected import leaves `file` unchanged. */
  readonly problem: DecisionNote | Problem | null;
}

type RoundTrip = number | null | 'estimate';

const matrixOf = ({ sites, roundTripsMs }: DecisionFile): RoundTrip[][] =>
  sites.map((_, i) =>
    sites.map((__, j) => (roundTripsMs ? (roundTripsMs[i]?.[j] ?? null) : 'estimate')),
  );

/**
 * Returns the round-trip time to show for sites `i` and `j`: the mean of the directions that have a
 * time, or null if neither has.
 */
export function shownRoundTrip(file: DecisionFile, i: number, j: number): number | null {
  const known = [file.roundTripsMs?.[i]?.[j], file.roundTripsMs?.[j]?.[i]].filter(
    (ms): ms is number => typeof ms === 'number' && (ms > 0 || i === j),
  );
  return known.length === 0 ? null : Number(((known[0]! + known.at(-1)!) / 2).toPrecision(12));
}

/**
 * Returns the file's sites with the replica counts from `measured`, the layout that was simulated.
 * With `keepInIndia`, replicas abroad are removed before simulating, so `measured` lacks their real
 * count. A site abroad then keeps its count from the file.
 */
const withReplicasOf = (measured: DecisionInput, { sites, keepInIndia }: DecisionFile) =>
  sites.map((site) => {
    const changed = measured.sites.find(({ id }) => id === site.id);
    return changed && (!keepInIndia || isInIndia(site))
      ? { ...site, replicas: changed.replicas }
      : site;
  });

export function createDecisionDraft() {
  const store = createStore<DecisionDraft>(() => ({
    file: DEFAULT_DECISION,
    table: null,
    selectedSites: [],
    problem: null,
  }));
  /**
   * Stores a new version of the form, but only if it is a valid decision file. The form is saved
   * and shared without further checks.
   */
  const take = (
    read: ResultWithNotes<DecisionFile>,
    more: Partial<DecisionDraft> = { table: null },
  ): void => {
    if (!read.ok) return store.setState({ problem: read.problem, ...more });
    const checked = parseDecisionFile(read.value);
    if (!checked.ok) return store.setState({ problem: checked.problem, ...more });
    // Validation normalises the sites' names, so take the sites from the validated copy. Keep the
    // original objects for all other fields, because `decision-storage.ts` compares them by
    // identity to tell an edit from an import.
    const { sites } = checked.value;
    const file = isEqualIgnoringKeyOrder(sites, read.value.sites)
      ? read.value
      : { ...read.value, sites };
    store.setState({ file, problem: null, ...more });
  };
  const edit = (change: Partial<DecisionFile>): void =>
    take({ ok: true, value: { ...store.getState().file, ...change } }, {});
  const tick = (selectedSites: readonly string[], table = store.getState().table!): void =>
    take(withSitesFromTable(store.getState().file, table, selectedSites), { table, selectedSites });
  const read = (text: string): void => {
    if (text.length > LIMITS.text || looksLikeDecisionFile(text))
      return take(readDecisionFile(text));
    const table = readRoundTripTable(text);
    if (!table.ok) return take(table);
    const { names } = table.value;
    const known = names.filter((name) => findCityByName(name));
    tick(
      [names, known, []].find(({ length }) => length <= MAX_AUTO_SELECTED_SITES)!,
      table.value,
    );
  };
  return {
    store,
    edit,
    tick,
    /** Imports a pasted round-trip table or decision file. */
    read,
    readLink(value: string): void {
      const text = decodeDecision(value);
      take(text === null ? decisionErrorResult('bad-link') : readDecisionFile(text));
    },
    /** Sets the round trip between two sites. Null (an emptied field) falls back to the estimate. */
    setRoundTrip(i: number, j: number, ms: number | null): void {
      const roundTripsMs = matrixOf(store.getState().file);
      roundTripsMs[i]![j] = roundTripsMs[j]![i] = ms ?? 'estimate';
      edit({ roundTripsMs });
    },
    addSite(id: string): void {
      const { file } = store.getState();
      const sites = [...file.sites, { id, ...DEFAULT_SITE }];
      const rows = matrixOf(file).map((row): RoundTrip[] => [...row, 'estimate']);
      edit({ sites, roundTripsMs: [...rows, sites.map(() => 'estimate')] });
      store.setState({ table: null });
    },
    /**
     * Applies a suggested change of layout to the form. It copies the replica counts from
     * `measured`, and adds any new site with the round-trip times that were used to measure it.
     */
    applyChange(measured: DecisionInput): void {
      const { file } = store.getState();
      const witness = measured.sites.at(-1)!;
      const sites = withReplicasOf(measured, file);
      const basis = measured.hoursFor && { hoursFor: measured.hoursFor };
      if (sites.some(({ id }) => id === witness.id)) return edit({ sites, ...basis });
      const known = measured.roundTripsMs.at(-1)!;
      // The file needs a round-trip time from every site to the new one. A site that was not
      // simulated, such as a witness abroad, has none, so use the longest known time for it.
      const trips = file.sites.map(
        ({ id }) => known[measured.sites.findIndex((site) => site.id === id)] ?? Math.max(...known),
      );
      edit({
        sites: [...sites, witness],
        roundTripsMs: [...matrixOf(file).map((row, i) => [...row, trips[i]!]), [...trips, null]],
        ...basis,
        allPairs: measured.allPairs,
      });
      store.setState({ table: null });
    },
    removeSite(index: number): void {
      const { file } = store.getState();
      const roundTripsMs = matrixOf(file).map((row) => row.toSpliced(index, 1));
      edit({
        sites: file.sites.toSpliced(index, 1),
        roundTripsMs: roundTripsMs.toSpliced(index, 1),
      });
      store.setState({ table: null });
    },
  };
}
