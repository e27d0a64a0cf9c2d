/**
 * Converts a checked history, or the proof of its violation, to textbook notation, so that the user
 * can open it on the whiteboard.
 */
import { sort } from 'd3-array';
import { initialValueFor } from '../../../engine/internal.ts';
import type { ExplainedOperation } from '../../../formats/history/explain.ts';
import type { TextbookOperation } from '../../model/textbook/history.ts';
import { checkTextbookHistoryModels } from '../../model/textbook/ladder.ts';
import { parseTextbookHistory } from '../../model/textbook/parse.ts';
import { printTextbookHistory } from '../../model/textbook/print.ts';
import type { JudgedRecord } from './judged.ts';

const COLUMNS_PER_EVENT = 2;

const valueText = (value: unknown): string | null =>
  value === null || typeof value === 'string' ? value : JSON.stringify(value);

/** Adds `prefix` to a name that does not start with a letter, as textbook notation requires. */
const nameText = (name: number | string, prefix: string): string =>
  /^\p{L}/u.test(String(name)) ? String(name) : `${prefix}${name}`;

const isExpressible = ({ f, type, at }: ExplainedOperation): boolean =>
  at !== null && ((f === 'read' && type === 'ok') || (f === 'write' && type !== 'fail'));

/**
 * Returns text in textbook notation for a checked history. If the history was written in that
 * notation, this is its original text. Otherwise it is the proof of the history's violation.
 * Returns null if the notation cannot express the proof, for example because the proof has a
 * compare-and-set.
 */
export function toTextbookNotation(judged: JudgedRecord): string | null {
  if (judged.kind !== 'history') return null;
  if (judged.textbook) return judged.textbook.text;
  const proof = judged.explanation?.flaw === null ? judged.explanation.operations : null;
  if (!proof?.every(isExpressible) || !/register|^cas-/.test(judged.judgement.model)) return null;
  const events = sort(proof.flatMap(({ at }) => [at!.call, at!.end]));
  const initial = new Map<string, string>();
  const operations = sort(proof, ({ at }) => at!.call).map((operation): TextbookOperation => {
    const { process, f, type, at, invokedValue, returnedValue } = operation;
    const key = operation.key === null ? 'x' : nameText(operation.key, 'k');
    const first = valueText(initialValueFor(judged.init, operation.key) ?? null);
    if (first !== null) initial.set(key, first);
    const start = COLUMNS_PER_EVENT * events.indexOf(at!.call);
    return {
      process: nameText(process, 'P'),
      kind: f === 'read' ? 'read' : 'write',
      key,
      value: valueText(f === 'read' ? returnedValue : invokedValue),
      start,
      end: type === 'info' ? start + 1 : COLUMNS_PER_EVENT * events.indexOf(at!.end),
      isOpen: type === 'info',
      line: 1,
    };
  });
  const processes = [...new Set(operations.map(({ process }) => process))];
  const text = printTextbookHistory({ processes, operations, initial, isTimed: true });
  // Parse and check the printed text, and use it only if it still shows the violation. A name or
  // value from the original history can mean something else in textbook notation.
  const reread = parseTextbookHistory(text);
  const rung = reread.ok && checkTextbookHistoryModels(reread.value).linearizable;
  return rung && rung.verdict === 'violated' && !rung.isUnwritten ? text : null;
}
