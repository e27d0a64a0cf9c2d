type Value = { value: string };
type Amount = { amount: string };
type Time = { time: string };
type Reads = Value & { first: string };
type Spent = Value & Amount & { paid: string };
type Quorums = { write: number; read: number };

export const en = {
  gettingReady: 'Getting ready…',
  measuring: 'Running every value…',
  mode: 'Mode',
  protocols: { ap: 'Confirm at once', cp: 'Ask a majority first' },
  reads: 'reads',
  confirmed: 'confirmed',
  partition: 'partition',
  repaired: 'repaired',
  time: 'time',
  replicas: (p: { count: number }) => `${p.count} replicas`,
  followers: (p: { count: number }) => `${p.count} followers`,
  loses: (p: { letters: string }) => `loses ${p.letters}`,
  shouldBe: (p: Amount) => `Should be ${p.amount}`,
  overspent: (p: Amount) => `Overspent by ${p.amount}`,
  confirmedOf: (p: Amount) => `Confirmed payments, out of ${p.amount}`,
  ifAsked: 'If she asks here',
  whenReads: (p: { reader: string }) => `When ${p.reader} reads`,
  tooOld: (p: Value) => `new reads must not say ${p.value}`,
  oneCopy: {
    machine: 'Machine',
    readFirst: (p: Value) =>
      `Asha’s read reaches the machine before the payment, so she is told ${p.value}.`,
    paidFirst: (p: Value) =>
      `The payment reaches the machine before Asha’s read, so she is told ${p.value}.`,
  },
  staleRead: {
    before: (p: Value) => `Asha’s read is over before Ravi pays, so ${p.value} is right.`,
    during: (p: Value) =>
      `Her read overlaps his payment, so either balance would be right. She is told ${p.value}.`,
    stale: (p: Value) =>
      `Ravi’s payment was confirmed, and Asha is still told ${p.value}: a stale read.`,
    after: (p: Value) =>
      `Asha asks after the confirmation, so only ${p.value} is right, and she gets it.`,
  },
  payments: {
    modes: { ap: 'Answer (AP)', cp: 'Refuse (CP)' },
    repair: 'Repair',
    undo: 'Undo repair',
    amount: (p: { payer: string }) => `What ${p.payer} pays`,
    stale: (p: Value) =>
      `Asha was told ${p.value} after Ravi had paid. Drag her slider to let her pay too.`,
    diverged: (p: Value) =>
      `Both paid from the same ${p.value}, and each side knows only its own payment. Now repair.`,
    lost: (p: Value & Amount & { payer: string }) =>
      `The newer balance, ${p.value}, wins. ${p.payer}’s confirmed payment of ${p.amount} has vanished.`,
    lucky: 'Ravi only reads, and does so first, so this time no answer is wrong.',
    refused: 'The south has no majority, so it refuses Asha. Nobody is told anything false.',
    caughtUp:
      'Asha was refused during the partition. Now both sides agree, and no money is missing.',
  },
  proof: {
    you: 'You',
    runs: ['Nobody pays', 'Ravi pays'],
    label: 'Your reply',
    refuse: 'Refuse',
    ask: 'You are the cut-off replica, and hear the same in both runs. What do you tell Asha?',
    stale: (p: Value) => `If Ravi has paid, ${p.value} is stale.`,
    invented: (p: Value) => `If nobody paid, the wallet never held ${p.value}.`,
    refused: () => 'Nothing false, but no answer either.',
    tryAnother: 'Try another reply.',
    noneLeft: 'No reply keeps both C and A in both runs.',
  },
  singleLeader: {
    label: 'The way out',
    names: {
      leader: 'Ask the leader',
      follower: 'Read the follower',
      promote: 'Promote the follower',
    },
    leader: () =>
      'Everything goes through the leader, which Asha cannot reach. She can neither read nor pay.',
    follower: (p: Spent) =>
      `Her follower answers with a stale ${p.value}, and she still cannot pay.`,
    promote: (p: Spent) =>
      `Two leaders spend the same money: ${p.paid} out of ${p.amount}. This is split brain.`,
  },
  overlap: {
    write: (p: Quorums) => `Ravi’s write waits for W = ${p.write}`,
    read: (p: Quorums) => `Asha’s read asks R = ${p.read}`,
    both: 'overlap',
    unluckiest:
      'The unluckiest read: just after the confirmation, it asks the replicas that hear last.',
    told: (p: Value) => `Asha is told ${p.value}`,
    toldStale: (p: Value) => `Asha is told ${p.value}: stale`,
    misses: (p: Quorums & { count: number }) =>
      `${p.write} + ${p.read} is not more than the ${p.count} replicas, so Asha can miss the payment.`,
    meets: (p: Quorums & { count: number }) =>
      `${p.write} + ${p.read} is more than the ${p.count} replicas, so Asha must ask one that has the payment.`,
  },
  secondRead: {
    label: 'Kind of read',
    names: { off: 'Quorum read', blocking: 'With write-back' },
    during: (p: Reads) =>
      `Nobody has been told yet when Meera asks, so either balance is right. She is told ${p.value}.`,
    older: (p: Reads) =>
      `Each asks two of three replicas. Asha is told ${p.first}, and Meera, later, the older ${p.value}.`,
    after: (p: Reads) =>
      `The slow write has reached Meera’s quorum, so she is told ${p.value} too.`,
    writtenBack: (p: Reads) =>
      `Asha’s read first copied ${p.first} to a majority, so Meera cannot miss it.`,
  },
  distance: {
    label: 'Delay of each cable',
    cable: (p: Time) => `Each cable: ${p.time}`,
    shortest: 'one building',
    longest: 'continents',
    axis: 'longer cables',
    waits: (p: Time) => `Ravi waits ${p.time}`,
    staleFor: (p: Time) => `Reads stale for ${p.time}`,
    neverStale: 'No stale read',
    line: (p: { window: string; wait: string }) =>
      `Nothing is cut. This distance costs ${p.window} of stale reads, or ${p.wait} more waiting.`,
    near: 'This close, the news outruns the phones, and asking a majority costs almost nothing.',
  },
};

export type DialMessages = typeof en;
