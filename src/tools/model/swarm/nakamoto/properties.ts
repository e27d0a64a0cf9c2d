/**
 * The properties that random runs check for the longest-chain protocol. Finality is not checked,
 * because the protocol can revert a confirmed payment.
 */
import type { CloneableObserver, ReplicaView } from '../../../../engine/kernel/ports.ts';
import type { Key } from '../../../../engine/model.ts';
import type { LedgerBlock } from '../../../../engine/protocol/blocks.ts';
import type { NakamotoState } from '../../../../engine/protocol/nakamoto/nakamoto.ts';
import { replayChain } from '../blocks.ts';
import { isAvailableAfterRecovery } from '../property.ts';
import type { SwarmProperty } from '../property.ts';

/** Checks a replica's chain whenever it changes, and adds the name of each violated property to `broken`. */
export function observeNakamoto(
  broken: Set<string>,
  replicas: () => readonly ReplicaView[],
  initial: Readonly<Record<Key, number>>,
): CloneableObserver {
  const tips = new Map<number, LedgerBlock>();
  return {
    clone: () => {
      throw new Error('a random run is checked once, and has no branches');
    },
    crashed: (_now, slot) => void tips.delete(slot),
    stepped(_now, slot) {
      const { protocol, state } = replicas()[slot]!;
      if (protocol.name !== 'nakamoto' || !state) return;
      const { chain } = state as NakamotoState;
      const before = tips.get(slot);
      const { block: tip, wallets } = chain.at(-1)!;
      if (before === tip) return;
      tips.set(slot, tip);
      const blocks = chain.map(({ block }) => block);
      const isLinked = blocks.slice(1).every(({ parent }, below) => parent === blocks[below]!.id);
      if (!isLinked || (before && before.height >= tip.height)) broken.add('longer-chains-only');
      const replayed = replayChain(blocks, initial);
      const isSound =
        replayed?.overspent === 0 &&
        [...replayed.balances].every(([key, data]) => wallets.cells.get(key)?.value.data === data);
      if (!isSound) broken.add('spent-once-in-a-chain');
    },
  };
}

/**
 * The number of newest blocks that may differ between chains. Without faults, the odds of a deeper
 * fork are under one in a million.
 */
const UNSETTLED = 8;

const shareAPrefix: SwarmProperty['holds'] = ({ simulation }) => {
  const chains = [...simulation.blocks('main').values()].map(({ chain }) => chain);
  const height = Math.max(0, ...chains.map(({ length }) => length - 1 - UNSETTLED));
  return new Set(chains.map((chain) => chain[height]?.id)).size === 1;
};

const property = (
  name: string,
  kind: SwarmProperty['kind'],
  holds: SwarmProperty['holds'] = ({ broken }) => !broken.has(name),
): SwarmProperty => ({ name, protocol: 'nakamoto', kind, given: () => true, holds });

export const NAKAMOTO_PROPERTIES: readonly SwarmProperty[] = [
  property('spent-once-in-a-chain', 'safety'),
  property('longer-chains-only', 'safety'),
  property('common-prefix', 'liveness', shareAPrefix),
  property('confirms-again', 'liveness', isAvailableAfterRecovery),
];
