/**
 * Reads and validates a decision file, the input for comparing consistency levels on a layout of
 * sites. A missing round-trip time is an error, and is never taken as 0 ms.
 */
import { sum } from 'd3-array';
import {
  LIMITS,
  findCityByName,
  normalizeName,
  migrateDecision,
} from '../../../engine/internal.ts';
import { isEqualIgnoringKeyOrder } from '../../../formats/lesson/exercise-rules.ts';
import {
  DECISION_LIMITS,
  DEFAULT_SITE,
  HOURS_A_YEAR,
  LOCAL_ROUND_TRIP_MS,
  parseDecisionFile,
  scaleHoursToLayout,
  layoutSizeOf,
} from '../../model.ts';
import type { DecisionInput, DecisionFile } from '../../model.ts';
import { parseMigratedJson } from '../../../formats/scenario/migrated-json.ts';
import { decisionErrorResult } from './decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from './decision-notes.ts';
import { FILE_TOO_LONG_PROBLEM } from '../../../formats/scenario/json.ts';
import { roundTripsAmong } from './round-trip-table.ts';
import type { RoundTripTable } from './round-trip-table.ts';
import { applyDataResidency } from './residency.ts';
import { jsonToTableRows } from './table/json-rows.ts';
import { greatCircleKm } from '../../../formats/scenario/warnings.ts';

/**
 * Round-trip time in ms per km of distance between two cities. `LIGHT_MS` is the physical minimum, at the speed of
 * light in fibre. `ESTIMATE_MS` is used to estimate real round trips.
 */
const LIGHT_MS = 0.01;
const ESTIMATE_MS = 0.024;
/** The round trips A to B and B to A may differ by this fraction without a warning. */
const UNEVEN = 0.1;

const tenths = (ms: number): number => Math.round(ms * 10) / 10;

function kmBetween(a: string, b: string): number | null {
  const city = findCityByName(a);
  const other = findCityByName(b);
  return city && other ? greatCircleKm(city, other) : null;
}

/**
 * Estimates the round-trip time in ms from the distance between two cities. Returns null if either
 * city is unknown.
 */
export function estimatedRoundTrip(a: string, b: string): number | null {
  const km = kmBetween(a, b);
  return km === null ? null : Math.max(1, tenths(km * ESTIMATE_MS));
}

/**
 * Returns true if the text looks like a decision file, even a malformed one, instead of a table of
 * round-trip times.
 */
export const looksLikeDecisionFile = (text: string): boolean =>
  /"kind"\s*:\s*"decision|"sites"\s*:\s*\[\s*\{|"(?:roundTripsMs|levels|hours|prices)"\s*:/i.test(
    text,
  ) ||
  (/"(?:kind|sites|version)" ?:/i.test(text) && !jsonToTableRows(text).ok);

export function readDecisionFile(text: string): ResultWithNotes<DecisionFile> {
  if (text.length > LIMITS.text) return { ok: false, problem: FILE_TOO_LONG_PROBLEM };
  return parseMigratedJson(text, migrateDecision, parseDecisionFile);
}

/** Serializes the file as JSON, with one line per data centre and per row of round trips. */
export function serializeDecisionFile(file: DecisionFile): string {
  const fields = Object.entries({ ...file, deadline: `${file.deadline / 1000} ms` }).map(
    ([name, value]) => {
      const items: unknown[] =
        name === 'sites' || name === 'roundTripsMs' ? (value as unknown[]) : [];
      const lines = items.map((item) => `    ${JSON.stringify(item)}`).join(',\n');
      return `  "${name}": ${lines === '' ? JSON.stringify(value) : `[\n${lines}\n  ]`}`;
    },
  );
  return `{\n${fields.join(',\n')}\n}\n`;
}

/** Replaces the sites in `file` with the `chosen` ones from the pasted table. Existing sites keep their settings. */
export function withSitesFromTable(
  file: DecisionFile,
  table: RoundTripTable,
  chosen: readonly string[],
): ResultWithNotes<DecisionFile> {
  const read = roundTripsAmong(table, chosen);
  if (!read.ok) return read;
  const sites = read.value.names.map((id) => ({
    ...(file.sites.find((site) => normalizeName(site.id) === normalizeName(id)) ?? DEFAULT_SITE),
    id,
  }));
  // `hoursFor` records the size of the layout for which the yearly hours of failure were entered,
  // so that they can be scaled when the layout changes. Drop it: a pasted table describes a
  // different system and not a change to the old one, so scaling would be wrong.
  const { hoursFor: _, ...rest } = file;
  return { ok: true, value: { ...rest, sites, roundTripsMs: read.value.matrix } };
}

function problemOf({ sites, levels, roundTripsMs }: DecisionFile) {
  const replicas = sum(sites, (site) => site.replicas);
  const names = sites.map(({ id }) => normalizeName(id));
  const twice = sites.find((_, i) => names.indexOf(names[i]!) < i);
  const n = sites.length;
  if (n < 2) return decisionErrorResult('too-few-sites');
  if (twice) return decisionErrorResult('site-twice', { name: twice.id });
  if (replicas + n > DECISION_LIMITS.nodes)
    return decisionErrorResult('too-many-replicas', { n, limit: DECISION_LIMITS.nodes - n });
  if (sites.every(({ rate }) => rate === 0)) return decisionErrorResult('no-clients');
  if (levels.length === 0) return decisionErrorResult('no-levels');
  if (replicas < (levels.includes('THREE') ? 3 : 2)) return decisionErrorResult('too-few-replicas');
  const isSquare =
    !roundTripsMs || [roundTripsMs, ...roundTripsMs].every(({ length }) => length === n);
  return isSquare ? null : decisionErrorResult('matrix-shape', { n });
}

/** The validated input for comparing consistency levels, with any warnings about it. */
export interface ResolvedDecision {
  readonly decision: DecisionInput;
  readonly warnings: readonly DecisionNote[];
}

/**
 * Validates the file. Each pair of sites gets one round-trip time: the mean of A to B and B to A, if both are given.
 */
export function resolveDecision(written: DecisionFile): ResultWithNotes<ResolvedDecision> {
  const parsed = parseDecisionFile(written);
  if (!parsed.ok) return parsed;
  const problem = problemOf(parsed.value);
  if (problem) return problem;
  const { version: _, kind: __, roundTripsMs: given, ...rest } = parsed.value;
  const { sites } = rest;
  const warnings: DecisionNote[] = [];
  const roundTripsMs = sites.map((_, i) =>
    sites.map(() => (typeof given?.[i]![i] === 'number' ? given[i][i] : LOCAL_ROUND_TRIP_MS)),
  );
  for (const [i, { id: a }] of sites.entries()) {
    for (const [j, { id: b }] of sites.entries()) {
      if (j <= i) continue;
      const both = given ? [given[i]![j], given[j]![i]] : ['estimate'];
      const known = both.filter((ms): ms is number => typeof ms === 'number' && ms > 0);
      const [there = 0, back = there] = known;
      const estimate = both.includes('estimate') ? estimatedRoundTrip(a, b) : null;
      const ms = there > 0 ? Number(((there + back) / 2).toPrecision(12)) : estimate;
      if (ms === null) return decisionErrorResult('no-round-trip', { a, b });
      const least = tenths((kmBetween(a, b) ?? 0) * LIGHT_MS);
      if (there === 0) warnings.push({ kind: 'estimated', parameters: { a, b, ms } });
      if (Math.abs(there - back) > UNEVEN * Math.min(there, back) + 1e-9)
        warnings.push({ kind: 'uneven', parameters: { a, b, there, back, ms } });
      if (ms < least) warnings.push({ kind: 'faster-than-light', parameters: { a, b, ms: least } });
      roundTripsMs[i]![j] = roundTripsMs[j]![i] = ms;
    }
  }
  // Warn if the round trip within a site is slower than the round trip to another site. The pasted
  // table is then probably misaligned.
  for (const [i, row] of roundTripsMs.entries()) {
    const ms = Math.min(...row);
    if (ms === row[i]) continue;
    const a = sites[i]!.id;
    const b = sites[row.indexOf(ms)]!.id;
    warnings.push({ kind: 'slow-within', parameters: { a, b, within: row[i]!, ms } });
  }
  const placed = applyDataResidency({ ...rest, roundTripsMs, levels: [...new Set(rest.levels)] });
  if (!placed.ok) return placed;
  const { hoursFor, ...own } = placed.value.decision;
  const isDerived = hoursFor && !isEqualIgnoringKeyOrder(hoursFor, layoutSizeOf(own.sites));
  const decision = isDerived
    ? { ...own, hoursFor, hours: scaleHoursToLayout({ ...own, hoursFor }) }
    : own;
  if (sum(Object.values(decision.hours), Number) > HOURS_A_YEAR)
    return decisionErrorResult('too-many-hours');
  warnings.push(...placed.value.warnings);
  const total = sum(decision.sites, ({ replicas }) => replicas);
  const [a, b] = decision.sites.filter(({ replicas }) => 2 * replicas === total);
  if (a && decision.levels.some((level) => /^(RAFT|SERIAL|QUORUM)$/.test(level)))
    warnings.push({ kind: 'even-split', parameters: { a: a.id, ...(b && { b: b.id }), total } });
  return { ok: true, value: { decision, warnings } };
}
