/** Decides which of a table's names mean the same site, and finds a site by any of them. */
import { foldedName } from '../../../../engine/internal.ts';
import { WITHIN_SITE_MS } from '../../../model.ts';
import { failed } from '../decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from '../decision-notes.ts';
import { roundTripIn, wordsOf } from './cell.ts';
import { MAX_PLACES } from './entries.ts';
import type { LatencyEntries, LatencyEntry } from './entries.ts';
import { agree, isWithin, tagsOf } from './places.ts';
import type { PlaceTags } from './places.ts';

export interface TableSite {
  /** The first spelling found. */
  readonly name: string;
  readonly aliases: string[];
  tags: PlaceTags;
  /** Its position among the rows and among the columns, or -1. */
  row: number;
  column: number;
  readonly entries: Map<TableSite, LatencyEntry[]>;
}

function addEntry(from: TableSite, to: TableSite, entry: LatencyEntry): void {
  const known = from.entries.get(to);
  if (known) known.push(entry);
  else from.entries.set(to, [entry]);
}

/** The first time given between two sites, in either direction; 0 if there is none. */
const msBetween = (a: TableSite, b: TableSite): number =>
  [...(a.entries.get(b) ?? []), ...(b.entries.get(a) ?? [])]
    .map(({ text, scale }) => Number(roundTripIn(text, scale)))
    .find((ms) => ms > 0) ?? 0;

const hasDiagonal = (sites: readonly TableSite[]): boolean =>
  sites.some((site) => msBetween(site, site) > 0);

const areRowAndColumn = (a: TableSite, b: TableSite): boolean => a.column < 0 && b.row < 0;

export function sitesOf({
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
      const site = byName.get(foldedName(name)) ?? { ...blank, tags: tagsOf(name) };
      site[axis] = at;
      if (byName.set(foldedName(name), site).size > MAX_PLACES)
        return failed('too-many-places', { limit: MAX_PLACES });
    }
  }
  const fileEntries = (): void => {
    for (const site of byName.values()) site.entries.clear();
    for (const entry of entries) {
      const [from, to] = [entry.from, entry.to].map((name) => byName.get(foldedName(name)));
      if (from && to) addEntry(from, to, entry);
    }
  };
  fileEntries();
  const aliases = aliasesAmong([...byName.values()], isGrid);
  for (const [alias, site] of aliases) {
    site.aliases.push(alias.name);
    site.row = Math.max(site.row, alias.row);
    site.column = Math.max(site.column, alias.column);
    if (isWithin(site.tags, alias.tags)) site.tags = alias.tags;
    byName.set(foldedName(alias.name), site);
  }
  if (aliases.size > 0) fileEntries();
  return { ok: true, value: [...new Set(byName.values())] };
}

/** Maps each later name of a site to its first. A name that could mean two sites is matched to neither. */
function aliasesAmong(sites: readonly TableSite[], isGrid: boolean): Map<TableSite, TableSite> {
  // In a triangle without a diagonal, one site rightly has only a row, and another only a column.
  const isTriangle = !hasDiagonal(sites) && sites.filter(({ row }) => row < 0).length === 1;
  const areSame = (a: TableSite, b: TableSite): boolean => {
    if (!agree(a.tags, b.tags)) return false;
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

/** True if two names differ by a slip of the keyboard: a letter added, dropped, changed or swapped. */
function areSpelledAlike(one: TableSite, other: TableSite): boolean {
  let a = foldedName(one.name);
  let b = foldedName(other.name);
  const isNumbered = /\d|\b[a-z]$/i.test(one.name) && a.slice(0, -1) === b.slice(0, -1);
  if (a.length < 4 || isNumbered || (one.tags.hasOnlyKnownParts && other.tags.hasOnlyKnownParts))
    return false;
  while (a !== '' && a[0] === b[0]) [a, b] = [a.slice(1), b.slice(1)];
  while (a !== '' && a.at(-1) === b.at(-1)) [a, b] = [a.slice(0, -1), b.slice(0, -1)];
  return Math.max(a.length, b.length) === 1 || (a.length === 2 && b === `${a[1]}${a[0]}`);
}

/** Finds two of the `chosen` sites that are probably one, under names that could not be matched. */
export function mismatchAmong(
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
      return ms <= WITHIN_SITE_MS && withDiagonal;
    });
  const found = suspects.find(({ a, b }) => areSpelledAlike(a, b)) ?? suspects[0];
  if (!found) return null;
  const { a, b } = found;
  const { line } = [...a.entries.values()][0]![0]!.position;
  const kind = isGrid ? 'name-mismatch' : 'similar-names';
  return { kind, parameters: { line, a: a.name, b: b.name } };
}

/** The sites that `name` may mean: by a spelling in the table, else by code or city, else by whole words. */
export function sitesNamed(sites: readonly TableSite[], name: string): readonly TableSite[] {
  const tags = tagsOf(name);
  const spaced = (text: string): string => ` ${wordsOf(text).replace(/[\p{P} ]+/gu, ' ')} `;
  const tests: readonly ((site: TableSite) => boolean)[] = [
    (site) => [site.name, ...site.aliases].some((one) => foldedName(one) === foldedName(name)),
    (site) => isWithin(tags, site.tags),
    (site) => tags.hasOnlyKnownParts && isWithin(site.tags, tags),
    (site) => spaced(site.name).includes(spaced(name)),
  ];
  return tests.map((test) => sites.filter(test)).find(({ length }) => length > 0) ?? [];
}

/** The names of the sites that match a search as far as it is typed, in alphabetical order. */
export function searchSites(sites: readonly TableSite[], query: string): string[] {
  const named = new Set(sitesNamed(sites, query));
  const matches = ({ name, aliases, tags }: TableSite): boolean =>
    [name, ...aliases, ...tags.all].some((one) => foldedName(one).includes(foldedName(query)));
  return sites
    .filter((site) => named.has(site) || matches(site))
    .map(({ name }) => name)
    .sort(new Intl.Collator('en', { numeric: true }).compare);
}
