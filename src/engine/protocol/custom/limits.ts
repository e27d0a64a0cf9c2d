/**
 * The limits on a protocol that the user wrote. Sizes are in characters, and data is measured by
 * the length of its JSON.
 */
export const PROTOCOL_LIMITS = {
  source: 30_000,
  /**
   * The maximum number of steps (loop iterations and function calls) that the user's code may run.
   * The limit applies to each event, and also to a replica's total within one `stepWindow`.
   */
  steps: 2_000_000,
  /**
   * The length of the window over which `steps` is counted, in simulated µs.
   *
   * Each replica has its own allowance of steps per window, and all run the same code. So slow code
   * may use nearly every replica's allowance before one of them reaches the limit. A short window
   * stops such code early.
   */
  stepWindow: 100_000,
  memoryMegabytes: 32,
  /** The maximum size of `node.state`, and separately of `node.disk`. */
  state: 64_000,
  /** The maximum size of one message, or of the arguments of any other call to the `node` API. */
  message: 128_000,
  list: 8_000_000,
  /**
   * The maximum number of messages and timers that one replica may create in one simulated second.
   * `sentPerSecond` limits the total size of those messages.
   */
  effectsPerSecond: 5000,
  sentPerSecond: 2_000_000,
  pendingTimers: 2000,
  timerName: 100,
  /**
   * The number of lines that `node.log` keeps. Older lines are dropped, and each line is truncated
   * to `logLine` characters.
   */
  logLines: 50,
  logLine: 300,
} as const;
