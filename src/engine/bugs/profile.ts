/**
 * Defines profiles, which constrain the settings of randomly generated test runs. The timing of
 * faults is always random.
 */
import type { Micros } from '../model.ts';
import type { DynamoScenarioSettings } from '../protocol/dynamo/settings-schema.ts';
import { SWITCHABLE_MODES } from '../protocol/modes.ts';
import type { RaftScenarioSettings } from '../protocol/raft/settings-schema.ts';
import type { TendermintSettings } from '../protocol/tendermint/record.ts';
import type { Mode, ServiceSettings } from '../scenario/types.ts';

/**
 * The relative frequency of each kind of fault in a random run. The run repeatedly picks a kind by
 * these weights. It then either injects a fault of that kind or repairs one, with about equal
 * probability.
 */
export type FaultWeights = Readonly<Record<FaultKind, number>>;
export type FaultKind =
  | 'cut'
  | 'crash'
  | 'pause'
  | 'block'
  | 'hold'
  | 'skew'
  | 'storm'
  | 'loss'
  | 'delay'
  | 'disk';

/** The constraints on a randomly generated test run. */
export interface RandomRunProfile {
  readonly modes: readonly Mode[];
  /** Service settings that replace the randomly drawn ones. */
  readonly service: Partial<Pick<ServiceSettings, 'read' | 'write' | 'quorum' | 'readRepair'>>;
  readonly raft: RaftScenarioSettings;
  readonly dynamo: DynamoScenarioSettings;
  readonly tendermint?: TendermintSettings;
  readonly custom?: { readonly source: string };
  /**
   * Overrides for `DEFAULT_FAULT_WEIGHTS`, which set how often each kind of fault occurs. A weight
   * of 0 disables that kind.
   */
  readonly weather: Partial<FaultWeights>;
  /** The number of retries per client operation. If null, the number is drawn at random. */
  readonly retries: number | null;
  /**
   * How long a client waits for a reply before it resends, in microseconds. If 0, clients never
   * resend. If null, the time is drawn at random.
   */
  readonly retryAfter: Micros | null;
  /**
   * The minimum time between a client's requests, in microseconds. If null, the time is drawn at
   * random.
   */
  readonly gap: Micros | null;
  /** If true, clients overwrite and delete balances instead of making payments. If null, this is chosen at random. */
  readonly removes: boolean | null;
  /** If true, the run uses CRDTs (a counter, a set and a text) instead of wallets. */
  readonly merging: boolean;
  /**
   * If true, clients pay each other through an interbank payment service, instead of paying out of
   * their wallets.
   */
  readonly paying: boolean;
  /** If true, the hosts' clocks may be offset from each other when the run starts, and may drift. */
  readonly clocks: boolean;
  /**
   * The clock drift at each site, in microseconds per second. If null, the drifts are drawn at
   * random.
   */
  readonly drifts: readonly number[] | null;
  /**
   * The mean time between Raft membership changes, in microseconds. If 0, the membership never
   * changes. If null, the time is drawn at random.
   */
  readonly changes: Micros | null;
  /** If true, membership changes leave out at most one host at a time, as in a rolling replacement. */
  readonly rolling: boolean;
  /**
   * Turns on a nemesis (as in Jepsen), which partitions the network at random after every election
   * and also on a timer. The value is the timer's longest interval, in microseconds. If 0, there is
   * no nemesis.
   */
  readonly nemesis: Micros;
  /** The number of mode switches in a random run. If null, the number is drawn at random. */
  readonly switches: number | null;
  /** The number of individual messages to drop, hold or duplicate. */
  readonly touches: number;
  /**
   * The mean time between Raft leadership transfers, in microseconds. If 0, there are no transfers.
   */
  readonly transfers: Micros;
  /** The maximum disk latency in a random run, in microseconds. If null, the maximum is itself drawn at random. */
  readonly disk: Micros | null;
  /**
   * If set, each crash takes down one host, which restarts within this many microseconds. If null,
   * crashes are fully random.
   */
  readonly downtime: Micros | null;
  /** The number of sites, each of which has one replica. If null, the number is drawn at random. */
  readonly places: number | null;
  /**
   * If true, clients stop sending once the faults are repaired, so that new writes cannot hide a
   * lost write. If null, this is chosen at random.
   */
  readonly stops: boolean | null;
  /** The length of the fault-free period at the start of the run, in microseconds. */
  readonly calm: Micros;
  /** The mean time between faults, in microseconds. If null, the time is drawn at random. */
  readonly pace: Micros | null;
}

export const DEFAULT_PROFILE: RandomRunProfile = {
  modes: SWITCHABLE_MODES,
  service: {},
  raft: {},
  dynamo: {},
  weather: {},
  retries: null,
  retryAfter: null,
  gap: null,
  removes: null,
  merging: false,
  paying: false,
  clocks: true,
  drifts: null,
  changes: null,
  rolling: false,
  nemesis: 0,
  switches: null,
  // By default, do not tamper with individual messages (`touches`) or transfer leadership
  // (`transfers`). Turning either on would change the runs that existing seeds produce.
  touches: 0,
  transfers: 0,
  disk: null,
  downtime: null,
  places: null,
  stops: null,
  calm: 1_000_000,
  pace: null,
};

export function profileWithoutBug(profile: RandomRunProfile): RandomRunProfile {
  const { bug: _raft, ...raft } = profile.raft;
  const { bug: _dynamo, ...dynamo } = profile.dynamo;
  const { bug: _tendermint, ...tendermint } = profile.tendermint ?? {};
  return { ...profile, raft, dynamo, ...(profile.tendermint && { tendermint }) };
}

export const DEFAULT_FAULT_WEIGHTS: FaultWeights = {
  cut: 10,
  crash: 6,
  pause: 3,
  block: 3,
  hold: 2,
  skew: 2,
  storm: 2,
  loss: 2,
  delay: 2,
  disk: 2,
};
