export const endings = {
  day: /^[23],\d{3} pieces oversold\. [78],\d{3} payments confirmed, [34],\d{3} charged and never told\./,
  stock: /^[23],\d{3} pieces oversold\./,
  'room-first':
    /^6,\d{3} payments confirmed, \d{2,3} charged and never told\. 2\d,\d{3} still wait/,
  again: /^An idempotency key makes a retry safe/,
  cut: /: 0\s% in Delhi, (9\d|100)\s% elsewhere\.$/,
};
