/** Builds the notices shown after an undo. Each names what was undone, so the user can spot an accidental undo. */
import { amountOf, replicasSettingOf } from '../../engine/internal.ts';
import type { Intervention } from '../../engine/internal.ts';
import type { RunChange } from '../state/changes.ts';
import { needsFaultNotice } from './intervention-notices.ts';
import type { VisibleInterventionKind } from './intervention-notices.ts';
import type { Notice } from '../state/state.ts';
import { backgroundClientCount } from './traffic-levels.ts';
import { bugChangeBetween } from './tuning.ts';

const REPAIR_KINDS: ReadonlySet<Intervention['kind']> = new Set([
  'heal',
  'restart',
  'unblock',
  'release',
  'resume',
  'skew',
  'set',
]);

export function interventionsUndoneNotice(interventions: readonly Intervention[]): Notice {
  const [intervention] = interventions;
  // Several interventions were undone together. Call them a repair (`mend`) only if every one was a repair.
  if (interventions.length !== 1 || !intervention) {
    const kind = interventions.every((candidate) => REPAIR_KINDS.has(candidate.kind))
      ? 'mend'
      : 'together';
    return { key: 'undone', parameters: { kind }, action: 'redo' };
  }
  if (needsFaultNotice(intervention)) {
    return { key: 'undone', parameters: { kind: 'other' }, action: 'redo', intervention };
  }
  return { key: 'undone', parameters: noticeParameters(intervention), action: 'redo' };
}

/** Returns the notice for undoing a change to the whole run, such as a new mode or seed. */
export function runChangeUndoneNotice({ kind, before, after }: RunChange): Notice {
  const { mode, settings } = after.run;
  const modeSetting = settings.findLast(({ path }) => path.endsWith('.mode'))?.value ?? mode;
  const bugChange = kind === 'numbers' ? bugChangeBetween(before.run, after.run) : null;
  const isTraffic =
    kind === 'numbers' && backgroundClientCount(before.run) !== backgroundClientCount(after.run);
  const isLayout =
    kind === 'numbers' && replicasSettingOf(before.run) !== replicasSettingOf(after.run);
  const parameters = {
    kind: bugChange ?? (isTraffic ? 'traffic' : isLayout ? 'layout' : kind),
    ...(kind === 'rule' && modeSetting && { rule: String(modeSetting) }),
  };
  return { key: 'undone', parameters, action: 'redo' };
}

function noticeParameters(
  intervention: Extract<Intervention, { kind: VisibleInterventionKind }>,
): Record<string, string | number> {
  if (intervention.kind !== 'invoke')
    return { kind: intervention.kind, fibres: intervention.fibres.join(' ') };
  if (intervention.request.kind === 'check') return { kind: 'check', client: intervention.client };
  const { change } = intervention.request;
  const kind = change.kind === 'pay' ? 'pay' : 'add';
  return { kind, client: intervention.client, amount: amountOf(change) };
}
