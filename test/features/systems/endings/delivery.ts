export const endings = {
  stale: /^Asha was always answered, with a position up to 2\d\d\sm behind Imran\.$/,
  refuse: /^Asha was refused 1[01] times/,
  clock: /^The dot jumped 1(04|39)\sm back: /,
  sequence: /^The dot never went back\./,
  rain: /^Asha was always answered, with a position up to 1[2-6]\d\sm behind Imran\.$/,
};
