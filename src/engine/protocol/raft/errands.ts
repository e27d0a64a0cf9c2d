/** What a leader asks other services for on behalf of its keys: whom, how often, and when again. */
import type { Call, Returned } from '../../data/record.ts';
import { CALLERS, clientOf, operationId, ordinalOf, wishOf } from '../../model.ts';
import type { Key, Micros, OperationId, Out, Request, Why } from '../../model.ts';
import type { RaftTypes } from './state.ts';

export interface Errand {
  readonly call: Call;
  /** Which key wants it. */
  readonly by: Key;
  readonly since: Micros;
  readonly attempts: number;
  /** The term in which it is asked. */
  readonly era: number;
  /** How many pauses of the call are over. */
  readonly pauses: number;
  readonly nextAt: Micros;
  /** The log has heard that nobody answers. */
  readonly silent: boolean;
}
export type Errands = Map<OperationId, Errand>;

/** After a refusal another copy is asked, not at once: all may refuse. */
const REFUSED: Micros = 100_000;
const ANSWERS: readonly Returned[] = ['yes', 'no', 'silent'];

const pauseOf = ({ pauses }: Call, place: number): Micros =>
  pauses[Math.min(place, pauses.length - 1)]!;

const isSilent = ({ call, since, silent }: Errand, now: Micros): boolean =>
  !silent && call.patience !== undefined && since + call.patience <= now;

const dueAt = ({ call, since, nextAt, silent }: Errand): Micros =>
  call.patience === undefined || silent ? nextAt : Math.min(nextAt, since + call.patience);

/** What notes say of a call. */
export const named = ({ id, service, change }: Call) => ({
  id: wishOf(id),
  call: id,
  callee: service,
  act: change.kind === 'act' ? change.name : change.kind,
});

function ask(errands: Errands, errand: Errand, now: Micros, out: Out<RaftTypes>): void {
  const { call, attempts, pauses, era } = errand;
  const { id, service, key, change } = call;
  out.call(service, { id, client: clientOf(id), op: { f: 'update', key, change } }, attempts, era);
  out.note({ kind: 'called', ...named(call), again: attempts > (call.elsewhere ? 1 : 0) });
  const nextAt = now + pauseOf(call, pauses);
  errands.set(id, { ...errand, attempts: attempts + 1, pauses: pauses + 1, nextAt });
}

/** What a key wants now takes the place of what it wanted. */
export function want(
  errands: Errands,
  by: Key,
  calls: readonly Call[],
  era: number,
  now: Micros,
  out: Out<RaftTypes>,
): void {
  const before = new Map<OperationId, Errand>();
  for (const errand of errands.values()) if (errand.by === by) before.set(errand.call.id, errand);
  for (const id of before.keys()) errands.delete(id);
  for (const call of calls) {
    const known = before.get(call.id);
    if (!known) {
      const first = { attempts: call.elsewhere ? 1 : 0, pauses: 0, nextAt: now, silent: false };
      ask(errands, { call, by, era, since: now, ...first }, now, out);
    } else if (known.call.stage === call.stage) {
      errands.set(call.id, { ...known, call });
    } else {
      // From now on it is wanted with other pauses: as a further attempt, after the first of them.
      const nextAt = now + pauseOf(call, 0);
      errands.set(call.id, { ...known, call, pauses: 1, since: now, nextAt, silent: false });
    }
  }
}

/** Asks again where it is time; returns those that have been silent for too long. */
export function askAgain(errands: Errands, now: Micros, out: Out<RaftTypes>): readonly Errand[] {
  for (const errand of errands.values()) if (errand.nextAt <= now) ask(errands, errand, now, out);
  const silent = [...errands.values()].filter((errand) => isSilent(errand, now));
  for (const errand of silent) errands.set(errand.call.id, { ...errand, silent: true });
  return silent;
}

/** Whoever was asked has done nothing, or cannot say. */
export function refuse(errands: Errands, errand: Errand, now: Micros): void {
  const nextAt = Math.min(errand.nextAt, now + REFUSED);
  // Asking again then takes none of the call's own pauses. Several attempts may be refused at once.
  errands.set(errand.call.id, { ...errand, nextAt, pauses: Math.max(0, errand.pauses - 1) });
}

export function setTimer(errands: Errands, now: Micros, out: Out<RaftTypes>): void {
  let next = Infinity;
  for (const errand of errands.values()) next = Math.min(next, dueAt(errand));
  const wait = Math.max(1, next - now);
  if (next < Infinity) out.setTimer('call', wait, wait);
  else out.cancelTimer('call');
}

/** The command that tells a key what came of a call. Its id is no wish's, and no call's. */
export function told({ call, by }: Errand, answer: Returned, why?: Why): Request {
  const client = clientOf(call.id) + CALLERS * (1 + ANSWERS.indexOf(answer));
  const fields = { of: call.id, answer, ...(why === 'overload' && { why }) };
  const change = { kind: 'act', name: 'returned', fields } as const;
  const op = { f: 'update', key: by, change } as const;
  return { id: operationId(client, ordinalOf(call.id)), client, op };
}
