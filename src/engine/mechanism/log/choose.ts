import type { WriteSequence } from './types.ts';

/** Positions that must not scroll away. */
interface Decisive {
  /** The latest fault, and the repairs since. */
  readonly marks: readonly number[];
  /** The latest first. */
  readonly phones: readonly number[];
  readonly lost: readonly number[];
}

const run = (from: number, length: number, step = 1): number[] =>
  Array.from({ length }, (_, offset) => from + offset * step);

/** Chooses about `capacity` writes, the most important first. What the latest fault did stays in view until the next fault. */
export function choosePositions(
  { first, end, inserted }: WriteSequence,
  capacity: number,
  { marks: [fault, ...repairs], phones, lost }: Decisive,
): number[] {
  const share = (part: number) => Math.ceil(capacity * part);
  const near = fault ?? end;
  const byImportance = [
    end - 1,
    // The headline is about these.
    ...phones.slice(0, 2).filter((position) => lost.includes(position)),
    ...(fault === undefined ? [] : [fault, fault - 1]),
    // What a read should have seen, and what replaced a removed entry.
    ...inserted.map(({ position, index }) => index ?? position - 1),
    ...phones.slice(0, 2),
    ...lost.toSorted((a, b) => Math.abs(a - near) - Math.abs(b - near)).slice(0, share(1 / 2)),
    ...phones,
    ...run(end - 1, share(1 / 5), -1),
    ...repairs,
    ...(fault === undefined ? [] : [...run(fault, share(2 / 5)), fault - 2]),
    ...run(end - 1, capacity, -1),
  ];
  const existing = byImportance.filter((position) => first <= position && position < end);
  const chosen = [...new Set(existing)].slice(0, capacity);
  // One write takes hardly more room than the sign that it is left out.
  return [
    ...new Set([...chosen, ...chosen.flatMap((one) => (chosen.includes(one + 2) ? one + 1 : []))]),
  ];
}
