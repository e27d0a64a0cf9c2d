export const en = {
  recent: ({ time }: { time: string }) => `Last ${time}`,
  unanswered: 'unanswered',
  noAction: 'no action',
  row: (p: { place: string; changes: number; unanswered: number }) =>
    `${p.place}. Changes by the policy: ${p.changes}. Requests unanswered: ${p.unanswered}.`,
  latest: 'The policy’s latest changes',
  none: 'The policy has changed nothing so far.',
};

export type PolicyMessages = typeof en;
