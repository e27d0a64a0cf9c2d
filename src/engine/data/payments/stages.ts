/**
 * How a payment between two banks goes on: at each stage somebody is asked for something, and what they say
 * leads to the next. Times are those of UPI where they are public: a phone has its answer within 15 s (NPCI
 * circular, April 2025), of which 6 s for each bank are our division.
 */
import type { Micros } from '../../model.ts';

export type Stage =
  | 'taking' // the payer's bank is asked for the money
  | 'giving' // the payee's bank is asked to take it in
  | 'deemed' // it is silent, and taken at its word: told again until it says yes or no
  | 'cancelling' // it is silent, and is to forget about it, whether it had done it or not
  | 'returning' // the payer's bank is to undo what it may have done
  | 'preparing' // both banks are asked whether they are ready, and hold the money
  | 'settling' // both were ready: they carry it out
  | 'freeing' // one was not: both forget about it
  | 'paid'
  | 'returned'
  | 'refused' // the payer has too little
  | 'dropped'; // nothing was taken: the payer's bank had no time, or the phone called it off first

export const isOver = (stage: Stage): boolean =>
  stage === 'paid' || stage === 'returned' || stage === 'refused' || stage === 'dropped';

/** `of`: the step that is undone, or settled. */
export interface Step {
  /** Tells the calls of one payment apart; the same call keeps it from stage to stage. */
  readonly step: number;
  readonly at: 'payer' | 'payee';
  readonly act: 'take' | 'give' | 'hold-to-take' | 'hold-to-give' | 'settle' | 'undo';
  readonly of?: number;
}

export interface Rule {
  readonly asks: readonly Step[];
  /** Once all have said yes. */
  readonly yes: Stage;
  /** As soon as one says no; absent: nobody asked for this may. */
  readonly no?: Stage;
  /** As soon as one is silent for `PATIENCE`; absent: it is asked until it answers. */
  readonly silent?: Stage;
}

export type Stages = Partial<Readonly<Record<Stage, Rule>>>;

const SECOND: Micros = 1_000_000;
export const PATIENCE = 6 * SECOND;
/** Nobody is asked twice before that. */
export const ONCE: readonly Micros[] = [2 * PATIENCE];
/** Of a bank that has to answer. Stands for the banks' reconciliation, which may take until the next day. */
export const LATER_PAUSES = [5, 10, 20, 40, 60].map((seconds) => seconds * SECOND);

const take: Step = { step: 0, at: 'payer', act: 'take' };
const give: Step = { step: 1, at: 'payee', act: 'give' };
const giveBack: Step = { step: 2, at: 'payer', act: 'undo', of: 0 };
const cancel: Step = { step: 3, at: 'payee', act: 'undo', of: 1 };

const taking: Rule = { asks: [take], yes: 'giving', no: 'refused', silent: 'returning' };
const returning: Rule = { asks: [giveBack], yes: 'returned' };

/** Take, then give. A silent payer's bank is told to undo it; a silent payee's is told again until it answers. */
export const UPI: Stages = {
  taking,
  giving: { asks: [give], yes: 'paid', no: 'returning', silent: 'deemed' },
  deemed: { asks: [give], yes: 'paid', no: 'returning' },
  returning,
};

/** A saga (Garcia-Molina and Salem 1987): what is not confirmed is cancelled first, and then given back. */
export const SAGA: Stages = {
  taking,
  giving: { asks: [give], yes: 'paid', no: 'returning', silent: 'cancelling' },
  cancelling: { asks: [cancel], yes: 'returning' },
  returning,
};

/** Gives back on silence, and cancels nothing: whoever was only not heard has the money, too. */
export const HASTY: Stages = {
  ...SAGA,
  giving: { asks: [give], yes: 'paid', no: 'returning', silent: 'returning' },
};

/** Two-phase commit (Gray 1978): both are ready before anybody acts, and wait for the decision then. */
export const TWO_PHASE: Stages = {
  preparing: {
    asks: [
      { step: 0, at: 'payer', act: 'hold-to-take' },
      { step: 1, at: 'payee', act: 'hold-to-give' },
    ],
    yes: 'settling',
    no: 'freeing',
    silent: 'freeing',
  },
  settling: {
    asks: [
      { step: 4, at: 'payer', act: 'settle', of: 0 },
      { step: 5, at: 'payee', act: 'settle', of: 1 },
    ],
    yes: 'paid',
  },
  freeing: { asks: [giveBack, cancel], yes: 'returned' },
};
