/** Actions that control a guided script, such as the introduction or a lesson. */
export interface GuidedActions {
  /** Acts as a press of the main button in the script that is playing. */
  readonly proceed: () => void;
  readonly skipOpening: () => void;
  readonly startOpening: () => void;
  /**
   * Starts the opening (the introduction) with reduced motion, so that each press advances one
   * network hop.
   */
  readonly startOpeningHopByHop: () => void;
}
