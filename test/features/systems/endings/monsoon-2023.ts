export const endings = {
  'hands-off': /: 1[3-7]\d updates in Andheri went unanswered/,
  night: /119 updates were confirmed, then lost/,
  stay: /270 updates were confirmed, then lost/,
  forward: /138 reads may be old/,
};
