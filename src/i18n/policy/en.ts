export const en = {
  recent: ({ windowLength }: { windowLength: string }) => `Last ${windowLength}`,
  unanswered: 'unanswered',
  noAction: 'no action',
  row: (p: { place: string; policyChangeCount: number; unanswered: number }) =>
    `${p.place}. Changes by the policy: ${p.policyChangeCount}. Requests unanswered: ${p.unanswered}.`,
  latest: 'The policy’s latest changes',
  none: 'The policy has changed nothing so far.',
};

export type PolicyMessages = typeof en;
