/** Checks at compile time that two types are identical. Mutual assignability would miss an extra optional field. */
type Probe<A> = <T>() => T extends A ? 1 : 2;
export type Same<A, B> = Probe<A> extends Probe<B> ? true : never;
