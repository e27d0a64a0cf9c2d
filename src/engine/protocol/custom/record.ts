import * as v from 'valibot';
import { SECOND } from '../../model.ts';
import type { Key } from '../../model.ts';
import { validationFailure } from '../../validation/problem.ts';
import type { ProtocolRecord, ProtocolSetup, ReplicaInspection } from '../record.ts';
import {
  replicaIdsOfSetup,
  checkWalletsOnly,
  versionsForModeSwitch,
} from '../state-machine/blocks.ts';
import { customProtocol as protocol } from './custom.ts';
import { PROTOCOL_LIMITS } from './limits.ts';
import { CUSTOM_MODES } from './modes.ts';
import type { ProtocolWarning } from './problem.ts';
import type { CustomConfig, CustomState, PrintedLine } from './types.ts';

export const protocolSourceSchema = v.pipe(v.string(), v.maxLength(PROTOCOL_LIMITS.source));
const schema = v.strictObject({ source: protocolSourceSchema });
type Settings = v.InferOutput<typeof schema>;

/**
 * How long the replicas of a user's protocol are given to settle (converge). It is a fixed guess,
 * because the protocol's timers are unknown.
 */
const SETTLING_TIME = 3 * SECOND;
const ROWS_SHOWN = 12;
const CHARACTERS_SHOWN = 2000;

export interface CustomInspection extends ReplicaInspection {
  readonly protocol: 'custom';
  readonly id: number;
  /** The JSON of `node.state`, truncated with an ellipsis if it is long. */
  readonly state: string;
  readonly disk: string;
  readonly listLength: number;
  readonly lastEntries: readonly string[];
  readonly keyCount: number;
  readonly versions: readonly { readonly key: Key; readonly json: string }[];
  readonly timers: string;
  /**
   * The replica that this replica voted for in its current term. It is present only if the user's
   * code exports `raftState`.
   */
  readonly votedFor?: number | null;
  readonly printed: readonly PrintedLine[];
  readonly warnings: readonly ProtocolWarning[];
}

const shorten = (text: string): string =>
  text.length > CHARACTERS_SHOWN ? `${text.slice(0, CHARACTERS_SHOWN)}…` : text;

const inspect = (state: CustomState): CustomInspection => ({
  protocol: 'custom',
  operations: [],
  id: state.self,
  state: shorten(state.memory),
  disk: shorten(state.disk),
  listLength: state.list.length,
  lastEntries: state.list.slice(-ROWS_SHOWN).map(shorten),
  keyCount: state.store.size,
  versions: [...state.store.values()].slice(0, ROWS_SHOWN).map(({ key, value, stamp }) => ({
    key,
    json: JSON.stringify({ value: value.data, time: stamp[0] }),
  })),
  timers: shorten(JSON.stringify([...state.timers.keys()])),
  printed: state.printed,
  warnings: state.warnings,
  ...(state.declared && { votedFor: state.declared.votedFor }),
});

function configOf(setup: ProtocolSetup): CustomConfig {
  const { hosts, initial, kindOf, settings } = setup;
  const seed = Math.floor(setup.draw('random') * 2 ** 32);
  return { source: (settings as Settings).source, hosts, initial, kindOf, seed };
}

/**
 * Describes user-written protocols to the rest of the engine: their settings, and how to build and
 * inspect their replicas.
 */
export const customProtocolRecord = {
  name: protocol.name,
  agreesBy: protocol.agreesBy,
  modes: CUSTOM_MODES,
  settings: schema,
  check: (setup, service) =>
    'source' in setup.settings
      ? checkWalletsOnly(setup, service)
      : validationFailure('missing', `${service}.custom`),
  originals: [],
  build: (setup) => {
    const config = configOf(setup);
    return { protocol, configs: setup.hosts.map(() => config), syncInterval: 0 };
  },
  inside: (state) => inspect(state as CustomState),
  owners: replicaIdsOfSetup,
  deciders: replicaIdsOfSetup,
  // The engine cannot know when the user's code will refuse a request, so assume that every replica
  // can read and write. The UI does not present this assumption as a guarantee, because the mode
  // has the `isUserCode` flag.
  abilities: (_setup, _key, joined) => joined.map(() => ({ read: true, write: true })),
  heartbeat: () => SECOND,
  settles: () => SETTLING_TIME,
  leave: ({ state }) => versionsForModeSwitch(protocol.versions(state as CustomState)),
} satisfies ProtocolRecord<Settings>;
