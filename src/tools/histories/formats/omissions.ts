/**
 * Recognizes omission marks: lines such as `...` that stand for a left-out part of a history.
 *
 * Any mark makes the history an excerpt. A mark between two events is also a "gap". The operations
 * omitted there could explain any result, so a history with a gap always gets the verdict
 * `unknown`.
 */
import { binarySearchFirst } from '../../../engine/internal.ts';
import { isNemesisEvent } from './recorded-order.ts';
import type { FileEvent } from './recorded-order.ts';

const MARK_LENGTH_MAX = 120;
/** Matches the comment characters, brackets and dashes that may surround a mark. */
const DECORATION = /^[\s;#/*<([{~=-]+|[\s,*/>)\]}~=-]+$/g;
/** Matches an ellipsis. Two dots before a slash are excluded, because they begin a file path. */
const DOTS = /^(?:\. ?\.(?![/\\])|…|⋮)|^\d+ .*\blines?\b.*(?:\.\.\.|…)$/;
const SUBJECT = String.raw`(?:(?:[\d,]+|many|some|more|similar|other|lines?|events?|output|log) )*`;
const WORDS = new RegExp(
  String.raw`^${SUBJECT}(?:snip(?:ped)?|omitted|truncated|skipped|elided|more lines)\b[\w ,.…]*$`,
  'i',
);
/**
 * Matches marks such as "20 lines removed". An ordinary log message can use the same verbs, as in
 * "node removed", so only the nouns in `SUBJECT` are accepted.
 */
const COMMON_WORDS = new RegExp(
  String.raw`^${SUBJECT}(?:removed|deleted|cut|left out)(?: here| for brevity| [\d,]+ lines)?[ .…]*$`,
  'i',
);
/**
 * Matches the line with which a Java stack trace abbreviates its frames. Jepsen's logs have many of
 * these, and they are not omission marks.
 */
const STACK_FRAMES = /^\s+\.\.\. \d+ (?:more|common frames omitted)\s*$/;

/** Returns true for a line, such as "...", that marks an omitted part of a pasted history. */
export function isOmissionMark(line: string): boolean {
  if (line.length > MARK_LENGTH_MAX || STACK_FRAMES.test(line)) return false;
  // `grep` prints two dashes between the parts that it shows.
  if (line.trim() === '--') return true;
  const text = line.replace(DECORATION, '');
  return [DOTS, WORDS, COMMON_WORDS].some((mark) => mark.test(text));
}

/**
 * Returns the first line in `markLines` that lies between two events, or undefined if there is
 * none.
 */
export function findGapLine(events: readonly FileEvent[], markLines: readonly number[]) {
  const first = events.reduce((least, { line }) => Math.min(least, line), Infinity);
  const last = events.reduce((most, { line }) => Math.max(most, line), 0);
  return markLines.find((line) => line >= first && line < last);
}

/**
 * Gives each process a new name after each omission mark in `markLines`. An operation may begin or
 * end in the omitted lines, so a completion after a mark must not be paired with an invocation
 * before it.
 */
export function renameProcessesAfterGaps(
  events: readonly FileEvent[],
  markLines: readonly number[],
): FileEvent[] {
  return events.map((event) => {
    const { raw, line } = event;
    const { process } = raw;
    const part = binarySearchFirst(0, markLines.length, (at) => markLines[at]! >= line);
    const isClient =
      (typeof process === 'number' || typeof process === 'string') && !isNemesisEvent(raw);
    if (part === 0 || !isClient) return event;
    return { ...event, raw: { ...raw, process: `${process} (${part + 1})` } };
  });
}
