/** Builds the notices shown after an undo. Each names what was undone, so the user can spot an accidental undo. */
import { amountOf } from '../../engine/index.ts';
import type { Intervention } from '../../engine/index.ts';
import type { RunChange } from '../state/changes.ts';
import { needsFaultNotice } from './intervention-notices.ts';
import type { VisibleInterventionKind } from './intervention-notices.ts';
import type { Notice } from '../state/state.ts';
import { crowdSize } from './traffic.ts';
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

export function undoneNotice(interventions: readonly Intervention[]): Notice {
  const [act] = interventions;
  // Several interventions were undone together. Call them a repair (`mend`) only if every one was a repair.
  if (interventions.length !== 1 || !act) {
    const kind = interventions.every((one) => REPAIR_KINDS.has(one.kind)) ? 'mend' : 'together';
    return { key: 'undone', parameters: { kind }, action: 'redo' };
  }
  if (needsFaultNotice(act)) {
    return { key: 'undone', parameters: { kind: 'other' }, action: 'redo', intervention: act };
  }
  return { key: 'undone', parameters: about(act), action: 'redo' };
}

export function changeUndone({ kind, before, after }: RunChange): Notice {
  const { mode, settings } = after.run;
  const rule = settings.findLast(({ path }) => path.endsWith('.mode'))?.value ?? mode;
  const bugChange = kind === 'numbers' ? bugChangeBetween(before.run, after.run) : null;
  const isTraffic = kind === 'numbers' && crowdSize(before.run) !== crowdSize(after.run);
  const parameters = {
    kind: bugChange ?? (isTraffic ? 'traffic' : kind),
    ...(kind === 'rule' && rule && { rule: String(rule) }),
  };
  return { key: 'undone', parameters, action: 'redo' };
}

function about(
  act: Extract<Intervention, { kind: VisibleInterventionKind }>,
): Record<string, string | number> {
  if (act.kind !== 'invoke') return { kind: act.kind, fibres: act.fibres.join(' ') };
  if (act.act.kind === 'check') return { kind: 'check', client: act.client };
  const { change } = act.act;
  const kind = change.kind === 'pay' ? 'pay' : 'add';
  return { kind, client: act.client, amount: amountOf(change) };
}
