/**
 * Compile-time check that two types, such as a schema's and a declared one, are identical. Compares generic
 * functions, because mutual assignability would miss an extra optional field.
 */
type Probe<A> = <T>() => T extends A ? 1 : 2;
export type Same<A, B> = Probe<A> extends Probe<B> ? true : never;
