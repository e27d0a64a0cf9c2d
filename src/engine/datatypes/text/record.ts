import type { Content, Json } from '../../model.ts';
import { actionFieldsOf, sizeLimitExceeded } from '../record.ts';
import type { RequestedChange, ChangeContext, DataKind, ChangeTag } from '../record.ts';
import {
  insertCharacters,
  joinTexts,
  tagsPresentInText,
  lastTagTypedBy,
  nextCharacterTag,
  visibleCharacterTags,
  removeCharacters,
  joinTextsByPosition,
  visibleTextOf,
} from './state.ts';
import type { TextCharacters } from './state.ts';

/**
 * The maximum number of characters in a text, including tombstones. It is small because each change
 * sends the whole text (up to 33 KB).
 */
const MAX_CHARACTERS = 500;

/** Matches a character with its combining marks and joiners, by simple rules that all browsers agree on. */
const GRAPHEME = /.(?:\p{M}|\u200d.?)*/gsu;

const graphemesIn = (text: string): readonly string[] => text.match(GRAPHEME) ?? [];

const lettersIn = ({ is }: Content): TextCharacters =>
  (is as unknown as TextCharacters | undefined) ?? [];
const contentOf = (letters: TextCharacters): Content => ({
  data: letters.filter(({ gone }) => !gone).length,
  is: letters as unknown as Json,
});

function insertText(
  state: TextCharacters,
  text: string,
  after: ChangeTag | null,
  at: ChangeContext,
): Content | null {
  const graphemes = graphemesIn(text);
  if (state.length + graphemes.length > MAX_CHARACTERS) return null;
  return contentOf(
    insertCharacters(state, graphemes, after, nextCharacterTag(state, at.replica), at.client),
  );
}

/**
 * Counts how often `text` occurs in `letters`. The characters are taken in id order, so that later
 * edits do not split an occurrence.
 */
const timesWritten = (letters: TextCharacters, text: string): number =>
  letters
    .map(({ sign }) => sign)
    .join('')
    .split(text).length - 1;

/**
 * Counts the characters that acknowledged writes inserted, but that the text has lost. A deleted
 * character stays as a tombstone, and does not count as lost.
 *
 * The count is the larger of two estimates. The first compares how often each character was
 * inserted with how often it occurs. The second does the same for whole inserted strings.
 */
function missing(content: Content, requests: readonly RequestedChange[]): number {
  const letters = lettersIn(content);
  const graphemes = new Map<string, number>();
  const texts = new Map<string, number>();
  const count = (counts: Map<string, number>, key: string, more: number) =>
    counts.set(key, (counts.get(key) ?? 0) + more);
  for (const { change, outcome } of requests) {
    const fields = actionFieldsOf(change, 'insert') ?? actionFieldsOf(change, 'write');
    if (!fields || outcome !== 'ok') continue;
    const written = String(fields['text']);
    count(texts, written, 1);
    for (const sign of graphemesIn(written)) count(graphemes, sign, 1);
  }
  for (const { sign } of letters) count(graphemes, sign, -1);
  const lacking = [...graphemes.values()].reduce((sum, left) => sum + Math.max(0, left), 0);
  const gone = [...texts].reduce((sum, [written, times]) => {
    const left = Math.max(0, times - timesWritten(letters, written));
    return sum + left * graphemesIn(written).length;
  }, 0);
  return Math.max(lacking, gone);
}

export const textKind: DataKind = {
  name: 'text',
  acts: [
    {
      name: 'insert',
      fields: [
        { name: 'at', is: 'place' },
        { name: 'text', is: 'text' },
      ],
    },
    {
      name: 'remove',
      fields: [
        { name: 'at', is: 'place' },
        { name: 'count', is: 'count' },
      ],
    },
    // `write` inserts after the last character that this client wrote, or at the end if it has written none.
    { name: 'write', fields: [{ name: 'text', is: 'text' }] },
  ],
  initial: () => contentOf([]),
  change: (content, change, at) => {
    const state = lettersIn(content);
    // Returns the tags (unique ids) of the characters that the client saw (`at.shown`). The
    // positions in the client's edit refer to that text, not to the current one. A character is
    // left out if a last-write-wins merge has since discarded it.
    const visibleTags = () =>
      at.shown
        ? tagsPresentInText(state, visibleCharacterTags(lettersIn(at.shown)))
        : visibleCharacterTags(state);
    const inserted = actionFieldsOf(change, 'insert');
    if (inserted) {
      const after = visibleTags().slice(0, Number(inserted['at'])).at(-1) ?? null;
      return insertText(state, String(inserted['text']), after, at);
    }
    const removed = actionFieldsOf(change, 'remove');
    if (removed) {
      const from = Number(removed['at']);
      return contentOf(
        removeCharacters(state, visibleTags().slice(from, from + Number(removed['count']))),
      );
    }
    const next = actionFieldsOf(change, 'write');
    if (!next) return null;
    const own = at.client === undefined ? null : lastTagTypedBy(state, at.client);
    return insertText(state, String(next['text']), own ?? visibleTags().at(-1) ?? null, at);
  },
  limited: () => sizeLimitExceeded(MAX_CHARACTERS),
  join: (a, b) => contentOf(joinTexts(lettersIn(a), lettersIn(b))),
  missing,
  mistakes: {
    'replays-positions': {
      join: (a, b) => contentOf(joinTextsByPosition(lettersIn(a), lettersIn(b))),
    },
  },
  show: (content) => ({ as: 'lines', items: visibleTextOf(lettersIn(content)).split('\n') }),
};
