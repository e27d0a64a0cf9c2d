import type { WriteSequence } from './types.ts';

/** The positions of the writes that should stay visible as new writes arrive. */
interface ImportantPositions {
  /**
   * The positions in the sequence of writes at which the latest fault and the later repairs
   * happened.
   */
  readonly marks: readonly number[];
  /** The positions of the user's own writes, the latest first. */
  readonly phones: readonly number[];
  readonly lost: readonly number[];
}

const range = (from: number, length: number, step = 1): number[] =>
  Array.from({ length }, (_, offset) => from + offset * step);

/**
 * Chooses about `capacity` writes to show, and returns their positions, the most important first.
 * The writes that the latest fault affected stay visible until the next fault.
 */
export function chooseWritePositions(
  { first, end, inserted }: WriteSequence,
  capacity: number,
  { marks: [fault, ...repairs], phones, lost }: ImportantPositions,
): number[] {
  const share = (part: number) => Math.ceil(capacity * part);
  const near = fault ?? end;
  const byImportance = [
    end - 1,
    // Next, the user's own writes (`phones`) if they were lost, because the headline on screen
    // refers to them.
    ...phones.slice(0, 2).filter((position) => lost.includes(position)),
    ...(fault === undefined ? [] : [fault, fault - 1]),
    // The write that each inserted column refers to. For a read, that is the write that the read
    // should have seen. For a removed entry, it is the entry that replaced it.
    ...inserted.map(({ position, index }) => index ?? position - 1),
    ...phones.slice(0, 2),
    ...lost.toSorted((a, b) => Math.abs(a - near) - Math.abs(b - near)).slice(0, share(1 / 2)),
    ...phones,
    ...range(end - 1, share(1 / 5), -1),
    ...repairs,
    ...(fault === undefined ? [] : [...range(fault, share(2 / 5)), fault - 2]),
    ...range(end - 1, capacity, -1),
  ];
  const existing = byImportance.filter((position) => first <= position && position < end);
  const chosen = [...new Set(existing)].slice(0, capacity);
  // If only one write lies between two chosen writes, show that write too. It takes hardly more
  // space than the marker for a gap would.
  return [
    ...new Set([
      ...chosen,
      ...chosen.flatMap((position) => (chosen.includes(position + 2) ? position + 1 : [])),
    ]),
  ];
}
