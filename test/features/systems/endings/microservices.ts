export const endings = {
  saga: /It has cost Kabir ₹0\.$/,
  'dual-write': /^[45]\d people paid, Meera too/,
  outbox: /Paid without a lunch: 0\.$/,
  'refund-once': /^Kabir is out ₹200\. In all, ([6-9]|1\d) got neither/,
  'no-key': /^Meera paid ₹400 for one lunch\. Orders charged twice: [1-9]\d\.$/,
};
