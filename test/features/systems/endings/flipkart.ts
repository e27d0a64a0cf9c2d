export const endings = {
  saga: /Sold: 1, left: 59\.$/,
  cp: /^(4\d|5[01]) could not buy, yet all 60 phones are sold/,
  ap: /^8\d people were told yes\. For 2\d of them there is no phone\.$/,
  plenty: /^None oversold, and 2\d more sold than under CP\.$/,
  cart: /^Replicas with Asha’s lamp: 0 of 3\./,
};
