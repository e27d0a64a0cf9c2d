import type { PolicyMessages } from './en.ts';

export const hi: PolicyMessages = {
  recent: ({ windowLength }) => `पिछले ${windowLength}`,
  unanswered: 'जवाब नहीं मिला',
  noAction: 'कोई कार्रवाई नहीं',
  row: (p) =>
    `${p.place}। Policy के बदलाव: ${p.policyChangeCount}। बिना जवाब की रिक्वेस्ट: ${p.unanswered}।`,
  latest: 'Policy के हाल के बदलाव',
  none: 'Policy ने अब तक कुछ नहीं बदला है।',
};
