import * as v from 'valibot';
import { SECOND } from '../../model.ts';
import type { ReplicaId } from '../../model.ts';
import { checkIds } from '../../validation/checks.ts';
import { idSchema, listSchema, timerSchema } from '../../validation/fields.ts';
import { LIMITS } from '../../validation/limits.ts';
import { validationFailure } from '../../validation/problem.ts';
import { replicaIdsOnHosts } from '../record.ts';
import type { ProtocolRecord, ProtocolSetup } from '../record.ts';
import {
  replicaIdsOfSetup,
  checkWalletsOnly,
  inspectChain,
  versionsForModeSwitch,
} from '../state-machine/blocks.ts';
import type { ChainInspection, ReplicaBlocks, VoteTally } from '../state-machine/blocks.ts';
import { createRegisterMachine } from '../state-machine/register.ts';
import type { Vote } from './messages.ts';
import { TENDERMINT_MODES } from './modes.ts';
import {
  EQUIVOCATION_STRATEGIES,
  TENDERMINT_BUGS,
  currentHeightOf,
  isByzantine,
  proposerOf,
  bftQuorumSize,
  effectiveQuorumSize,
  votesFor,
} from './state.ts';
import type { ConsensusState, TendermintConfig, TendermintState } from './state.ts';
import { tendermintProtocol as protocol } from './tendermint.ts';

/**
 * The maximum number of replicas. It is low because every replica gossips every vote to all others,
 * so the work per block grows with the cube of the replica count.
 */
const REPLICAS_MAX = 16;

const schema = v.strictObject({
  /** The length of each timeout in round 0. Each later round adds `timeoutDelta`. */
  timeout: v.exactOptional(timerSchema),
  timeoutDelta: v.exactOptional(timerSchema),
  /** How often a replica sends its message log to the others. */
  heartbeat: v.exactOptional(timerSchema),
  /** The hosts whose replicas are Byzantine. */
  byzantine: v.exactOptional(listSchema(idSchema, LIMITS.hosts)),
  equivocation: v.exactOptional(v.picklist(EQUIVOCATION_STRATEGIES)),
  bug: v.exactOptional(v.picklist(TENDERMINT_BUGS)),
});
export type TendermintSettings = v.InferOutput<typeof schema>;

const settingsIn = ({ settings }: ProtocolSetup) => ({
  timeout: 300_000,
  timeoutDelta: 100_000,
  heartbeat: SECOND,
  byzantine: [],
  equivocation: 'split' as const,
  ...(settings as TendermintSettings),
});

function configOf(setup: ProtocolSetup): TendermintConfig {
  const settings = settingsIn(setup);
  return {
    ...settings,
    replicas: replicaIdsOfSetup(setup),
    wallets: createRegisterMachine(setup.initial),
    byzantine: replicaIdsOnHosts(setup.hosts, settings.byzantine),
    seed: Math.floor(setup.draw('equivocation') * 2 ** 32),
  };
}

/**
 * Returns the number of votes for the block (or nil) that has the most votes in the current prevote
 * or precommit step, and the number needed for a quorum.
 */
function tallyOf(state: TendermintState): VoteTally {
  const step = state.step === 'precommit' ? 'precommit' : 'prevote';
  const counts = state.log.map((message) =>
    message.kind === step ? votesFor(state, step, state.round, message.value).length : 0,
  );
  return { step, have: Math.max(0, ...counts), need: effectiveQuorumSize(state) };
}

const blocksOf = (state: TendermintState): ReplicaBlocks => ({
  chain: state.decisions.map(({ block }) => block),
  others: [],
  confirmed: state.block.height,
  ...(state.round >= 0 && { tally: tallyOf(state) }),
  ...(isByzantine(state) && { isByzantine: true }),
});

export interface TendermintInspection extends ChainInspection, Omit<ConsensusState, 'log'> {
  readonly protocol: 'tendermint';
  readonly height: number;
  readonly proposer: ReplicaId;
  readonly quorum: number;
  readonly isByzantine: boolean;
  readonly votes: readonly Vote[];
}

function inspect(state: TendermintState): TendermintInspection {
  const { round, step, locked, valid, log, mempool } = state;
  const height = currentHeightOf(state);
  return {
    protocol: 'tendermint',
    ...inspectChain(blocksOf(state).chain, mempool.size),
    height,
    round,
    step,
    locked,
    valid,
    proposer: proposerOf(state, height, Math.max(0, round)),
    quorum: effectiveQuorumSize(state),
    isByzantine: isByzantine(state),
    votes: log.filter(
      (message): message is Vote => message.kind !== 'proposal' && message.round === round,
    ),
  };
}

/**
 * Describes Tendermint to the rest of the engine: its settings, and how to build and inspect its
 * replicas.
 */
export const tendermintProtocolRecord = {
  name: protocol.name,
  agreesBy: protocol.agreesBy,
  modes: TENDERMINT_MODES,
  settings: schema,
  check: (setup, service) => {
    const { hosts } = setup;
    if (hosts.length > REPLICAS_MAX)
      return validationFailure('too-large', `${service}.hosts`, {
        limit: REPLICAS_MAX,
        of: 'items',
      });
    const path = `${service}.tendermint.byzantine`;
    return (
      checkIds(settingsIn(setup).byzantine, new Set(hosts), 'service-host', path) ??
      checkWalletsOnly(setup, service)
    );
  },
  originals: [],
  build: (setup) => {
    const config = configOf(setup);
    return { protocol, configs: setup.hosts.map(() => config), syncInterval: 0 };
  },
  inside: (state) => inspect(state as TendermintState),
  blocks: (state) => blocksOf(state as TendermintState),
  owners: replicaIdsOfSetup,
  deciders: replicaIdsOfSetup,
  abilities: ({ hosts }, _key, joined) => {
    const decides = joined.length >= bftQuorumSize(hosts.length);
    return joined.map(() => ({ read: decides, write: decides }));
  },
  heartbeat: (setup) => settingsIn(setup).heartbeat,
  // Worst-case traffic for `n` replicas. At each heartbeat, every replica gossips up to 2n votes to each of the others.
  // Each request is assumed to need a block of its own.
  traffic: ({ hosts: { length: n } }) => ({
    perHeartbeat: n * (n - 1) * 2 * n,
    perRequest: 2 * n + 2 * n * n,
  }),
  // Converging takes two heartbeats: a lagging replica reports its height, then receives the missing blocks.
  settles: (setup) => 2 * settingsIn(setup).heartbeat,
  leave: ({ state }) => versionsForModeSwitch(protocol.versions(state as TendermintState)),
} satisfies ProtocolRecord<TendermintSettings>;
