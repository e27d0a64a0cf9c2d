export interface CaptionQuorumSizes {
  readonly read: number;
  readonly write: number;
}

/**
 * The sides of a partition that are too small for the same quorum. `sideName` is set only if there
 * is exactly one such side.
 */
export interface SidesWithoutQuorum extends CaptionQuorumSizes {
  readonly sideName: string | null;
  /** The number of replicas on each of these sides, in ascending order. */
  readonly sizes: readonly number[];
}

export const readQuorumText = ({ read }: CaptionQuorumSizes): string => `R\u00a0${read}`;
export const writeQuorumText = ({ write }: CaptionQuorumSizes): string => `W\u00a0${write}`;
