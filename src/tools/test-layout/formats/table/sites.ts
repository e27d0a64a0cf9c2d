/**
 * Works out which names in a table of round-trip times refer to the same site, and looks up a site
 * by any of its names.
 *
 * Names are merged only if they clearly mean the same place, such as `Mumbai` and `ap-south-1`.
 * Misspellings are never corrected. They are reported as errors, because a wrong merge would
 * silently change the times.
 */
import { normalizeName } from '../../../../engine/internal.ts';
import { MAX_LOCAL_ROUND_TRIP_MS } from '../../../model.ts';
import { decisionErrorResult } from '../decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from '../decision-notes.ts';
import { parseRoundTripMs, normalizeHeading } from './cell.ts';
import { MAX_TABLE_SITES } from './entries.ts';
import type { LatencyEntries, LatencyEntry } from './entries.ts';
import { areTagsCompatible, isTagSubset, parsePlaceTags } from './places.ts';
import type { PlaceTags } from './places.ts';

export interface TableSite {
  /** The site's name, as it is first spelled in the table. */
  readonly name: string;
  readonly aliases: string[];
  tags: PlaceTags;
  /**
   * The site's index among the rows (`row`) and among the columns (`column`), or -1 if it has no
   * row or column.
   */
  row: number;
  column: number;
  readonly entries: Map<TableSite, LatencyEntry[]>;
}

function addEntry(from: TableSite, to: TableSite, entry: LatencyEntry): void {
  const known = from.entries.get(to);
  if (known) known.push(entry);
  else from.entries.set(to, [entry]);
}

/**
 * Returns the first round-trip time that the table gives for two sites, in either direction, or 0
 * if there is none.
 */
const msBetween = (a: TableSite, b: TableSite): number =>
  [...(a.entries.get(b) ?? []), ...(b.entries.get(a) ?? [])]
    .map(({ text, scale }) => Number(parseRoundTripMs(text, scale)))
    .find((ms) => ms > 0) ?? 0;

const hasDiagonal = (sites: readonly TableSite[]): boolean =>
  sites.some((site) => msBetween(site, site) > 0);

const areRowAndColumn = (a: TableSite, b: TableSite): boolean => a.column < 0 && b.row < 0;

/** Builds the list of sites from a table's entries, merging the names that mean the same site. */
export function buildTableSites({
  rowNames,
  columnNames,
  entries,
  isGrid,
}: LatencyEntries): ResultWithNotes<TableSite[]> {
  const byName = new Map<string, TableSite>();
  for (const [axis, names] of [
    ['row', rowNames],
    ['column', columnNames],
  ] as const) {
    for (const [at, name] of names.entries()) {
      const blank = { name, aliases: [], row: -1, column: -1, entries: new Map() };
      const site = byName.get(normalizeName(name)) ?? { ...blank, tags: parsePlaceTags(name) };
      site[axis] = at;
      if (byName.set(normalizeName(name), site).size > MAX_TABLE_SITES)
        return decisionErrorResult('too-many-places', { limit: MAX_TABLE_SITES });
    }
  }
  const fileEntries = (): void => {
    for (const site of byName.values()) site.entries.clear();
    for (const entry of entries) {
      const from = byName.get(normalizeName(entry.from));
      const to = byName.get(normalizeName(entry.to));
      if (from && to) addEntry(from, to, entry);
    }
  };
  fileEntries();
  const aliases = aliasesAmong([...byName.values()], isGrid);
  for (const [alias, site] of aliases) {
    site.aliases.push(alias.name);
    site.row = Math.max(site.row, alias.row);
    site.column = Math.max(site.column, alias.column);
    if (isTagSubset(site.tags, alias.tags)) site.tags = alias.tags;
    byName.set(normalizeName(alias.name), site);
  }
  if (aliases.size > 0) fileEntries();
  return { ok: true, value: [...new Set(byName.values())] };
}

/**
 * Finds the entries in `sites` that are just another name for an earlier entry. Returns a map from
 * each such alias to the earlier entry. A name that could mean two different sites is not merged
 * with either.
 */
function aliasesAmong(sites: readonly TableSite[], isGrid: boolean): Map<TableSite, TableSite> {
  // If one name appears only as a row, and a similar name only as a column, they are normally the
  // same site. The exception is a triangular matrix without a diagonal, in which one site always
  // lacks a row and another lacks a column. There, keep the two names apart if the table has a time
  // between them.
  const isTriangle = !hasDiagonal(sites) && sites.filter(({ row }) => row < 0).length === 1;
  const areSame = (a: TableSite, b: TableSite): boolean => {
    if (!areTagsCompatible(a.tags, b.tags)) return false;
    if (areRowAndColumn(a, b) || areRowAndColumn(b, a)) return !isTriangle || msBetween(a, b) === 0;
    return !isGrid && a.tags.hasOnlyKnownParts && b.tags.hasOnlyKnownParts && msBetween(a, b) === 0;
  };
  const groups = new Map(sites.map((a) => [a, sites.filter((b) => a === b || areSame(a, b))]));
  const aliases = new Map<TableSite, TableSite>();
  for (const [site, group] of groups) {
    const isClear = group.every((other) => {
      const own = groups.get(other)!;
      return own.length === group.length && own[0] === site;
    });
    if (isClear) for (const alias of group.slice(1)) aliases.set(alias, site);
  }
  return aliases;
}

/**
 * Returns true if two names differ by one typo: a letter that was added, dropped, changed or
 * swapped.
 */
function areSpelledAlike(site: TableSite, other: TableSite): boolean {
  let a = normalizeName(site.name);
  let b = normalizeName(other.name);
  const isNumbered = /\d|\b[a-z]$/i.test(site.name) && a.slice(0, -1) === b.slice(0, -1);
  if (a.length < 4 || isNumbered || (site.tags.hasOnlyKnownParts && other.tags.hasOnlyKnownParts))
    return false;
  while (a !== '' && a[0] === b[0]) [a, b] = [a.slice(1), b.slice(1)];
  while (a !== '' && a.at(-1) === b.at(-1)) [a, b] = [a.slice(0, -1), b.slice(0, -1)];
  return Math.max(a.length, b.length) === 1 || (a.length === 2 && b === `${a[1]}${a[0]}`);
}

/**
 * Checks whether two of the `chosen` sites are probably the same site, under names that were too
 * different to merge. Returns an error about them, or null.
 */
export function findSiteNameMismatch(
  chosen: readonly TableSite[],
  all: readonly TableSite[],
  isGrid: boolean,
): DecisionNote | null {
  const isInOrder = isGrid && all.some(({ row, column }) => row === column);
  const withDiagonal =
    hasDiagonal(all) || (isGrid && chosen.filter(({ row }) => row < 0).length > 1);
  const suspects = chosen
    .flatMap((a) => chosen.flatMap((b) => (a === b || a.entries.size === 0 ? [] : [{ a, b }])))
    .filter(({ a, b }) => {
      const ms = msBetween(a, b);
      if (!areRowAndColumn(a, b)) return !isGrid && ms === 0 && areSpelledAlike(a, b);
      if (isInOrder && a.row === b.column) return true;
      if (ms === 0) return isGrid || areSpelledAlike(a, b);
      return ms <= MAX_LOCAL_ROUND_TRIP_MS && withDiagonal;
    });
  const found = suspects.find(({ a, b }) => areSpelledAlike(a, b)) ?? suspects[0];
  if (!found) return null;
  const { a, b } = found;
  const { line } = [...a.entries.values()][0]![0]!.position;
  const kind = isGrid ? 'name-mismatch' : 'similar-names';
  return { kind, parameters: { line, a: a.name, b: b.name } };
}

/**
 * Returns the sites that `name` may refer to. It tries an exact spelling first, then a matching
 * city or region code, and then whole words of the name.
 */
export function findSitesByName(sites: readonly TableSite[], name: string): readonly TableSite[] {
  const tags = parsePlaceTags(name);
  const spaced = (text: string): string =>
    ` ${normalizeHeading(text).replace(/[\p{P} ]+/gu, ' ')} `;
  const tests: readonly ((site: TableSite) => boolean)[] = [
    (site) =>
      [site.name, ...site.aliases].some(
        (spelling) => normalizeName(spelling) === normalizeName(name),
      ),
    (site) => isTagSubset(tags, site.tags),
    (site) => tags.hasOnlyKnownParts && isTagSubset(site.tags, tags),
    (site) => spaced(site.name).includes(spaced(name)),
  ];
  return tests.map((test) => sites.filter(test)).find(({ length }) => length > 0) ?? [];
}

/**
 * Returns, in alphabetical order, the names of the sites that match a search query, which may be
 * incomplete.
 */
export function searchSites(sites: readonly TableSite[], query: string): string[] {
  const named = new Set(findSitesByName(sites, query));
  const matches = ({ name, aliases, tags }: TableSite): boolean =>
    [name, ...aliases, ...tags.all].some((spelling) =>
      normalizeName(spelling).includes(normalizeName(query)),
    );
  return sites
    .filter((site) => named.has(site) || matches(site))
    .map(({ name }) => name)
    .sort(new Intl.Collator('en', { numeric: true }).compare);
}
