/**
 * Returns a `StepEffects` that forwards every call to `out`. A `StepEffects` is the object through
 * which a protocol sends messages and sets timers. Callers spread the result into a new object and
 * override a few methods.
 */
import type { StepEffects, ProtocolTypes } from '../model.ts';

export const createDelegatingEffects = <T extends ProtocolTypes>(
  out: StepEffects<T>,
): StepEffects<T> => ({
  send: (to, message) => out.send(to, message),
  respond: (id, reply) => out.respond(id, reply),
  setTimer: (timer, min, max, mean) => out.setTimer(timer, min, max, mean),
  cancelTimer: (timer) => out.cancelTimer(timer),
  persist: (record, wait) => out.persist(record, wait),
  persistMeanwhile: (record) => out.persistMeanwhile(record),
  note: (note) => out.note(note),
  call: (service, request, attempt, era) => out.call(service, request, attempt, era),
});
