/** Limits for scenarios and runs, so that a hostile file cannot hang the app or exhaust memory. */
export const LIMITS = {
  /** Maximum length of a scenario file, in characters. */
  text: 1_000_000,
  /** Maximum nesting depth; a valid scenario needs 9. */
  depth: 16,
  sites: 64,
  hosts: 64,
  fibres: 256,
  services: 16,
  clients: 256,
  keys: 1024,
  cuts: 64,
  timeline: 4096,
  interventions: 1000,
  settings: 128,
  strategies: 16,
  /** Maximum number of rules in a service's adaptive consistency policy. */
  rules: 16,
  /**
   * The maximum simulated time (one day), latency per hop (one minute) and timer interval (one
   * hour), in microseconds.
   */
  duration: 86_400_000_000,
  latency: 60_000_000,
  timer: 3_600_000_000,
  /**
   * The shortest timer, and the shortest gap between client requests, in microseconds. A shorter
   * time would flood the event queue.
   */
  timerMin: 1_000,
  /** The simulated time, in microseconds, at which the page stops playing a run. */
  played: 600_000_000,
  /** Maximum total number of operations that the workloads may generate in a run of maximum length. */
  operations: 1_000_000,
  /** Maximum estimated messages per simulated second from timers and open-loop clients. */
  traffic: 100_000,
  /** Maximum service time per input in microseconds, and maximum queue length per host. */
  service: 1_000_000,
  queue: 10_000,
  /** The minimum and maximum bandwidth of a fibre (network connection), in bytes per second. */
  capacityMin: 100,
  capacity: 1_000_000_000_000,
  /** Maximum clock drift, in microseconds per second. */
  drift: 500_000,
  /** Maximum factor by which a traffic spike multiplies the request rate. */
  rush: 1000,
  /** A pending payment gets at most `checks` status checks, at least `checkPauseMin` µs apart. */
  checks: 1000,
  checkPauseMin: 100_000,
  /** Maximum number of stages in a multi-step payment, and of retry delays in a `backoff` list. */
  stages: 32,
  backoff: 16,
  /** The highest rate limit that a service can be given, in writes per second. */
  rate: 100_000,
  /** The maximum `weight` of a key in a workload, and the maximum Zipf exponent (`skew`) for picking a wallet. */
  weight: 1_000_000,
  skew: 4,
  money: 1_000_000_000_000,
} as const;
