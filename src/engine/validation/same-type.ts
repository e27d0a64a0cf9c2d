/**
 * A helper for `AreTypesIdentical`, which checks at compile time that two types are identical. Testing for
 * mutual assignability would miss an extra optional field.
 */
type Probe<A> = <T>() => T extends A ? 1 : 2;
export type AreTypesIdentical<A, B> = Probe<A> extends Probe<B> ? true : never;
