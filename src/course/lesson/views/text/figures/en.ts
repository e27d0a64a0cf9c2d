/** The English labels of the figures in lesson steps. */

interface Named {
  readonly name: string;
}

interface Amount {
  readonly amount: string;
}

interface Share {
  readonly count: number;
  readonly total: number;
}

export const en = {
  boxes: {
    payer: (p: Named) => `${p.name}’s phone`,
    reader: (p: Named) => `${p.name} reads`,
    replica: (p: Named) => p.name,
    read: (p: Named) => `${p.name} read`,
    wrote: (p: Named) => `${p.name} wrote`,
    sent: (p: Named) => `Sent from ${p.name}`,
    site: (p: Named) => p.name,
    all: (): string => 'Every replica',
  },
  notes: { stale: 'stale', lost: 'lost', kept: 'kept', refused: 'refused', leader: 'leader' },
  links: { cut: 'cut', out: 'sends, cannot hear', in: 'hears, cannot send' },
  same: 'the same',
  replicas: 'Replicas',
  overlap: 'Quorums overlap',
  payment: (p: Named & { amount: string; time: string }) =>
    `${p.name} pays ${p.amount} at ${p.time}`,
  reached: (p: Named & { reachableCount: number; quorumSize: number }) =>
    `${p.name} reaches ${p.reachableCount}, needs ${p.quorumSize}`,
  read: (p: Named & { value: string }) => `${p.name} reads ${p.value}`,
  wrote: (p: Named & { value: string }) => `${p.name} writes ${p.value}`,
  /** Letters between asterisks are highlighted. */
  pacelc: 'If *P*artition: *A*vailability or *C*onsistency. *E*lse: *L*atency or *C*onsistency.',
  unread: 'No violation: no read has returned the stale value.',
  tries: {
    leader: (p: Named) => `Leader ${p.name}`,
    tap: (p: { number: number }) => `Tap ${p.number}`,
    attempt: (p: { number: number }) => `Try ${p.number}`,
    pay: (p: Amount) => `pay ${p.amount}`,
    id: (p: { id: string }) => `id ${p.id}`,
    idsSeen: 'Ids seen:',
    noIds: 'none',
    newId: 'New id',
    knownId: 'Seen before',
    takes: (p: Amount) => `Takes ${p.amount}`,
    takesNothing: 'Takes nothing',
    left: (p: Amount) => `${p.amount} left`,
    neverArrives: 'Never gets it',
    answer: 'answer',
    sameAnswer: 'saved answer',
    answerLost: 'answer lost',
    taken: (p: Amount) => `${p.amount} taken`,
    times: (p: { count: number }): string =>
      ['Nothing taken', 'charged once', 'charged twice'][p.count] ?? `charged ${p.count} times`,
  },
  silence: {
    worlds: { crash: 'World 1: a crash', cut: 'World 2: a partition' },
    roles: { leader: 'leader', follower: (p: { count: number }) => `1 of ${p.count} followers` },
    heartbeats: 'heartbeats',
    fates: { crash: 'crashed', cut: 'still running' },
    silence: 'silence',
    timeout: 'timeout',
    alike: (p: Named) =>
      `${p.name} hears the same in both worlds: it cannot tell a crash from a partition.`,
    reaches: (p: Share) => `${p.count} of the ${p.total} replicas are left:`,
    elected: (p: Named) => `a majority, which elects ${p.name}.`,
    nobodyElected: 'no majority, so no new leader.',
  },
  levels: { nobody: 'nobody', both: 'both', violation: 'not linearizable' },
};

export type FigureMessages = typeof en;
