/**
 * Converts a draft of a user's protocol to and from an item in My work, the user's list of saved
 * items.
 */
import { tryOrNull } from '../../app/my-work/library.ts';
import type { WorkContent, WorkLibrary } from '../../app/state/work.ts';
import { CHALLENGES } from '../model/challenge/challenges.ts';
import type { ChallengeId } from '../model/challenge/challenges.ts';

export interface ProtocolDraft {
  readonly source: string;
  readonly challenge: ChallengeId | null;
  /**
   * True once the user has completed the challenge with the Test button, even if the code has
   * changed since.
   */
  readonly isFinished?: boolean;
}

const TITLE_MAX = 60;

export const findChallenge = (id: unknown) => CHALLENGES.find((challenge) => challenge.id === id);

/**
 * Converts all line endings to `\n`. CodeMirror makes the same conversion, and the draft's source
 * must stay equal to the text in the editor.
 */
export const normalizeNewlines = (source: string): string => source.replace(/\r\n?/g, '\n');

export function draftToWorkContent({ source, challenge, isFinished }: ProtocolDraft): WorkContent {
  const comment = /^\s*\/\/ *(.*)/.exec(source)?.[1]?.slice(0, TITLE_MAX);
  const text = JSON.stringify({ version: 1, kind: 'protocol', challenge, isFinished, source });
  return { kind: 'protocol', title: challenge ? `${challenge}.js` : (comment ?? ''), text };
}

export function parseProtocolDraft(text: string): ProtocolDraft | null {
  const { kind, source, challenge, isFinished } =
    tryOrNull(() => JSON.parse(text) as Record<string, unknown>) ?? {};
  if (kind !== 'protocol' || typeof source !== 'string') return null;
  return {
    source,
    challenge: findChallenge(challenge)?.id ?? null,
    isFinished: isFinished === true,
  };
}

/** Returns the protocol drafts that are saved in My work, newest first. */
export const savedDrafts = (work: WorkLibrary) =>
  work.list().flatMap((item) => {
    const draft = item.kind === 'protocol' && parseProtocolDraft(item.text);
    return draft ? { item, draft } : [];
  });
