/** Limits on a user's protocol. Sizes are in characters, of JSON where they concern data. */
export const PROTOCOL_LIMITS = {
  source: 30_000,
  /** Loop iterations and function calls in one event, and in all events of one replica within `stepWindow`. */
  steps: 2_000_000,
  /** In simulated µs. Short, because every replica may use up its steps before the first one is stopped. */
  stepWindow: 100_000,
  memoryMegabytes: 32,
  /** Each of `node.state` and `node.disk`. */
  state: 64_000,
  /** One message, or the arguments of any other call of `node`. */
  message: 128_000,
  list: 8_000_000,
  /** Messages sent and timers set by one replica in one simulated second, and the size of those messages. */
  effectsPerSecond: 5000,
  sentPerSecond: 2_000_000,
  pendingTimers: 2000,
  timerName: 100,
  /** `node.log` keeps this many of the latest lines, each cut to `logLine`. */
  logLines: 50,
  logLine: 300,
} as const;
