export const endings = {
  wait: /^The minority side was unavailable: [1-9]\d* reads refused/,
  guess: /^The minority side stayed available: .* [1-9]\d* of them stale\.$/,
  'say-how-old': /^Of \d+ reads .* [1-9]\d* were answered .* [1-9]\d* were refused/,
  control: /^The control room tried [1-9]\d* writes?; none got through\./,
};
