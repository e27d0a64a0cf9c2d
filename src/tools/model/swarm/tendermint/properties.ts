/** Tendermint's safety and liveness properties, which hold if under a third of the replicas are Byzantine. */
import type { CloneableObserver, ReplicaView } from '../../../../engine/kernel/ports.ts';
import type { BlockId } from '../../../../engine/protocol/blocks.ts';
import { requestIdsIn } from '../../../../engine/protocol/state-machine/blocks.ts';
import type { TendermintMessage } from '../../../../engine/protocol/tendermint/messages.ts';
import { isByzantine, maxByzantineReplicas } from '../../../../engine/protocol/tendermint/state.ts';
import type { TendermintState } from '../../../../engine/protocol/tendermint/state.ts';
import { replayChain } from '../blocks.ts';
import { isAvailableAfterRecovery } from '../property.ts';
import type { SwarmConditions, SwarmProperty } from '../property.ts';

/** Checks Tendermint's safety during a run, adding the name of each violated property to `broken`. */
export function observeTendermint(
  broken: Set<string>,
  replicas: () => readonly ReplicaView[],
): CloneableObserver {
  /**
   * For each height, the first block that any correct replica decided. The block's requests are stored too, because a
   * Byzantine replica could reuse a block id with different requests.
   */
  const decided: string[] = [];
  /**
   * For each replica, the number of its decided blocks that have been checked since it last
   * started.
   */
  const compared = new Map<number, number>();
  const signed = new Map<string, BlockId | null>();
  let last: unknown;
  const correct = (slot: number): TendermintState | undefined => {
    const view = replicas()[slot];
    const state =
      view?.protocol.name === 'tendermint' && (view.state as TendermintState | undefined);
    return state && !isByzantine(state) ? state : undefined;
  };
  return {
    clone: () => {
      throw new Error('a random run is checked once, and has no branches');
    },
    crashed: (_now, slot) => void compared.delete(slot),
    stepped(_now, slot) {
      const decisions = correct(slot)?.decisions ?? [];
      for (let height = compared.get(slot) ?? 0; height < decisions.length; height++) {
        const { block } = decisions[height]!;
        const content = [block.id, ...requestIdsIn([block])].join();
        if ((decided[height] ??= content) !== content) broken.add('one-block-a-height');
      }
      compared.set(slot, decisions.length);
    },
    sent({ from, payload }) {
      const message = payload as TendermintMessage;
      if (message === last || !('by' in message) || !correct(from)) return;
      last = message;
      const step = `${from} ${message.height} ${message.round} ${message.kind}`;
      const value = message.kind === 'proposal' ? message.block.id : message.value;
      if (signed.has(step) && signed.get(step) !== value) broken.add('one-vote-a-step');
      signed.set(step, value);
    },
  };
}

const fewAreByzantine = ({ service: { hosts, settings } }: SwarmConditions): boolean =>
  (settings.tendermint?.byzantine?.length ?? 0) <= maxByzantineReplicas(hosts.length);

const property = (
  name: string,
  kind: SwarmProperty['kind'],
  holds: SwarmProperty['holds'] = ({ broken }) => !broken.has(name),
): SwarmProperty => ({ name, protocol: 'tendermint', kind, given: fewAreByzantine, holds });

export const TENDERMINT_PROPERTIES: readonly SwarmProperty[] = [
  property('one-block-a-height', 'safety'),
  property('one-vote-a-step', 'safety'),
  property(
    'blocks-are-linearizable',
    'safety',
    ({ simulation }) => simulation.measures().verdict === 'ok',
  ),
  property('blocks-apply-once', 'safety', ({ simulation }, { service }) =>
    simulation.replicas.every(({ slot, state }) => {
      if (!state) return true;
      const chain = (state as TendermintState).decisions.map(({ block }) => block);
      const balances = replayChain(chain, service.initial)?.balances;
      return (
        balances && [...balances].every(([key, data]) => simulation.held(slot, key)?.data === data)
      );
    }),
  ),
  property('decides-again', 'liveness', isAvailableAfterRecovery),
];
