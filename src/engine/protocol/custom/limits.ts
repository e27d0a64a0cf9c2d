/**
 * The limits on a protocol that the user wrote. Sizes are in characters, and data is measured by
 * the length of its JSON.
 */
export const PROTOCOL_LIMITS = {
  source: 30_000,
  /**
   * The maximum number of loop iterations and function calls. No single event may exceed it, and
   * neither may all the events of one replica within a `stepWindow`.
   */
  steps: 2_000_000,
  /**
   * The length of the window over which `steps` is counted, in simulated µs. The window is short in
   * order to stop slow code early. Every replica runs the same code and has its own allowance of
   * steps. All of them may use up nearly their whole allowance before the first one is stopped.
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
