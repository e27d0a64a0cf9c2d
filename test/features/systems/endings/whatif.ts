export const endings = {
  'no-delay':
    /^A payment takes 0\sms; with 4G, 1\d\d\sms\. Delhi was refused 2\d\d times; with 4G, 2\d\d\.$/,
  'no-delay-ap': /^A payment takes 0\sms, and the checker found \d{3} violations\./,
  satellites: /never impossible\. Delhi was refused 2\d\d times\.$/,
  coin: /With tails, Delhi was refused 5\d\d times\.$/,
};
