export const endings = {
  evening: /^Were Pending: 1\d\d\. Paid since: [1-9].* No rupee was created or lost/,
};
