/** Why an acknowledged write was lost, by cause. Shared by all panels that report lost writes. */
export const lostWriteCauseText = {
  'concurrent-lww': 'Last write wins (LWW): the write with the older timestamp is discarded.',
  skew: 'Clock skew: a write from a clock that ran ahead won.',
  'mode-switch': 'The mode was switched while replicas disagreed.',
  crash: 'The only replica that had it crashed.',
  rollback: 'It was on a branch of the log that another one replaced, so it is rolled back.',
};
