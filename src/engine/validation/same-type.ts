/**
 * A helper for `AreTypesIdentical`, which checks at compile time that two types are identical. The
 * simpler test, that each type is assignable to the other, would miss an extra optional field. But
 * TypeScript treats `Probe<A>` as assignable to `Probe<B>` only if `A` and `B` are identical.
 */
type Probe<A> = <T>() => T extends A ? 1 : 2;
export type AreTypesIdentical<A, B> = Probe<A> extends Probe<B> ? true : never;
