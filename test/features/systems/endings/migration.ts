const unnoticed =
  /^Nothing lost, nobody refused\. Payment p50: [\d.]+\sms before the move, [\d.]+\sms now\.$/;

export const endings = {
  'log-shipping':
    /^Nothing lost, nobody refused\. Payment p50: [89](\.\d)?\sms before the move, [5-9]\d\sms now\.$/,
  'dual-writes': /^The new database lacks 2\d\d confirmed payments of ₹1\d,\d{3}\./,
  'way-back': unnoticed,
  'stop-and-copy': /^[56]\d\d confirmed payments are gone, and [67]\d\d requests were not answered/,
  slow: /^No payment was lost, but [45]\d\d requests were not answered\.$/,
};
