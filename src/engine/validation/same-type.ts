/**
 * A helper for `Same`, which checks at compile time that two types are identical. Testing for
 * mutual assignability would miss an extra optional field.
 */
type Probe<A> = <T>() => T extends A ? 1 : 2;
export type Same<A, B> = Probe<A> extends Probe<B> ? true : never;
