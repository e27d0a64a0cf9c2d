/**
 * The guided intro's steps. Each plays for a set time, then waits while the user reads its caption or does what it
 * asks.
 */
import type { Micros } from '../../../engine/index.ts';
import type { UntimedIntervention } from '../../../worker/shared/messages.ts';
import type { RunSummary } from '../../../worker/shared/slice-types.ts';
import type { OpeningPrompt, OpeningStepId, OpeningFacts } from '../../../app/state/state.ts';

const FIRST_AMOUNT = 100;
export const ASHA_AMOUNT = 400;
const RAVI_AMOUNT = 300;
/** Idle time after which a prompt is repeated. */
export const IDLE_MS = 8000;
const ms = (count: number): Micros => count * 1000;

export interface OpeningScriptStep {
  readonly id: OpeningStepId;
  /** The user action that ends the step, or null if the step ends by itself. */
  readonly asked: OpeningPrompt | null;
  /** A scripted intervention applied at the start of the step. */
  readonly intervention?: UntimedIntervention;
  /**
   * How much simulated time this step plays. 'same-moment' means replaying the run in another mode, up to the point
   * already reached.
   */
  readonly plays: Micros | 'same-moment';
  /** How many ms the caption stays up once `until` holds. If Infinity, it stays until a button is pressed. */
  readonly reads: number;
  /** An extra condition for ending this step, checked once its simulated duration (`plays`) has elapsed. */
  readonly until?: (facts: OpeningFacts, summary: RunSummary) => boolean;
}

const isOver = (fact: OpeningFacts['first']): boolean => fact !== null && fact.outcome !== null;

function pay(client: string, amount: number): UntimedIntervention {
  return {
    kind: 'invoke',
    client,
    act: { kind: 'change', key: 'wallet', change: { kind: 'pay', amount } },
  };
}

export const ASHA_PAYS: UntimedIntervention = pay('asha', ASHA_AMOUNT);

export const OPENING_STEPS: readonly OpeningScriptStep[] = [
  { id: 'hello', asked: null, plays: 0, reads: 900 },
  // Start with a payment, so that the map is animated while the user reads the first sentence.
  { id: 'hello', asked: null, intervention: pay('asha', FIRST_AMOUNT), plays: ms(40), reads: 0 },
  { id: 'agree', asked: null, plays: ms(210), reads: 0, until: ({ first }) => isOver(first) },
  {
    id: 'agree',
    asked: null,
    intervention: { kind: 'invoke', client: 'ravi', act: { kind: 'check', key: 'wallet' } },
    plays: ms(150),
    // Keep the reading time short, since the user has already seen the first part of this caption.
    reads: 1500,
    until: ({ check }) => isOver(check),
  },
  { id: 'cut', asked: 'cut', plays: 0, reads: 0 },
  {
    id: 'parted',
    asked: null,
    plays: ms(1000),
    reads: 500,
    until: (_, summary) => summary.groups.length > 1,
  },
  { id: 'ask', asked: 'pay', plays: 0, reads: 0 },
  { id: 'refused', asked: null, plays: ms(100), reads: 0, until: ({ asha }) => isOver(asha) },
  // The refusal, the majority's answer and the violation are the story, so each waits for a press.
  { id: 'refused', asked: null, plays: 0, reads: Infinity },
  {
    id: 'refused',
    asked: null,
    intervention: pay('ravi', RAVI_AMOUNT),
    plays: ms(300),
    reads: Infinity,
    until: ({ ravi }) => isOver(ravi),
  },
  { id: 'rule', asked: 'rule', plays: 0, reads: 0 },
  {
    id: 'replay',
    asked: null,
    plays: 'same-moment',
    reads: 500,
    until: ({ ashaAgain, raviAgain }) => isOver(ashaAgain) && isOver(raviAgain),
  },
  {
    id: 'verdict',
    asked: null,
    plays: 0,
    reads: Infinity,
    until: ({ contradiction }) => contradiction !== null,
  },
  { id: 'repair', asked: 'repair', plays: 0, reads: 0 },
  {
    id: 'repair',
    asked: null,
    plays: ms(1200),
    reads: 0,
    until: ({ settled }) => settled !== null,
  },
  // Wait for a button press, as the next step covers the map and a presenter may still be talking.
  { id: 'settled', asked: null, plays: 0, reads: Infinity },
  { id: 'end', asked: 'doors', plays: 0, reads: 0 },
];
