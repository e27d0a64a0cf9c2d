/** Models whose state is a single value: registers, compare-and-set and the mutex (`free` or `held`). */
import type { RecordedModel, RecordedOperation } from '../../history/recorded.ts';
import { IMPOSSIBLE, Numbering } from './machine.ts';
import type { Machine, SearchTask } from './machine.ts';

/**
 * What an operation reveals about a register: the value it found (`saw`), ruled out (`missed`) or wrote (`made`). An
 * absent field reveals nothing, whereas null is an ordinary register value.
 */
export interface RegisterEffect {
  readonly saw?: unknown;
  /** The value that a failed compare-and-set expected. The register therefore did not hold this value. */
  readonly missed?: unknown;
  readonly made?: unknown;
}

export const FREE = 'free';
const HELD = 'held';

export function registerEffectOf(
  model: RecordedModel,
  operation: RecordedOperation,
): RegisterEffect | null {
  const { f, type, asked, answered } = operation;
  if (type === 'fail') {
    // Under the `cas-strict` model, a failed compare-and-set shows that the register did not hold the expected value.
    return model === 'cas-strict' && f === 'cas' ? { missed: sawAndMade(asked).saw } : null;
  }
  switch (f) {
    case 'read':
      // In Jepsen, a read of null means "no result", not "empty register".
      if (type !== 'ok' || (model === 'cas-jepsen' && answered === null)) return null;
      return { saw: answered };
    case 'write':
      return { made: asked };
    case 'cas':
      return sawAndMade(asked);
    case 'update':
      return type === 'ok' ? sawAndMade(answered) : { made: asked };
    case 'acquire':
      return { saw: FREE, made: HELD };
    case 'release':
      return { saw: HELD, made: FREE };
    default:
      throw new Error(`a ${model} has no operation "${f}"`);
  }
}

function sawAndMade(value: unknown): RegisterEffect {
  if (!Array.isArray(value)) throw new Error(`${JSON.stringify(value)} is not a pair`);
  const [saw, made] = value as readonly unknown[];
  return { saw, made };
}

export interface RegisterClaim {
  readonly saw: number;
  readonly missed: number;
  readonly made: number;
  readonly call: number;
  readonly end: number;
}

/** Marks a field of `RegisterClaim` as unused, e.g. the written value of an operation that only reads. */
export const NOTHING = -1;

export interface Register {
  readonly initial: number;
  readonly claims: readonly RegisterClaim[];
}

export function registerOf(
  model: RecordedModel,
  init: unknown,
  operations: readonly RecordedOperation[],
): Register {
  const values = new Numbering();
  // Do not stringify numbers: `JSON.stringify` would slow down this common case and turn infinities into null.
  const numberOf = (value: unknown): number =>
    values.of(typeof value === 'number' ? value : JSON.stringify(value));
  const initial = numberOf(model === 'mutex' ? FREE : init);
  const claims: RegisterClaim[] = [];
  for (const operation of operations) {
    const effect = registerEffectOf(model, operation);
    if (!effect) continue;
    const { call, end } = operation;
    const saw = 'saw' in effect ? numberOf(effect.saw) : NOTHING;
    const missed = 'missed' in effect ? numberOf(effect.missed) : NOTHING;
    const made = 'made' in effect ? numberOf(effect.made) : NOTHING;
    claims.push({ saw, missed, made, call, end });
  }
  return { initial, claims };
}

/** Stands for all values that are written but never observed, since they are interchangeable. */
const OTHER = -2;

export class RegisterMachine implements Machine {
  readonly initial: number;
  readonly effort = 0;
  readonly tasks: readonly SearchTask[];
  private readonly actions: Omit<RegisterClaim, 'call' | 'end'>[] = [];
  /**
   * Each action's precondition, as a value id: `id` means that the register must hold that value, and `~id` that it
   * must not.
   */
  private readonly wanted: (readonly number[])[] = [];

  constructor({ initial, claims }: Register) {
    this.initial = initial;
    const observed = new Set(claims.flatMap(({ saw, missed }) => [saw, missed]));
    const numbers = new Numbering();
    this.tasks = claims.map(({ saw, missed, made: value, call, end }) => {
      const made = value === NOTHING || observed.has(value) ? value : OTHER;
      const action = numbers.of(`${saw} ${missed} ${made}`);
      if (action === this.actions.length) {
        this.actions.push({ saw, missed, made });
        this.wanted.push([saw === NOTHING ? ~missed : saw]);
      }
      return { action, call, end };
    });
  }

  step(state: number, action: number): number {
    const { saw, missed, made } = this.actions[action]!;
    if ((saw !== NOTHING && saw !== state) || missed === state) return IMPOSSIBLE;
    return made === NOTHING ? state : made;
  }

  looks(action: number): boolean {
    return this.actions[action]!.made === NOTHING;
  }

  wants(_: number, action: number): readonly number[] {
    return this.wanted[action]!;
  }

  gives(action: number, want: number): boolean {
    const { made } = this.actions[action]!;
    return want >= 0 ? made === want : made !== NOTHING && made !== ~want;
  }
}
