import type { FoundViolation, Outcome, Why } from '../../engine/index.ts';

/** Steps of the guided intro, in order. `State.openingStep` is null in free play. */
export type OpeningStepId =
  | 'hello' // initial state: one wallet, two clients and five replicas, all idle
  | 'agree' // the client Asha pays Rs 100, the replicas agree, and the client Ravi reads the balance
  | 'cut' // prompts the user to cut the network (first user action)
  | 'parted' // both sides detect the partition
  | 'ask' // prompts the user to make a payment as the client Asha (second user action)
  | 'refused' // client Asha's payment is refused and client Ravi's Rs 300 succeeds; still linearizable
  | 'rule' // The step that prompts the user to switch from CP to AP (the user's third action).
  | 'replay' // replays the same interventions under AP
  | 'verdict' // shows the violation: Rs 700 was paid from a balance of Rs 500
  | 'repair' // prompts the user to heal the partition
  | 'settled' // the replicas converge; one payment is lost
  | 'end';

/** The action that a step of the guided intro asks of the user. Null if the step advances by itself. */
export type OpeningPrompt =
  | 'cut' // cut links by dragging across the map, or press `Cut it for me`
  | 'pay' // prompts the user to pay Rs 400 as the client Asha
  | 'rule' // switch from CP to AP
  | 'repair'
  | 'next' // go to the next step; needed with reduced motion, in presenter view and at the end of the narration
  | 'doors'; // The user chooses where to go next from the intro's closing screen.

/** A payment or read in the guided intro, as its client saw it. */
export interface OperationFact {
  readonly client: string;
  /** Payment amount in rupees; 0 for a read. */
  readonly amount: number;
  readonly outcome: Outcome | null;
  readonly why: Why | null;
  /** The balance in the reply, or null. */
  readonly left: number | null;
  /**
   * `host` coordinated the request. If the request failed to reach a quorum, `gathered` says how many replicas it
   * reached and how many it needed.
   */
  readonly host: string;
  readonly gathered: { readonly have: number; readonly of: number; readonly need: number } | null;
}

/** What happened in the guided intro's run. The narration is chosen to match. */
export interface OpeningFacts {
  /** `leader` is the Raft leader's host at the first payment, and `leaderGroup` is its side of the partition. */
  readonly leader: string | null;
  readonly leaderGroup: string | null;
  /** Id of the predefined partition whose links the user cut; null if the user cut other links. */
  readonly cut: string | null;
  /**
   * The intro's operations under CP, in order: Asha pays Rs 100 (`first`), Ravi reads (`check`), Asha pays Rs 400
   * (`asha`) and Ravi pays Rs 300 (`ravi`).
   */
  readonly first: OperationFact | null;
  readonly check: OperationFact | null;
  readonly asha: OperationFact | null;
  readonly ravi: OperationFact | null;
  /** True if the history under CP, the intro's first mode, is linearizable. */
  readonly oneStory: boolean;
  /** The payments of the clients Asha and Ravi, replayed under AP. */
  readonly ashaAgain: OperationFact | null;
  readonly raviAgain: OperationFact | null;
  /** The first linearizability violation found when the intro's operations are replayed in AP mode. */
  readonly contradiction: FoundViolation | null;
  /**
   * `settled` is the balance on which the replicas agree after the partition heals, or null while they differ. `lost`
   * is the payment that was lost, if any.
   */
  readonly settled: number | null;
  readonly lost: OperationFact | null;
}

/** Progress of the guided intro. All null in free play. */
export interface OpeningState {
  readonly openingStep: OpeningStepId | null;
  /** The action that the guided intro is asking of the user. Valid only while `openingStep` is set. */
  readonly asked: OpeningPrompt | null;
  readonly facts: OpeningFacts | null;
  /**
   * True once the user has been inactive for 8 s. The guided intro then repeats its gesture hint and highlights the
   * control to use. Any action resets it.
   */
  readonly nudge: boolean;
}

export interface OpeningActions {
  /** Performs the current intro step's main action, as its button or Enter does. */
  readonly proceed: () => void;
  readonly skipOpening: () => void;
  readonly startOpening: () => void;
  /** Starts the guided intro in step-by-step mode: it advances only on a button press. */
  readonly learnOpening: () => void;
}
