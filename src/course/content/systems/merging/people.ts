/**
 * Scripted edits to a shared list and a shared text, by four clients in three cities. The client
 * Lata acts only after the partition has healed.
 */
import { ms } from '../../../../engine/scenario/common.ts';
import type { ClientSettings, Intervention } from '../../../../engine/scenario/types.ts';
import type { ChangeFields, Micros } from '../../../../engine/model.ts';

const friend = (id: string, site: string, city: string): ClientSettings => ({
  id,
  site,
  service: 'shared',
  host: `${city}-1`,
  access: { kind: 'constant', micros: ms(1) },
  deadline: ms(1000),
  key: 'list',
});

export const EDITING_CLIENTS: readonly ClientSettings[] = [
  friend('meera', 'mumbai', 'mumbai'),
  friend('kabir', 'delhi', 'delhi'),
  friend('divya', 'bengaluru', 'bengaluru'),
  friend('lata', 'indore', 'mumbai'),
];

const act = (
  at: Micros,
  client: string,
  key: 'list' | 'page',
  name: string,
  fields: ChangeFields,
): Intervention => ({
  kind: 'invoke',
  at,
  client,
  request: { kind: 'change', key, change: { kind: 'act', name, fields } },
});

const HEADING = 'Diwali: ';
const WORDS = { meera: 'laddoos ', kabir: 'diyas ', divya: 'flowers ' } as const;
/** The expected content of the shared text document (the key `page`) once all edits are merged. */
export const MERGED_PAGE_TEXT = HEADING + Object.values(WORDS).join('');

/**
 * Returns the edits with which all writers type their words concurrently during the partition: one
 * character every 200 ms, starting at 12 s.
 */
const typed = (
  letter: (character: string) => [name: string, fields: ChangeFields],
  backwards: boolean,
) =>
  Object.entries(WORDS).flatMap(([client, word]) =>
    (backwards ? word.split('').toReversed() : word.split('')).map((character, i) =>
      act(ms(12_000 + 200 * i), client, 'page', ...letter(character)),
    ),
  );

/** When a scripted client reads the shopping list, after the partition has healed. */
export const LIST_READ_TIME = ms(45_000);

const COMMON_EDITS: readonly Intervention[] = [
  act(ms(2000), 'meera', 'list', 'add', { item: 'diyas' }),
  act(ms(3000), 'meera', 'list', 'add', { item: 'sweets' }),
  act(ms(4000), 'meera', 'page', 'write', { text: HEADING }),
  act(ms(15_000), 'meera', 'list', 'remove', { item: 'diyas' }),
  act(ms(15_500), 'meera', 'list', 'remove', { item: 'sweets' }),
  act(ms(20_000), 'kabir', 'list', 'add', { item: 'diyas' }),
  act(ms(20_000), 'divya', 'list', 'add', { item: 'lamps' }),
  { kind: 'invoke', at: LIST_READ_TIME, client: 'lata', request: { kind: 'check', key: 'list' } },
  act(LIST_READ_TIME + ms(1000), 'lata', 'list', 'add', { item: 'rangoli' }),
];

export const SCRIPTED_EDITS: readonly Intervention[] = [
  ...COMMON_EDITS,
  ...typed((character) => ['write', { text: character }], false),
];

/**
 * The same edits as `SCRIPTED_EDITS`, but each word is typed last letter first. Every letter is inserted right after the heading,
 * so the word still reads forwards.
 */
export const EDITS_TYPED_BACKWARDS: readonly Intervention[] = [
  ...COMMON_EDITS,
  ...typed((character) => ['insert', { at: HEADING.length, text: character }], true),
];
