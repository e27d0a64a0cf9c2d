import type { Micros, Simulation, AmountRange, LeaderlessGap } from '../../engine/internal.ts';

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
      /** 0 for a leader that was promoted. */
      readonly votes: number;
      readonly need: number;
    };

/** What the faults in force add up to. The caption, the side labels and the boards all read it, and so agree. */
export interface Situation {
  /** The hosts that have crashed or are paused. */
  readonly downHosts: readonly string[];
  /** For each working host, which requests its replica cannot answer because it reaches no quorum. */
  readonly refusedByHost?: Readonly<Record<string, 'all' | 'writes'>>;
  /** How requests end at the hosts that answer nobody while messages are blocked, held or slow. */
  readonly unansweredByHost?: Readonly<Record<string, 'refuses' | 'timesOut'>>;
  /** The followers that have recently given up on a working leader, while a cable is slow or lossy. */
  readonly hostsMissingHeartbeats?: readonly string[];
  /** The most voters that any replica exchanges messages with, itself included. Set with `refusedByHost`. */
  readonly mostPeers?: number;
  /** The sites whose clients have no replica on their side of a cut. */
  readonly strandedSites?: readonly string[];
  /** The hosts that other clients keep asking from across a cut. */
  readonly hostsCutFromClients?: readonly string[];
  readonly election?: Election;
  /** The latest time without a leader. Empty until it has ended. */
  readonly leaderless?: Partial<LeaderlessGap>;
  /** Of every candidate in `election`, or of its winner. */
  readonly ballots?: readonly Ballot[];
  /** A host that has voted for two candidates in its current term. */
  readonly doubleVote?: Readonly<Record<'host' | 'first' | 'second', string> & { term: number }>;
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

/** True if a slow or lossy cable, or a slow disk, can make a request miss its deadline although it has a quorum. */
export const hasDelays = ({ fibres, hosts }: Simulation['faults']): boolean =>
  Object.keys(fibres).length > 0 || Object.values(hosts).some(({ diskExtra }) => diskExtra > 0);
