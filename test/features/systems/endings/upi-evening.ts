export const endings = {
  storm: /[67]\d refused, 2\d of them/,
  backoff: /1[23]\d are still Pending/,
  'storm-breaker': /19\d payments were not even tried/,
};
