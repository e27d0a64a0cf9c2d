import * as fc from 'fast-check';

type Property<Values extends [unknown, ...unknown[]]> = Parameters<typeof fc.property<Values>>;

/* oxlint-disable typescript/no-unnecessary-type-parameters -- `Values` links the generators to the predicate. */

/** Asserts a property of generated values. An optional first argument sets the run count (default 100). */
export function forAll<Values extends [unknown, ...unknown[]]>(
  ...property: Property<Values>
): Promise<void>;
export function forAll<Values extends [unknown, ...unknown[]]>(
  runs: number,
  ...property: Property<Values>
): Promise<void>;
export function forAll(...args: unknown[]): Promise<void> {
  const parameters = typeof args[0] === 'number' ? { numRuns: args.shift() as number } : {};
  return fc.assert(fc.property(...(args as Property<[unknown]>)), parameters);
}
