export const endings = {
  'hands-off': /refused 303 times/,
  night: /119 updates were confirmed, then lost/,
  stay: /268 updates were confirmed, then lost/,
  forward: /138 reads may be old/,
};
