export const endings = {
  peak: /^Mumbai alone, at the peak: 100\s% answered with the policy, [3-7]\d\s% without\. Needless changes, while QUORUM coped: [1-9]\.$/,
  needless:
    /^8 changes were needless: (\d+)\s% answered with the policy, \1\s% without\. Stale reads: [1-9]\d* against 0/,
  blind: /^3 replicas were blind: Delhi answered 0\s% with the policy, 0\s% without/,
  late: /^3 changes came late, after \d+ requests had failed in Delhi\. It answered [1-9]\d\s% with the policy, 0\s% without/,
  oscillating: /^[1-9]\d* of \d+ changes were oscillations/,
};
