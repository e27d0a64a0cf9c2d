/** Parameter types of the faults panel's messages: directions between hosts, and their state. */

/** A set of directed host pairs that one intervention affects, with hosts by display name. */
export type HostPairSummary =
  | { readonly kind: 'one' | 'both'; readonly from: string; readonly to: string }
  /** All traffic from one host, or all traffic to it. */
  | { readonly kind: 'from'; readonly from: string }
  | { readonly kind: 'to'; readonly to: string }
  | { readonly kind: 'many'; readonly count: number };

/** The display names of a message's sender and receiver. */
export interface HostPairNames {
  readonly from: string;
  readonly to: string;
}

/** The state of traffic from one host to another. */
export type LinkState = 'hears' | 'blocked' | 'held' | 'both' | 'cut' | 'still';
