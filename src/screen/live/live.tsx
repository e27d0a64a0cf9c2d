/** Live region that announces partitions and repairs to screen readers, in addition to the caption. */
import type { State } from '../../app/state/state.ts';
import type { Messages } from '../../i18n/en.ts';
import { placeName } from '../../i18n/names.ts';
import { cutOffName, strandedText } from '../../wording/caption-facts.ts';
import { useApp, useShell } from '../../kit/context.ts';
import { useFlowCaption } from '../caption/use-flow-caption.ts';

export function Live() {
  const { words } = useShell();
  const isSaid = useFlowCaption() !== null;
  const text = useApp((state) => (isSaid ? '' : liveText(words, state)));
  return <output className="sr-only">{text}</output>;
}

export function liveText(words: Messages, state: State): string {
  const { summary } = state;
  const cutCableCount = Object.keys(summary.cutPositions).length;
  if (cutCableCount === 0) return '';
  if (summary.groups.length < 2) {
    return strandedText(words, state) ?? words.live.cutRerouted({ cutCableCount });
  }
  return words.live.cutOff({
    cutName: cutOffName(words, state),
    groups: summary.groups
      .toSorted((a, b) => a.replicaCount - b.replicaCount)
      .map((group) => ({
        places: group.hosts.map((host) => placeName(words, host)),
        replicaCount: group.replicaCount,
        totalReplicas: group.totalReplicas,
      })),
  });
}
