export const endings = {
  way: /^It took \d+\sms\. Meera has ₹4,700, Divya ₹5,300\.$/,
  pending: /^It ended after 22\.\d\ss.*Meera has ₹4,700, Divya ₹5,300\.$/,
  returned: /not paid, after 22\.\d\ss\. Meera has ₹5,000, Divya ₹5,000\.$/,
  hasty: /^Meera has ₹5,000, Divya ₹5,300\. ₹300 came from nowhere\./,
  'two-phase': /^Aborted after 6\.\d\ss.*Divya ₹5,000\.$/,
};
