/** The way of each wish through other services: who was asked for what, when, how often, and what they said. */
import { ByOperation } from '../history/by-operation.ts';
import type { Observer, Slot } from '../kernel/ports.ts';
import type { Micros, OperationId } from '../model.ts';

export interface Hop {
  /** Id of the call. */
  readonly call: OperationId;
  readonly service: string;
  readonly act: string;
  /** When it was asked first, and how often so far. */
  readonly askedAt: Micros;
  readonly attempts: number;
  /** When it had been silent for too long; null: never. */
  readonly silentAt: Micros | null;
  /** The first answer that a leader heard; null: none yet. */
  readonly answer: { readonly yes: boolean; readonly at: Micros } | null;
}

/** The structural twin of the notes of a leader that calls. */
interface CallNote {
  readonly kind: string;
  readonly id: OperationId;
  readonly call: OperationId;
  readonly callee: string;
  readonly act: string;
  readonly answer?: string;
}

export class Ways implements Observer {
  private hops = new ByOperation<readonly Hop[]>();

  /** In the order of asking. */
  of(wish: OperationId): readonly Hop[] {
    return this.hops.get(wish) ?? [];
  }

  noted(now: Micros, _slot: Slot, note: { readonly kind: string }): void {
    if (note.kind !== 'called' && note.kind !== 'call-returned') return;
    const { id, call, callee: service, act, answer } = note as CallNote;
    const way = this.of(id);
    const place = way.findIndex((hop) => hop.call === call);
    const first = { call, service, act, askedAt: now, attempts: 0, silentAt: null, answer: null };
    const hop = after(way[place] ?? first, answer, now);
    this.hops.set(id, place < 0 ? [...way, hop] : way.with(place, hop));
  }

  clone(): Ways {
    const copy = new Ways();
    copy.hops = this.hops.clone();
    return copy;
  }
}

/** `answer`: absent where it was asked once more. */
function after(hop: Hop, answer: string | undefined, now: Micros): Hop {
  if (answer === undefined) return { ...hop, attempts: hop.attempts + 1 };
  if (answer === 'silent') return { ...hop, silentAt: hop.silentAt ?? now };
  return { ...hop, answer: hop.answer ?? { yes: answer === 'yes', at: now } };
}
