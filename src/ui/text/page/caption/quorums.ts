export interface CaptionQuorumSizes {
  readonly read: number;
  readonly write: number;
}

/**
 * A group of partition sides that all lack the same quorum, because they have too few replicas.
 * `sideName` is set only if the group has exactly one side.
 */
export interface SidesWithoutQuorum extends CaptionQuorumSizes {
  readonly sideName: string | null;
  /** The number of replicas on each of these sides, in ascending order. */
  readonly sizes: readonly number[];
}

export const readQuorumText = ({ read }: CaptionQuorumSizes): string => `R\u00a0${read}`;
export const writeQuorumText = ({ write }: CaptionQuorumSizes): string => `W\u00a0${write}`;
