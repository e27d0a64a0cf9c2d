/** What stepping through a payment asks of playback and of the worker. */
import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../engine/internal.ts';
import type { Lookahead, PlayKind } from '../../worker/shared/messages.ts';
import { isScriptOver } from '../player/guided.ts';
import type { State } from '../state/state.ts';

export function playKindOf(state: State): PlayKind | undefined {
  if (state.guided && !isScriptOver(state)) return undefined;
  return state.steppedPaymentAt === null ? 'free' : 'stepping';
}

/**
 * Null while it is unknown, and Infinity if time is not to stand still. Past the last stop, this ends the stepping once
 * the payment's fate is known.
 */
export function nextPaymentStop(store: StoreApi<State>, { payment }: Lookahead): Micros | null {
  const { steppedPaymentAt, summary, run } = store.getState();
  if (steppedPaymentAt === null) return Infinity;
  if (payment?.sentAt === steppedPaymentAt) {
    // The panel's own crash is an experiment, which plays on to its result.
    const last = run.interventions.at(-1);
    const playsOn = last?.kind === 'crash' && last.losesMessages === true;
    if (payment.nextStop !== Infinity && !playsOn) return payment.nextStop;
    const isKnown =
      summary.payment?.operation.outcome && summary.unansweredPayment?.effect.result !== 'open';
    if (!isKnown) return Infinity;
  }
  store.setState({ steppedPaymentAt: null });
  return Infinity;
}
