/**
 * Durations in seconds, measured in recordings of real databases. The _Model and limits_ panel
 * quotes them. A test recomputes them from the files in public/recordings.
 */
export const RECORDED_DURATIONS_S = {
  etcdFailover: [1, 2],
  othersFailover: 11,
  cassandraDetector: 20,
  cassandraFailedReads: 6,
} as const;
