import type { Micros } from '../../engine/index.ts';
import type { AmountRange } from '../../engine/internal.ts';

/** The votes that a candidate has, and the majority that it needs. */
export interface Ballot {
  readonly host: string;
  readonly votes: number;
  readonly need: number;
  readonly isPreVote: boolean;
}

/** The stage of a Raft election that a majority can win. */
export type Election =
  /** No election timeout has fired yet. `host` is the leader that the followers last knew. */
  | { readonly phase: 'waiting'; readonly host: string | null }
  | {
      /** `rivals` is a vote with several candidates for one term. */
      readonly phase: 'pre-vote' | 'vote' | 'rivals' | 'elected';
      /** The candidate that is furthest ahead, or the new leader. */
      readonly host: string;
      readonly term: number;
      readonly votes: number;
      readonly need: number;
    };

/** What the caption needs to know beyond faults and outcomes. */
export interface Situation {
  readonly election?: Election;
  /** Of every candidate in `election`, or of its winner. */
  readonly ballots?: readonly Ballot[];
  /** Set under a user's protocol that exports `raftState`. `ballots` then has all its candidates. */
  readonly isDeclaredRaft?: true;
  /** In a partition: how many different values of the displayed key its sides hold. */
  readonly distinctValueCount?: number;
  /** Set while most Paxos requests time out, and proposers are losing rounds to each other. */
  readonly isContended?: true;
  /** What the confirmed payments leave in the wallet on display, once it has diverged or lost one. */
  readonly expectedBalance?: AmountRange;
  /** The user's latest payments, if together they exceed every balance that they started from. */
  readonly overspent?: {
    readonly amounts: readonly number[];
    readonly available: number;
    readonly since: Micros;
  };
}
