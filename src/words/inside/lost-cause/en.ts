/** English: how a confirmed payment was lost. All panels that name one have these. */
export const lostCause = {
  'concurrent-lww': 'Last write wins (LWW): the write with the older timestamp is discarded.',
  skew: 'Clock skew: a write from a clock that ran ahead won.',
  'log-truncation': 'A new leader overwrote its log entry.',
  'mode-switch': 'The mode was switched while replicas disagreed.',
  crash: 'The only replica that had it crashed.',
};
