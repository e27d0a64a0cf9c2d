/** Words of the figures that a lesson's steps draw. */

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

/** The replicas that something happens to, and how many they are. */
interface Hit extends Named {
  readonly count: number;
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
  leaders: {
    titles: { only: 'Leader', old: 'Old leader', new: 'New leader', former: 'Stepped down' },
    none: 'No leader yet',
    term: (p: { term: number }) => `term ${p.term}`,
    partition: 'partition',
    repaired: 'repaired',
    pays: (p: Named & Amount) => `${p.name} pays ${p.amount}`,
    together: (p: Share) => `${p.count} of ${p.total} replicas`,
    holders: (p: Share) => `${p.count} of ${p.total} have it`,
    holdersOnBothSides: (p: { here: number; across: number }) =>
      `${p.here} here + ${p.across} across`,
    entry: (p: Amount) => `pays ${p.amount}`,
    majority: 'a majority',
    minority: 'no majority',
    states: { held: 'Not committed', committed: 'Committed', discarded: 'Dropped' },
    waits: 'still waiting',
  },
  events: {
    start: (p: Amount) => `Balance at the start: ${p.amount}`,
    leader: (p: Named) => `Leader ${p.name}`,
    unheard: 'it hears no vote',
    pays: (p: Named & Amount) => `${p.name} pays ${p.amount}`,
    reads: (p: Named & Amount) => `${p.name} reads`,
    writes: (p: Named & Amount) => `${p.name} writes`,
    stamp: (p: { time: string }) => `timestamp ${p.time}`,
    copies: (p: Share) => `${p.count} of ${p.total} have it`,
    reaches: (p: { have: number; of: number; need: number }) =>
      `reaches ${p.have} of ${p.of}, needs ${p.need}`,
    tooOld: 'leader silent for too long',
    refused: 'Refused',
    waiting: 'Waiting',
    timedOut: 'No answer',
    unconfirmed: 'Not confirmed',
    stale: 'stale',
    lost: 'Paid, then lost',
    linearizable: 'linearizable',
    notLinearizable: 'not linearizable',
    overspent: (p: { paid: string; initial: string }) => `${p.paid} paid out of ${p.initial}`,
    stands: (p: Named & { term: number }) => `${p.name} stands in term ${p.term}`,
    asksFirst: (p: Named & { term: number }) => `${p.name} asks for pre-votes`,
    tries: (p: { count: number }) => `${p.count} attempts`,
    elected: (p: Share) => `Elected by ${p.count} of ${p.total}`,
    electedAfter: (p: { time: string }) => `Elected after ${p.time}`,
    defeated: 'Not elected',
    refusals: {
      'old-term': 'its term is old',
      'already-voted': 'already voted',
      'log-behind': 'log is behind',
      'hears-leader': 'they hear a leader',
    },
    parts: {
      copy: 'copy',
      ignores: 'ignores',
      hint: 'hint only',
      reached: 'reached',
      stands: 'stands',
      votes: '✓ vote',
      refuses: '✕ no',
      down: 'down',
    },
    noLeader: 'cannot reach the leader',
    askedBy: (p: { name: string }) => `asked by ${p.name}`,
    lastEntry: (p: { index: number }) => `entries: ${p.index}`,
    end: 'Each replica now holds',
    all: 'All replicas',
    faults: {
      cut: 'Partition',
      heal: 'Repaired',
      crash: (p: Hit) => `${p.name} ${p.count > 1 ? 'crash' : 'crashes'}`,
      restart: (p: Hit) => `${p.name} ${p.count > 1 ? 'restart' : 'restarts'}`,
      takeover: (p: Hit) => `${p.name} is promoted, without a vote`,
      transfer: (p: Hit) => `The leader hands over to ${p.name}`,
      ahead: (p: Named & { time: string }) => `${p.name}’s clock is ${p.time} ahead`,
      disk: (p: Hit & { time: string }) =>
        `${p.count > 1 ? `${p.count} slow disks` : `Slow disk at ${p.name}`}: fsync takes ${p.time}`,
      deaf: (p: Hit) => `${p.name} can send, but not receive`,
      apart: (p: Named & { others: string }) => `${p.name} cannot reach ${p.others}`,
    },
    stepsDown: {
      'higher-term': (p: Hit) => `Leader ${p.name} sees a higher term, and steps down`,
      'lost-majority': (p: Hit) => `Leader ${p.name} hears no majority, and steps down`,
    },
    hintDelivered: (p: Hit) => `The hint is delivered to ${p.name}`,
    readRepaired: (p: Hit) => `Read repair updates ${p.name}`,
    synced: (p: Hit) => `${p.name} sync their data`,
  },
  levels: { nobody: 'nobody', both: 'both', violation: 'not linearizable' },
};

export type FigureMessages = typeof en;
