/** Display names for scenario ids. An id without a translation is shown as is. */
import type { Messages } from './en.ts';
import { list } from './format.ts';

export function nameOrId(table: Readonly<Record<string, string>>, id: string): string {
  return Object.hasOwn(table, id) ? table[id]! : id;
}

/**
 * Returns the display name of a site or host. A numbered host in a known place is named after the
 * place, as in "Andheri 2".
 */
export function placeName({ places }: Messages, id: string): string {
  if (Object.hasOwn(places, id)) return nameOrId(places, id);
  const [, place = '', number] = /^(.+)-(\d)$/.exec(id) ?? [];
  return Object.hasOwn(places, place) ? `${nameOrId(places, place)} ${number}` : id;
}
export const shortPlaceName = (words: Messages, id: string): string =>
  Object.hasOwn(words.shortPlaces, id) ? nameOrId(words.shortPlaces, id) : placeName(words, id);
export const homePlaceName = (words: Messages, client: string, site: string): string =>
  Object.hasOwn(words.homes, client) ? nameOrId(words.homes, client) : placeName(words, site);

/**
 * Returns the display name of a fibre (a network connection between two sites). One without a name
 * of its own is named after the two places in its id, as in "Mumbai-Delhi".
 */
export function fibreName({ fibres, places }: Messages, id: string): string {
  const ends = id.split('-');
  const joinsPlaces = !Object.hasOwn(fibres, id) && ends.every((end) => Object.hasOwn(places, end));
  return joinsPlaces ? ends.map((end) => nameOrId(places, end)).join('-') : nameOrId(fibres, id);
}

/** Returns the display name of one of a scenario's predefined partitions. */
export const cutName = (words: Messages, id: string): string =>
  Object.hasOwn(words.cuts, id) ? nameOrId(words.cuts, id) : placeName(words, id);
/** Lists the names of a partition's sides. An id that is not in `table` is read as site ids joined by "+". */
function sidesName(
  words: Messages,
  table: Readonly<Record<string, string>>,
  ids: readonly string[],
): string {
  const names = ids.flatMap((id) =>
    Object.hasOwn(table, id)
      ? nameOrId(table, id)
      : id.split('+').map((place) => placeName(words, place)),
  );
  return list(names, words.and);
}

/** Returns the names of a partition's sides as written in a title, e.g. "South". */
export const sideNameForTitle = (words: Messages, ...ids: readonly string[]): string =>
  sidesName(words, words.groups, ids);
/** Names partition sides within a sentence, e.g. "the south". */
export const sideNameInSentence = (words: Messages, ...ids: readonly string[]): string =>
  sidesName(words, words.inGroup, ids);

/**
 * Returns a client's display name: a personal name, or "Customer 7" for `customer-7` and `crowd-7`.
 */
export function personName(words: Messages, client: string): string {
  const customer = /^(?:customer|crowd)-(\d+)$/.exec(client);
  if (customer) return words.operations.customer({ clientNumber: Number(customer[1]) });
  return nameOrId(words.people, client);
}

/**
 * Matches the initial of a name: its first letter, with any Devanagari vowel sign. On its own, the
 * Devanagari letter "ra" looks like the rupee sign. So for a name that starts with "ra", the
 * initial includes the second letter too.
 */
const INITIAL = /^(\u0930.\p{M}*|.[\u093E-\u094C]?)/u;

export const personInitial = (words: Messages, client: string): string =>
  Object.hasOwn(words.initials, client)
    ? nameOrId(words.initials, client)
    : (INITIAL.exec(personName(words, client))?.[0] ?? '');
