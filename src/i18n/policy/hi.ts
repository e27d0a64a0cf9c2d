import type { PolicyMessages } from './en.ts';

export const hi: PolicyMessages = {
  recent: ({ time }) => `पिछले ${time}`,
  unanswered: 'जवाब नहीं मिला',
  noAction: 'कोई कार्रवाई नहीं',
  row: (p) => `${p.place}। Policy के बदलाव: ${p.changes}। बिना जवाब की रिक्वेस्ट: ${p.unanswered}।`,
  latest: 'Policy के हाल के बदलाव',
  none: 'Policy ने अब तक कुछ नहीं बदला है।',
};
