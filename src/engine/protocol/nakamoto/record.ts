import * as v from 'valibot';
import { SECOND } from '../../model.ts';
import { unknownReferenceFailure } from '../../validation/checks.ts';
import { idSchema, integerInRange, microsInRange, timerSchema } from '../../validation/fields.ts';
import { LIMITS } from '../../validation/limits.ts';
import type { ProtocolRecord, ProtocolSetup } from '../record.ts';
import {
  replicaIdsOfSetup,
  checkWalletsOnly,
  inspectChain,
  versionsForModeSwitch,
} from '../state-machine/blocks.ts';
import type { ChainInspection, ReplicaBlocks } from '../state-machine/blocks.ts';
import { createRegisterMachine } from '../state-machine/register.ts';
import { NAKAMOTO_MODES } from './modes.ts';
import { newestConfirmedBlock, isOnChain, nakamotoProtocol as protocol } from './nakamoto.ts';
import type { NakamotoConfig, NakamotoState } from './nakamoto.ts';

const CONFIRMATIONS_MAX = 1000;
/** The minimum block interval in µs. It limits memory use, since a replica stores the balances after every block. */
const BLOCK_INTERVAL_MIN = 100_000;

const schema = v.strictObject({
  /** Mean time between blocks across the whole network. */
  blockInterval: v.exactOptional(microsInRange(BLOCK_INTERVAL_MIN, LIMITS.timer)),
  /** A payment is answered once its block has this many confirmations, counting the block itself. */
  confirmations: v.exactOptional(integerInRange(1, CONFIRMATIONS_MAX)),
  /** The relative mining power of each host. A host that is not listed has a power of 1. */
  hashPower: v.exactOptional(v.record(idSchema, integerInRange(1, LIMITS.weight))),
  /** Interval at which a replica announces its chain's height and its mempool to its peers. */
  heartbeat: v.exactOptional(timerSchema),
  /**
   * If false, a payment is broadcast only once, by the replica that received it, and other replicas
   * do not relay it.
   */
  relay: v.exactOptional(v.boolean()),
});
type Settings = v.InferOutput<typeof schema>;

const settingsIn = ({ settings }: ProtocolSetup): Required<Settings> => ({
  blockInterval: 2 * SECOND,
  confirmations: 6,
  hashPower: {},
  heartbeat: SECOND,
  relay: true,
  ...settings,
});

function configsOf(setup: ProtocolSetup): NakamotoConfig[] {
  const { hashPower, ...timing } = settingsIn(setup);
  const powers = setup.hosts.map((host) => (Object.hasOwn(hashPower, host) ? hashPower[host]! : 1));
  const total = powers.reduce((sum, power) => sum + power);
  const common = {
    replicas: replicaIdsOfSetup(setup),
    wallets: createRegisterMachine(setup.initial),
  };
  return powers.map((power) => ({
    ...common,
    ...timing,
    ownBlockInterval: (timing.blockInterval * total) / power,
  }));
}

function blocksOf(state: NakamotoState): ReplicaBlocks {
  return {
    chain: state.chain.map(({ block }) => block),
    others: [...state.blocks.values()].filter((block) => !isOnChain(state, block)),
    confirmed: newestConfirmedBlock(state).block.height,
  };
}

export interface NakamotoInspection extends ChainInspection {
  readonly protocol: 'nakamoto';
  readonly confirmed: number;
  /** Number of stale blocks: known to the replica but not on its chain. */
  readonly stale: number;
}

function inspect(state: NakamotoState): NakamotoInspection {
  const { chain, others, confirmed } = blocksOf(state);
  const shown = inspectChain(chain, state.mempool.size);
  return { protocol: 'nakamoto', ...shown, confirmed, stale: others.length };
}

/**
 * Time allowed for the next block to resolve a fork, in mean block intervals. Mining times are exponential, so only
 * about one block in a million (e^-14) takes longer.
 */
const FORK_RESOLUTION_INTERVALS = 14;

/**
 * Describes longest-chain consensus to the rest of the engine: its settings, and how to build and
 * inspect its replicas.
 */
export const nakamotoProtocolRecord = {
  name: protocol.name,
  agreesBy: protocol.agreesBy,
  modes: NAKAMOTO_MODES,
  settings: schema,
  check: (setup, service) => {
    const unknownHost = Object.keys(settingsIn(setup).hashPower).find(
      (host) => !setup.hosts.includes(host),
    );
    return unknownHost === undefined
      ? checkWalletsOnly(setup, service)
      : unknownReferenceFailure(
          'service-host',
          unknownHost,
          `${service}.nakamoto.hashPower.${unknownHost}`,
        );
  },
  originals: [],
  build: (setup) => ({ protocol, configs: configsOf(setup), syncInterval: 0 }),
  inside: (state) => inspect(state as NakamotoState),
  blocks: (state) => blocksOf(state as NakamotoState),
  owners: replicaIdsOfSetup,
  deciders: replicaIdsOfSetup,
  abilities: (_setup, _key, joined) => joined.map(() => ({ read: true, write: true })),
  readsAlone: () => true,
  heartbeat: (setup) => Math.min(settingsIn(setup).heartbeat, settingsIn(setup).blockInterval),
  settles: (setup) =>
    settingsIn(setup).heartbeat + FORK_RESOLUTION_INTERVALS * settingsIn(setup).blockInterval,
  leave: ({ state }) => versionsForModeSwitch(protocol.versions(state as NakamotoState)),
} satisfies ProtocolRecord<Settings>;
