/**
 * Implements periodic log shipping. A learner gets committed entries in batches, whenever the
 * leader's clock reaches a multiple of `shipEvery`. Voters still get each entry immediately, and so
 * do learners that are about to become voters.
 */
import type { ReplicaId } from '../../model.ts';
import { sendAppend } from './replicate.ts';
import type { LeaderState, RaftContext, RaftState } from './state.ts';

const isLearner = (
  { configuration, wanted }: RaftState,
  { transfer }: LeaderState,
  id: ReplicaId,
): boolean =>
  !configuration.groups.some((group) => group.includes(id)) &&
  !(wanted && wanted.order >= configuration.order && wanted.members.includes(id)) &&
  !transfer?.members.includes(id);

export function shipLogToLearners(state: RaftState, context: RaftContext): void {
  const { config, now, out } = context;
  const { role: lead } = state;
  if (!config.shipEvery || lead.kind !== 'leader') return;
  let shipped = false;
  let nextAt = Infinity;
  for (const [id, every] of config.shipEvery.entries()) {
    const progress = lead.progress[id]!;
    if (every === 0 || id === state.self) continue;
    const wasPaced = progress.pace !== undefined;
    if (!isLearner(state, lead, id)) {
      progress.pace = undefined;
      if (wasPaced) sendAppend(state, lead, context, id);
      continue;
    }
    if (!progress.pace || now >= progress.pace.nextAt) {
      progress.pace = { upTo: state.commitIndex, nextAt: every * (Math.floor(now / every) + 1) };
      sendAppend(state, lead, context, id);
      shipped = true;
    }
    nextAt = Math.min(nextAt, progress.pace.nextAt);
  }
  if (shipped) out.setTimer('ship', nextAt - now, nextAt - now);
}
