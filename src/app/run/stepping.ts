/**
 * Supports stepping through a payment: playback pauses at each stage of the payment. Each pause is
 * called a stop.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { Micros } from '../../engine/internal.ts';
import type { Lookahead, PlayStyle } from '../../worker/shared/messages.ts';
import { isScriptOver } from '../player/guided.ts';
import type { State } from '../state/state.ts';

/**
 * Returns how the user is playing the run: freely, or by stepping through a payment. The result is
 * sent to the worker with each intervention. Returns undefined while a script is playing.
 */
export function playStyleOf(state: State): PlayStyle | undefined {
  if (state.guided && !isScriptOver(state)) return undefined;
  return state.steppedPaymentAt === null ? 'free' : 'stepping';
}

/**
 * Returns the simulated time of the next stop (pause) in the payment that the user is stepping
 * through. Returns null if that time is not known yet, and Infinity if playback should not pause.
 *
 * Also turns stepping off once the last stop has passed, unless the client was never told the
 * result. The panel then stays open, to explain what became of the payment.
 */
export function nextPaymentStop(store: StoreApi<State>, { payment }: Lookahead): Micros | null {
  const { steppedPaymentAt, summary, run } = store.getState();
  if (steppedPaymentAt === null) return Infinity;
  if (payment?.sentAt === steppedPaymentAt) {
    // `losesMessages` marks a crash that the user caused from the stepping panel. After such a
    // crash, skip the remaining stops and play on to the payment's result.
    const last = run.interventions.at(-1);
    const playsOn = last?.kind === 'crash' && last.losesMessages === true;
    if (payment.nextStop !== Infinity && !playsOn) return payment.nextStop;
    const outcome = summary.payment?.operation.outcome;
    if (!outcome || outcome === 'unknown') return Infinity;
  }
  store.setState({ steppedPaymentAt: null });
  return Infinity;
}
