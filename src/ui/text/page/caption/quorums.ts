export interface Quorums {
  readonly read: number;
  readonly write: number;
}

/**
 * The sides of a partition that are too small for the same quorum. `sideName` is set only if there
 * is exactly one such side.
 */
export interface ShortSides extends Quorums {
  readonly sideName: string | null;
  /** The number of replicas on each of these sides, in ascending order. */
  readonly sizes: readonly number[];
}

export const r = ({ read }: Quorums): string => `R\u00a0${read}`;
export const w = ({ write }: Quorums): string => `W\u00a0${write}`;
