export const endings = {
  storm:
    /^Between Mumbai and Delhi [67]\d of 1[56]\d payments were answered\. All Pending so far: 2\d\d\.$/,
  'storm-breaker':
    /^Between Mumbai and Delhi 1[12]\d of 1[56]\d payments were answered\. All Pending so far: (9|10)\d\./,
  evening: /^Were Pending: 1\d\d\. Paid since: [1-9].* No rupee was created or lost/,
};
