/**
 * Durations, in seconds, that were measured in recordings of real databases and that the _Model and
 * limits_ panel quotes. A test recomputes them from the files in public/recordings.
 */
export const RECORDED_DURATIONS_S = {
  etcdFailover: [1, 2],
  othersFailover: 11,
  cassandraDetector: 20,
  cassandraFailedReads: 6,
} as const;
