export const endings = {
  today: /2\d\d requests went unanswered/,
  radio: /take 8\d\sms, yet 2\d\d requests/,
  'no-delay': /take 0\sms, yet 2\d\d requests/,
  'no-delay-ap': /1\d\d reads gave a stale/,
  coin: /4\d\d unanswered in the other two/,
  'high-satellite': /still has 2\d\d unanswered/,
  satellites: /missed \d answers/,
};
