import type { Intervention } from '../../engine/index.ts';
import type { UntimedIntervention } from '../../worker/shared/messages.ts';
import type { Notice } from '../state/state.ts';

/** Interventions whose effect is visible on the page. All others need a notice. */
export type VisibleInterventionKind = 'cut' | 'heal' | 'invoke';
const SHOWN: readonly string[] = ['cut', 'heal', 'invoke'] satisfies VisibleInterventionKind[];

/**
 * True if the intervention needs a notice to describe it. That text is lazy-loaded with the panel of further
 * faults ("Break more").
 */
export const needsFaultNotice = <Act extends UntimedIntervention | Intervention>(
  act: Act,
): act is Exclude<Act, { readonly kind: VisibleInterventionKind }> => !SHOWN.includes(act.kind);

/** Returns null if the effect is visible without a notice. */
export const doneNotice = (intervention: UntimedIntervention): Notice | null =>
  needsFaultNotice(intervention)
    ? { key: 'handDone', parameters: {}, action: 'undo', intervention }
    : null;

export const nothingNotice = (intervention: UntimedIntervention | null): Notice =>
  intervention === null || intervention.kind === 'invoke'
    ? { key: 'changesNothing', parameters: {} }
    : { key: 'handNothing', parameters: {}, intervention };
