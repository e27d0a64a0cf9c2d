/** State types of the guided opening: its prompts and the facts of its run. */
import type { FoundViolation, Outcome, Why } from '../../engine/index.ts';

/** Steps of the opening, in order. `State.openingStep` is null in free play. */
export type OpeningStepId =
  | 'hello' // one wallet, two phones, five replicas, all idle
  | 'agree' // Asha pays 100, the replicas agree, Ravi reads
  | 'cut' // prompts for the cut (gesture 1)
  | 'parted' // both sides detect the partition
  | 'ask' // prompts for Asha's payment (gesture 2)
  | 'refused' // Asha fails, Ravi pays 300; still linearizable
  | 'rule' // prompts for the other mode (gesture 3)
  | 'replay' // replays the same interventions under AP
  | 'verdict' //  Rs 700 was paid from Rs 500
  | 'repair' // prompts for the repair
  | 'settled' // the replicas converge; one payment is lost
  | 'end'; //     the end card

/** The action that a step prompts for with its primary button. Null means it advances by itself. */
export type OpeningPrompt =
  | 'cut' // draw the cut, or press `Cut it for me`
  | 'pay' // make Asha's Rs 400 payment
  | 'rule' // switch to the other mode
  | 'repair'
  | 'next' // advance (end of narration, presenter view or reduced motion)
  | 'doors'; // choose where to go from the end card

/** A payment or read in the opening, as its client saw it. */
export interface OperationFact {
  readonly client: string;
  /** Payment amount in rupees; 0 for a read. */
  readonly amount: number;
  readonly outcome: Outcome | null;
  readonly why: Why | null;
  /** The balance in the reply, or null. */
  readonly left: number | null;
  /** The phone's coordinator. `gathered` counts the replicas that it reached. */
  readonly host: string;
  readonly gathered: { readonly have: number; readonly of: number; readonly need: number } | null;
}

/** What actually happened in the opening's run. The narration picks its variant from these facts. */
export interface OpeningFacts {
  /** The leader at the first payment. `leaderGroup` is its side of the partition. */
  readonly leader: string | null;
  readonly leaderGroup: string | null;
  /** The named cut that the user's cut matches, or null if other links gave the same two sides. */
  readonly cut: string | null;
  /** First mode's operations: Asha's 100 (`first`), Ravi's read (`check`), Asha's 400, Ravi's 300. */
  readonly first: OperationFact | null;
  readonly check: OperationFact | null;
  readonly asha: OperationFact | null;
  readonly ravi: OperationFact | null;
  /** True if the history under the first mode is linearizable. */
  readonly oneStory: boolean;
  /** Asha's and Ravi's payments, replayed in the other mode. */
  readonly ashaAgain: OperationFact | null;
  readonly raviAgain: OperationFact | null;
  /** The first linearizability violation in the other mode. */
  readonly contradiction: FoundViolation | null;
  /** The replicas' common value after the repair, or null while they differ. `lost` is the lost payment. */
  readonly settled: number | null;
  readonly lost: OperationFact | null;
}

/** Progress of the opening. All null in free play. */
export interface OpeningState {
  readonly openingStep: OpeningStepId | null;
  /** The current prompt. Meaningful only while `openingStep` is set. */
  readonly asked: OpeningPrompt | null;
  /** The opening's facts so far; null in free play. */
  readonly facts: OpeningFacts | null;
  /** True after 8 s of inactivity, to repeat the gesture hint and focus ring. Any action clears it. */
  readonly nudge: boolean;
}

/** Actions that start, advance and exit the opening. */
export interface OpeningActions {
  /** Presses the step's primary button (also bound to Enter). */
  readonly proceed: () => void;
  readonly skipOpening: () => void;
  readonly startOpening: () => void;
  /** Starts the opening with one step per press, as with reduced motion, until it is exited. */
  readonly learnOpening: () => void;
}
