/**
 * Builders for the faults and requests in scenes, which are short scripted runs on the Mumbai
 * scenario. All times are in simulated seconds.
 */
import { SECOND } from '../../../engine/model.ts';
import type { Micros } from '../../../engine/model.ts';
import {
  MUMBAI_CUTS,
  MUMBAI_FIBRES,
  MUMBAI_SITES,
} from '../../../engine/scenario/library/mumbai.ts';
import type { Intervention } from '../../../engine/scenario/types.ts';

/** The id of the Mumbai scenario's only service, which stores the wallet. */
export const WALLET_SERVICE = 'main';
const key = 'wallet';
export const HOSTS = MUMBAI_SITES.map(({ id }) => id);
/** The two hosts south of the creek that divides Mumbai. */
export const SOUTH_HOSTS = ['nariman-point', 'worli'];

/**
 * The replica to which the client Asha sends her requests. The client Ravi uses the replica at
 * Andheri.
 */
export const NARIMAN_POINT = 'nariman-point';

export const secondsToMicros = (seconds: number): Micros => Math.round(seconds * SECOND);

/**
 * Makes `host` the leader. With `transfer`, the current leader hands over its leadership. With
 * `takeover`, the host is promoted without an election.
 */
export const promoteAt = (
  kind: 'transfer' | 'takeover',
  time: number,
  host: string,
): Intervention => ({ kind, at: secondsToMicros(time), service: WALLET_SERVICE, host });

/** Changes the Raft membership so that all five hosts are voters. */
export const makeAllVotersAt = (time: number): Intervention => ({
  kind: 'members',
  at: secondsToMicros(time),
  service: WALLET_SERVICE,
  hosts: HOSTS,
});

/** Makes `client` pay `amount` rupees from the wallet. */
export const payAt = (time: number, client: string, amount = 100): Intervention => ({
  kind: 'invoke',
  at: secondsToMicros(time),
  client,
  request: { kind: 'change', key, change: { kind: 'pay', amount } },
});

/** Makes `client` read the wallet's balance. */
export const readBalanceAt = (time: number, client: string): Intervention => ({
  kind: 'invoke',
  at: secondsToMicros(time),
  client,
  request: { kind: 'check', key },
});

/** Makes `client` send its requests to `host` from `time` on. */
export const moveClientAt = (time: number, client: string, host: string): Intervention => ({
  kind: 'move',
  at: secondsToMicros(time),
  client,
  host,
});

export const crashAt = (time: number, ...hosts: string[]): Intervention[] =>
  hosts.map((host) => ({ kind: 'crash', at: secondsToMicros(time), host }));

export const restartAt = (time: number, ...hosts: string[]): Intervention[] =>
  hosts.map((host) => ({ kind: 'restart', at: secondsToMicros(time), host }));

/** Cuts or repairs all cables between `sites` and the other sites. */
export const cutOrHealFibresAround = (
  kind: 'cut' | 'heal',
  time: number,
  ...sites: string[]
): Intervention => ({
  kind,
  at: secondsToMicros(time),
  fibres: MUMBAI_FIBRES.filter(({ a, b }) => sites.includes(a) !== sites.includes(b)).map(
    ({ id }) => id,
  ),
});

/**
 * Cuts or repairs the cables across Mumbai's creek. The cut leaves the client Asha with two
 * replicas and the client Ravi with three.
 */
export const cutOrHealCreekCables = (kind: 'cut' | 'heal', time: number): Intervention => ({
  kind,
  at: secondsToMicros(time),
  fibres: MUMBAI_CUTS[0]!.fibres,
});

/** Drops all messages to `host`. The host's own messages are still delivered. */
export const blockMessagesTo = (time: number, host: string): Intervention => ({
  kind: 'block',
  at: secondsToMicros(time),
  pairs: HOSTS.filter((from) => from !== host).map((from) => [from, host]),
});

/** Drops the messages between `host` and `others`, in both directions. */
export const blockMessagesBetween = (
  time: number,
  host: string,
  ...others: string[]
): Intervention => ({
  kind: 'block',
  at: secondsToMicros(time),
  pairs: others.flatMap((other): [string, string][] => [
    [host, other],
    [other, host],
  ]),
});

/** Makes each fsync on `host` take `seconds`, from `time` on. */
export const slowDownDiskAt = (time: number, host: string, seconds: number): Intervention => ({
  kind: 'set',
  at: secondsToMicros(time),
  path: `hosts.${host}.disk`,
  value: secondsToMicros(seconds),
});

/**
 * Returns settings that give every replica a fixed election timeout instead of a random one. The
 * same replica then becomes the first candidate with every seed. `timeouts` has the timeouts of
 * specific hosts, and `others` applies to the remaining hosts. Both are in seconds.
 */
export function fixedElectionTimeouts(timeouts: Readonly<Record<string, number>>, others: number) {
  return {
    'raft.electionTimeoutMin': secondsToMicros(Math.min(...Object.values(timeouts))),
    'raft.electionTimeoutMax': secondsToMicros(others),
    ...Object.fromEntries(
      HOSTS.map((host) => [
        `raft.start.${host}.timeout`,
        secondsToMicros(timeouts[host] ?? others),
      ]),
    ),
  };
}
