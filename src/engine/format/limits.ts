/** What a scenario or a run may ask for at most: a hostile file must not hang or exhaust anything. */
export const LIMITS = {
  /** Characters of a scenario file. */
  text: 1_000_000,
  /** Containers inside containers; a legal scenario needs 9. */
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
  /** Micros: one day of model time, one minute of delay on a leg, one hour on a timer. */
  duration: 86_400_000_000,
  latency: 60_000_000,
  timer: 3_600_000_000,
  /** Micros: the shortest timer or client gap; a smaller one floods the queue. */
  timerMin: 1_000,
  /** Micros: a run is played this far and no further, unless its scenario lasts longer. */
  played: 600_000_000,
  /** Operations that all open-loop clients together may issue while a run is played. */
  operations: 1_000_000,
  /** Messages that timers and open-loop clients may cause in one model second, as estimated. */
  traffic: 100_000,
  /** Micros: work on one input; and how many may wait at a host. */
  service: 1_000_000,
  queue: 10_000,
  /** Bytes a second of a fibre. */
  capacityMin: 100,
  capacity: 1_000_000_000_000,
  /** Micros that a clock may gain or lose in a second. */
  drift: 500_000,
  /** How many times as often people come in a rush. */
  rush: 1000,
  /** Checks of one Pending payment, and micros between two. */
  checks: 1000,
  checkPauseMin: 100_000,
  /** Stages of a flow, and pauses in the backoff of one. */
  stages: 32,
  backoff: 16,
  /** Changes a second that a service is limited to. */
  rate: 100_000,
  /** Weight of a key in a workload, and Zipf exponent of a crowd's wallets. */
  weight: 1_000_000,
  skew: 4,
  money: 1_000_000_000_000,
} as const;
