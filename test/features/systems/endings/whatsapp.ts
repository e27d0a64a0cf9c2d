export const endings = {
  vanishes: /own post seems to have vanished\.$/,
  session: /her read took 7\d\sms\.$/,
  majority: /up to 11\d\sms\.$/,
  october: /all 3 requests went unanswered\.$/,
  'routes-stay': /old news for Ravi, no answer for Asha\.$/,
};
