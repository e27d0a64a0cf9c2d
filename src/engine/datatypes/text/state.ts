/**
 * A text CRDT based on Fugue (Weidner and Kleppmann 2023, section 4.1), in which concurrently typed
 * passages never interleave. The characters form a tree. A new character becomes the right child of
 * the character before it. If that character already has a right child, the new one becomes the
 * left child of the character after it. Removed characters stay in the tree as tombstones.
 */
import { binarySearchFirst } from '../../bisect.ts';
import type { ClientId, ReplicaId } from '../../model.ts';
import { compareTags, isSameTag } from '../record.ts';
import type { ChangeTag } from '../record.ts';

export interface TextCharacter {
  readonly tag: ChangeTag;
  /** One user-perceived character (grapheme). */
  readonly sign: string;
  /**
   * The tag (unique id) of the parent character. Null means the root (the start of the text), which
   * has only right children.
   */
  readonly parent: ChangeTag | null;
  readonly side: 'left' | 'right';
  /** True if the character has been removed, and is now a tombstone. */
  readonly gone?: true;
  /** The client that typed the character. */
  readonly by?: ClientId;
}

/** A text's characters, sorted by tag (unique id), not in reading order. */
export type TextCharacters = readonly TextCharacter[];

function indexOf(letters: TextCharacters, tag: ChangeTag): number {
  const from = binarySearchFirst(
    0,
    letters.length,
    (at) => compareTags(letters[at]!.tag, tag) >= 0,
  );
  const found = letters[from];
  return found && isSameTag(found.tag, tag) ? from : -1;
}

/**
 * Returns all characters in reading order, including tombstones. Avoids recursion, because the tree
 * can be very deep.
 */
function inReadingOrder(letters: TextCharacters): TextCharacter[] {
  type Children = Record<TextCharacter['side'], number[]>;
  const children = letters.map((): Children | undefined => undefined);
  const first: number[] = [];
  // Collect each character's left and right children. `letters` is sorted by tag, so each list of
  // children comes out sorted too.
  for (const [at, { parent, side }] of letters.entries()) {
    if (parent === null) first.push(at);
    else (children[indexOf(letters, parent)] ??= { left: [], right: [] })[side].push(at);
  }
  const text: TextCharacter[] = [];
  const ahead: { at: number; open: boolean }[] = [];
  const put = (list: readonly number[] = []): void => {
    for (const at of list.toReversed()) ahead.push({ at, open: true });
  };
  put(first);
  for (let next = ahead.pop(); next !== undefined; next = ahead.pop()) {
    const { at, open } = next;
    if (open) {
      put(children[at]?.right);
      ahead.push({ at, open: false });
      put(children[at]?.left);
    } else text.push(letters[at]!);
  }
  return text;
}

const visibleCharacters = (letters: TextCharacters): TextCharacter[] =>
  inReadingOrder(letters).filter(({ gone }) => !gone);

export const visibleCharacterTags = (letters: TextCharacters): readonly ChangeTag[] =>
  visibleCharacters(letters).map(({ tag }) => tag);

/** Returns those `tags` whose characters are in the text, either visible or as tombstones. */
export const tagsPresentInText = (
  letters: TextCharacters,
  tags: readonly ChangeTag[],
): readonly ChangeTag[] => tags.filter((tag) => indexOf(letters, tag) >= 0);

/**
 * Returns the tag of the visible character before position `at`, or null at the start of the text.
 */
export const tagBeforePosition = (letters: TextCharacters, at: number): ChangeTag | null =>
  visibleCharacterTags(letters).slice(0, at).at(-1) ?? null;

export const lastTagTypedBy = (letters: TextCharacters, client: ClientId): ChangeTag | null =>
  letters
    .filter(({ by }) => by === client)
    .reduce<ChangeTag | null>((last, { tag }) => (last && last[1] > tag[1] ? last : tag), null);

/**
 * Returns the tag for a new character. Its Lamport timestamp is higher than that of any known
 * character.
 */
export const nextCharacterTag = (letters: TextCharacters, replica: ReplicaId): ChangeTag => [
  replica,
  1 + letters.reduce((most, { tag: [, count] }) => Math.max(most, count), 0),
];

const sorted = (letters: TextCharacter[]): TextCharacter[] =>
  letters.sort((a, b) => compareTags(a.tag, b.tag));

function placeAfter(
  letters: TextCharacters,
  after: ChangeTag | null,
): Pick<TextCharacter, 'parent' | 'side'> {
  const isTaken = letters.some(
    ({ parent, side }) =>
      side === 'right' && (parent && after ? isSameTag(parent, after) : parent === after),
  );
  if (!isTaken) return { parent: after, side: 'right' };
  const all = inReadingOrder(letters);
  const place = after === null ? -1 : all.findIndex((letter) => isSameTag(letter.tag, after));
  // `after` already has a right child. So make the new character the left child of the character
  // that follows `after` in reading order. Such a character must exist, because a right child comes
  // after its parent.
  return { parent: all[place + 1]!.tag, side: 'left' };
}

/**
 * Inserts `graphemes` after the character whose tag is `after`, and gives them consecutive tags.
 */
export function insertCharacters(
  letters: TextCharacters,
  graphemes: readonly string[],
  after: ChangeTag | null,
  [replica, count]: ChangeTag,
  by?: ClientId,
): TextCharacters {
  const first = placeAfter(letters, after);
  const written = graphemes.map((sign, i): TextCharacter => {
    const tag = [replica, count + i] as const;
    const place = i === 0 ? first : { parent: [replica, count + i - 1] as const, side: 'right' };
    return { tag, sign, ...(by !== undefined && { by }), ...place } as TextCharacter;
  });
  return sorted([...letters, ...written]);
}

export function removeCharacters(
  letters: TextCharacters,
  tags: readonly ChangeTag[],
): TextCharacters {
  const gone = new Set(tags.map((tag) => indexOf(letters, tag)));
  return letters.map((letter, at) => (gone.has(at) ? { ...letter, gone: true } : letter));
}

export function joinTexts(a: TextCharacters, b: TextCharacters): TextCharacters {
  const joined: TextCharacter[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length || j < b.length) {
    const ours = a[i];
    const theirs = b[j];
    const order = !ours ? 1 : !theirs ? -1 : compareTags(ours.tag, theirs.tag);
    if (order <= 0) i += 1;
    if (order >= 0) j += 1;
    joined.push(order === 0 && theirs!.gone ? theirs! : order > 0 ? theirs! : ours!);
  }
  return joined;
}

/**
 * Merges two texts incorrectly, for bug injection. Each character that `a` lacks is inserted at its
 * index in `b`, so the result depends on the order of merging.
 */
export function joinTextsByPosition(a: TextCharacters, b: TextCharacters): TextCharacters {
  const text = inReadingOrder(a);
  for (const [at, letter] of inReadingOrder(b).entries()) {
    const here = text.findIndex(({ tag }) => isSameTag(tag, letter.tag));
    if (here < 0) text.splice(at, 0, letter);
    else if (letter.gone) text[here] = letter;
  }
  const chain = text.map((letter, at): TextCharacter => {
    return { ...letter, parent: text[at - 1]?.tag ?? null, side: 'right' };
  });
  return sorted(chain);
}

export const visibleTextOf = (letters: TextCharacters): string =>
  visibleCharacters(letters)
    .map(({ sign }) => sign)
    .join('');
