export const endings = {
  quorum: /takes 3\d\d\sms there, [78]\d\sms in the metro\.$/,
  one: /^The cost: 1\d stale reads/,
  'by-tier': /has [1-5] of the 1\d stale reads\.$/,
  'monsoon-quorum': /^Even the metro left 5\d requests/,
  'monsoon-by-tier': /^The cost: [78]\d stale reads, 1\d of them in the metro\.$/,
  'monsoon-five': /^Town and village left 1[67]\d requests/,
};
