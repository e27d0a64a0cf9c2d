export const endings = {
  pending: /Pending ended after 22\.\d\ss\.$/,
  hasty: /the same ₹300\.$/,
  returned: /22\.\d\ss of waiting, and no payment\.$/,
  'two-phase': /locked money, and then no payment\.$/,
};
