export const endings = {
  stale: /the dot is 2\d\d\sm behind Imran\.$/,
  refuse: /no answer 10 times\.$/,
  clock: /the dot jumped 139\sm back\.$/,
  sequence: /one writer only/,
};
