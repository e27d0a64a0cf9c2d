import type { PolicyMessages } from './en.ts';

export const hiLatn: PolicyMessages = {
  recent: ({ windowLength }) => windowLength,
  unanswered: 'jawab nahi mila',
  noAction: 'koi action nahi',
  row: (p) =>
    `${p.place}. Policy ke badlaav: ${p.policyChangeCount}. Bina jawab ki requests: ${p.unanswered}.`,
  latest: 'Policy ke haal ke badlaav',
  none: 'Policy ne ab tak kuch nahi badla hai.',
};
