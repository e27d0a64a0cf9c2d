export interface GuidedActions {
  /** Presses the main button of the script that is playing. */
  readonly proceed: () => void;
  readonly skipOpening: () => void;
  readonly startOpening: () => void;
  /** Starts the opening with reduced motion, so that each press advances one network hop. */
  readonly startOpeningHopByHop: () => void;
}
