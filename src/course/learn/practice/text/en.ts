import { list, plural, rupees } from '../../../../ui/text/format.ts';

type Text<Names extends string> = Readonly<Record<Names, string>>;
type Numbers<Names extends string> = Readonly<Record<Names, number>>;
type Pair = Text<'first' | 'second'>;
type Roles = Text<'payer' | 'reader'>;
type Payments = Pair & Numbers<'firstAmount' | 'secondAmount'>;
type Likes = Pair & Numbers<'initial' | 'firstLikes' | 'secondLikes'>;
type Quorums = Roles & Numbers<'need' | 'read' | 'write' | 'size' | 'rest'>;
type Spending = Numbers<'initial' | 'spent' | 'left'>;

export const en = {
  page: {
    title: 'Practice',
    lead: 'Say what will happen, then watch it happen.',
    start: 'Start ten questions',
    reached: 'The questions are on the lessons that you have reached.',
    wholeCourse: 'Ten from the whole course',
    resume: 'Continue your set',
    due: (p: Numbers<'count'>) => `You missed ${plural(p.count, 'topic')}, which will come first.`,
    linked: (p: Numbers<'number'>) =>
      `This is set ${p.number}. Everybody who opens it gets these ten questions.`,
    damaged: 'This link names no set, so the questions are drawn afresh.',
    failed: 'This question could not be simulated. Reload the page to try again.',
    forClass: 'For a class',
    forClassMeans: 'A set has the same questions for the whole class.',
    send: 'Send a set of ten',
    tryIt: 'Try this set',
    interview: 'For an interview',
    interviewMeans: 'Now say it in your own words.',
    toInterview: 'Interview questions',
  },
  sitting: {
    position: (p: Numbers<'number' | 'total'>) => `Question ${p.number} of ${p.total}`,
    again: (p: Numbers<'number' | 'total'>) => `Second try: ${p.number} of ${p.total}`,
    leave: 'Leave the questions',
    skip: 'Show the result',
    replay: 'Play again',
    next: 'Next',
    right: (p: Text<'answer'>) => `Right: ${p.answer}`,
    youSaid: (p: Text<'answer'>) => `You said: ${p.answer}`,
    answer: (p: Text<'answer'>) => `The answer: ${p.answer}`,
    see: (p: Text<'setting'>) => `See ${p.setting}`,
    lesson: (p: Numbers<'number'> & Text<'title'>) => `Chapter ${p.number} · ${p.title}`,
    yourRun: (p: Text<'answer'>) => `You chose ${p.answer}. The map shows the result.`,
    otherRun: (p: Text<'answer'>) => `The map now shows ${p.answer}.`,
    further: (p: Numbers<'number'>) =>
      `You have yet to finish chapter ${p.number}’s lesson on this. Have a guess.`,
  },
  end: {
    score: (p: Numbers<'right' | 'total'>) => `You got ${p.right} of ${p.total} right.`,
    set: (p: Numbers<'number'>) => `Set ${p.number}`,
    retries: (p: Numbers<'right' | 'total'>) =>
      p.total === 1
        ? `You got that question ${p.right === 1 ? 'right at the second try' : 'wrong the second time too'}.`
        : `At the second try you got ${p.right} of ${p.total}.`,
    perfect: 'Every set has new situations.',
    comesBack: (p: Numbers<'count'>) =>
      `Your next set starts with what you missed. Read ${p.count === 1 ? 'this lesson' : 'these lessons'} first:`,
    more: 'Ten more questions',
    marks: { right: 'right', wrong: 'wrong' },
    threeMore: 'Three more',
    revisit: 'Worth another look before you go on:',
  },
  modes: {
    cp: 'never wrong',
    ap: 'always answer',
    letters: 'A read needs R replicas. A payment reads R, then writes W.',
    tunable: (p: Numbers<'read' | 'write'>) => `Tunable: N = 5, R = ${p.read}, W = ${p.write}`,
    mode: 'You choose the mode',
    quorums: 'Tunable: you choose R and W',
  },
  tags: {
    crashed: 'down',
    stale: (p: Numbers<'amount'>) => `sees the old ${rupees(p.amount)}`,
    paidLost: (p: Numbers<'amount'>) => `${rupees(p.amount)} payment lost`,
    likesLost: (p: Numbers<'amount'>) => `${p.amount} likes lost`,
    refused: 'refused',
    declined: 'too little left',
    paid: (p: Numbers<'amount'>) => `paid ${rupees(p.amount)}`,
    sees: (p: Numbers<'amount'>) => `sees ${rupees(p.amount)}`,
    likes: (p: Numbers<'amount'>) => `+${plural(p.amount, 'like')}`,
    seats: 'got the seat',
    passes: 'messages pass by',
    reach: (p: Numbers<'size'>) => `reaches ${plural(p.size, 'replica')}`,
    before: (p: Text<'value'>) => `${p.value} here before the repair`,
    overspent: (p: Numbers<'initial' | 'spent'>) =>
      `${rupees(p.spent)} spent out of ${rupees(p.initial)}`,
    soldTwice: 'one seat, sold twice',
    // Ravi's initial is "Ra", because a lone R could be mistaken for the read quorum.
    initials: { asha: 'A', ravi: 'Ra' },
    pending: 'Pending',
  },
  options: {
    only: (p: Text<'who'>) => `Only ${p.who}’s`,
    both: 'Both',
    neither: 'Neither',
  },
  // The same options as above, for questions about requests. They are separate because Hindi
  // inflects them differently for “request” and “payment”.
  requestOptions: {
    only: (p: Text<'who'>) => `Only ${p.who}’s`,
    both: 'Both',
    neither: 'Neither',
  },
  sides: {
    apart: (p: Pair & Numbers<'firstSize' | 'secondSize'>) =>
      `${p.first}’s side has ${p.firstSize}, and ${p.second}’s has ${p.secondSize}.`,
    together: (p: Pair & Numbers<'firstSize'>) =>
      `${p.first} and ${p.second} are on the same side, which has ${p.firstSize}.`,
  },
  majority: {
    story: 'The network is cut. Asha and Ravi each pay from their shared wallet.',
    prompt: 'Whose payment goes through?',
    why: 'Under CP a payment needs a majority: 3 of the 5 replicas.',
  },
  quorum: {
    story: (p: Roles) =>
      `The network is cut. ${p.reader} asks for the balance, and ${p.payer} makes a payment.`,
    prompt: 'Whose request succeeds?',
    read: (p: Text<'reader'> & Numbers<'read' | 'size'>) =>
      `A read needs ${plural(p.read, 'replica')} (R); ${p.reader}’s side has ${p.size}.`,
    pay: (p: Text<'payer'> & Numbers<'need' | 'size'>) =>
      `A payment must meet both R and W, so it needs ${p.need}; ${p.payer}’s side has ${p.size}.`,
  },
  crash: {
    story: (p: Readonly<Record<'down' | 'cutOff', readonly string[]>>) =>
      `${list(p.down, 'and')} ${p.down.length === 1 ? 'is' : 'are'} down${p.cutOff[0] ? `, and ${p.cutOff[0]} is cut off` : ''}.`,
    prompt: (p: Text<'payer'>) => `Does ${p.payer}’s payment go through?`,
    yes: 'Yes, it does',
    no: 'No, it fails',
    why: (p: Text<'payer'> & Numbers<'running' | 'crashed'>) =>
      `CP needs a majority, 3 of the 5. With ${plural(p.crashed, 'replica')} down it still needs 3. ${p.payer} can reach ${p.running} that are running.`,
  },
  timeout: {
    pays: (p: Text<'payer'> & Numbers<'amount'>) => `${p.payer} pays ${rupees(p.amount)}.`,
    prompt: 'What happens to the money?',
    debits: ['Not debited', 'Debited once', 'Debited twice'],
    unknown: 'The phone cannot tell: a timeout means unknown.',
    early: {
      story: 'The phone is cut off before the leader gets the payment, and shows Pending.',
      why: 'The payment never reached the leader.',
    },
    late: {
      story:
        'The leader gets it, and keeps its majority. But the phone is cut off, and shows Pending.',
      why: 'A majority stored the payment. Only the answer was lost.',
    },
    same: {
      story: 'It is debited, but a cut loses the answer. The phone then retries with the same id.',
      why: 'The leader knew the id, and only repeated its answer. That is idempotency.',
    },
    new: {
      story: 'It is debited, but a cut loses the answer. The phone then retries with a new id.',
      why: 'To the leader, a new id is a new payment. Only a retry with the same id is safe.',
    },
  },
  latency: {
    story: 'Nothing is cut. Asha and Ravi each make a payment.',
    prompt: 'Who waits less for the confirmation?',
    sooner: (p: Text<'who'>) => p.who,
    same: 'About the same',
    cp: (p: Text<'who'>) =>
      `Under CP every write goes through the leader, and ${p.who} is already there.`,
    ap: 'Under AP the nearest replica confirms at once, and tells the others later.',
    waits: (p: Pair & Numbers<'firstMs' | 'secondMs'>) =>
      `${p.first} waited ${p.firstMs}\u00a0ms, and ${p.second} ${p.secondMs}\u00a0ms, with cables slowed 25 times.`,
    within: (p: Numbers<'waitMs'>) => `Both had their answer within ${p.waitMs}\u00a0ms.`,
  },
  read: {
    story: (p: Roles & Numbers<'amount'>) =>
      `The network is cut. ${p.payer} tries to pay ${rupees(p.amount)}, and then ${p.reader} asks for the balance.`,
    prompt: (p: Text<'reader'>) => `What does ${p.reader} see?`,
    error: 'A refusal',
    stale: (p: Roles & Numbers<'initial'>) =>
      `${p.payer}’s payment cannot cross the cut. Under AP, ${p.reader}’s replica answers anyway, with the old ${rupees(p.initial)}: a stale read.`,
    fresh: (p: Roles) =>
      `Both are on the same side, so ${p.payer}’s confirmed payment had reached ${p.reader}’s replica.`,
    unpaid: (p: Roles & Numbers<'initial'>) =>
      `${p.payer}’s side has no majority, so CP refused the payment. ${rupees(p.initial)} is still the right balance.`,
    refused: (p: Roles) =>
      `${p.reader}’s side has no majority, so it cannot know the latest balance. CP refuses rather than guess.`,
    hasMajority: (p: Text<'reader'>) => `${p.reader}’s side has a majority, so nothing is refused.`,
    neverRefuses: 'Under AP a cut causes no refusal.',
  },
  overlap: {
    story: (p: Roles) =>
      `Any cables may be cut. ${p.payer}’s payment is confirmed, and then ${p.reader} asks for the balance.`,
    prompt: (p: Text<'reader'>) => `Can ${p.reader} see the old balance?`,
    can: 'Yes, it can happen',
    cannot: 'No, never',
    apart: (p: Text<'reader'> & Numbers<'sum' | 'read' | 'write'>) =>
      `The payment reached ${plural(p.write, 'replica')}. ${p.reader} read from ${p.read} of the rest. R + W = ${p.sum} is not more than N = 5, so a read can miss the payment.`,
    shared: (p: Text<'reader'> & Numbers<'sum'>) =>
      `R + W = ${p.sum} is more than N = 5, so any R replicas include one that has the payment. With this cut ${p.reader} could not reach R, and was refused.`,
  },
  race: {
    atOnce: (p: Numbers<'initial' | 'amount'>) =>
      `The wallet holds ${rupees(p.initial)}. Asha and Ravi each pay ${rupees(p.amount)}, at the same instant.`,
    inTurn: (p: Numbers<'initial' | 'amount'>) =>
      `The wallet holds ${rupees(p.initial)}. Asha and Ravi each pay ${rupees(p.amount)}, one after the other.`,
    prompt: 'How many payments are confirmed?',
    one: 'Only one',
    both: 'Both',
    noLock: (p: Numbers<'initial' | 'left'>) =>
      `Both saw a balance of ${rupees(p.initial)}, so both wrote ${rupees(p.left)}. R + W > N does not prevent that: a quorum is not a lock.`,
    ordered: (p: Numbers<'left'>) =>
      `Under CP the leader puts the payments in one order. The second found only ${rupees(p.left)}, and was declined.`,
    overlap: (p: Numbers<'left'>) =>
      `R + W > N, so the second payment’s read saw the first. It found only ${rupees(p.left)}, and was declined.`,
  },
  repair: {
    story: (p: Payments) =>
      `${p.first} tries to pay ${rupees(p.firstAmount)}, then ${p.second} ${rupees(p.secondAmount)}. After that the cables are repaired.`,
    prompt: 'Whose payment is confirmed, yet lost?',
    promptAfterRepair: 'After the repair, whose payment is lost?',
    of: (p: Text<'who'>) => `${p.who}’s`,
    overwritten: (p: Pair & Numbers<'left'>) =>
      `The cut had separated them. Last write wins: ${p.second} paid later, so the repair kept ${p.second}’s ${rupees(p.left)}, without ${p.first}’s payment.`,
    builtOn: (p: Payments & Numbers<'initial' | 'left'>) =>
      `The cut had not separated them, so ${p.second} saw the ${rupees(p.initial - p.firstAmount)} that ${p.first} had left, and paid from that: ${p.initial - p.firstAmount} − ${p.secondAmount} = ${p.left}.`,
    refused: (p: Text<'payer'>) =>
      `${p.payer}’s side had no majority, so CP refused that payment. It was never confirmed, so nothing was lost.`,
    noSum: 'The repair did not add up the two sides’ changes.',
  },
  clock: {
    story: (p: Payments & Text<'who'> & Numbers<'minutes'>) =>
      `The clock of ${p.who}’s replica is ${p.minutes} minutes fast. ${p.first} pays ${rupees(p.firstAmount)}, and a moment later ${p.second} pays ${rupees(p.secondAmount)}.`,
    prompt: 'Last write wins. What is the balance after the repair?',
    earlierWins: (p: Pair) =>
      `Last write wins goes by timestamps. ${p.first} paid first, but the fast clock made that write look newer. ${p.second}’s payment was lost.`,
    laterWins: (p: Pair) =>
      `Last write wins goes by timestamps. ${p.second} paid later and had the fast clock too, so that write stayed. ${p.first}’s payment was lost.`,
  },
  merge: {
    stored: {
      merge: 'A post’s likes are a CRDT counter.',
      'last-writer': 'A post’s likes are one number, not a CRDT: last write wins.',
    },
    story: (p: Likes) =>
      `${p.first}’s side adds ${p.firstLikes} likes, then ${p.second}’s adds ${p.secondLikes}.`,
    prompt: 'What is the count after the repair?',
    likes: (p: Numbers<'count'>) => `${p.count} likes`,
    added: (p: Likes & Numbers<'count'>) =>
      `A CRDT counter keeps each replica’s likes apart, and adds them up: ${p.initial} + ${p.firstLikes} + ${p.secondLikes} = ${p.count}. None is lost.`,
    overwritten: (p: Likes & Numbers<'count'>) =>
      `With no CRDT, last write wins kept only the newer number: ${p.initial} + ${p.secondLikes} = ${p.count}. The ${p.firstLikes} likes that ${p.first}’s side took during the cut were lost.`,
  },
  survive: {
    story: (p: Roles) =>
      `${p.payer}’s payment must go through. After it, ${p.reader} may be refused, but not the old balance.`,
    prompt: 'Which R and W do that with this cut?',
    option: (p: Numbers<'read' | 'write'>) => `R\u00a0=\u00a0${p.read}, W\u00a0=\u00a0${p.write}`,
    refused: (p: Quorums) =>
      `A payment must meet both R and W, so it needs ${p.need} replicas. ${p.payer}’s side has ${p.size}, so it failed.`,
    stale: (p: Quorums) =>
      `With R = ${p.read}, ${p.reader}’s side answered alone, with the old balance: the payment never got there.`,
    safe: (p: Quorums) =>
      `${p.payer}’s side has ${p.size} replicas, enough for both R and W. ${p.reader}’s has ${p.rest}, fewer than R, so it refused instead of giving the old balance.`,
    whyRight: (p: Roles) =>
      `${p.payer}’s side then meets R and W. ${p.reader}’s has fewer than R, so it cannot give the old balance.`,
  },
  product: {
    prompt: 'Which mode suits it?',
    wallet: {
      story:
        'You are building a wallet. Even when the network is cut, it must never pay out more than it holds.',
      cp: (p: Text<'who'>) =>
        `CP paid out no more than the balance. The cost: ${p.who}’s side has no majority, so that payment was refused.`,
      ap: (p: Spending) =>
        `AP confirmed both payments. The cost: ${rupees(p.spent)} was spent from a wallet of ${rupees(p.initial)}.`,
      whyRight: 'Under CP only a majority pays, so no money is spent twice.',
    },
    seats: {
      story:
        'You sell train tickets, and one seat is left. Even when the network is cut, it must not be sold twice.',
      cp: (p: Text<'who'>) =>
        `CP sold the seat once. The cost: ${p.who}’s side has no majority, and can sell nothing until the repair.`,
      ap: () =>
        'AP answered both buyers. The cost: each side saw one free seat, and the same seat was sold twice.',
      whyRight: 'Under CP only a majority sells, so the seat is sold once.',
    },
    feed: {
      story:
        'Your feed keeps its likes in a CRDT counter. Every like must be accepted, even if the count is behind for a while.',
      cp: (p: Text<'who'>) =>
        `Under CP even a like needs a majority. ${p.who}’s side has none, so that like was refused.`,
      ap: () =>
        'AP accepted both likes. These likes are a CRDT counter, so they merge at the repair. The cost: until then, each side’s count is behind.',
      whyRight: 'AP accepts likes on both sides, and the CRDT counter adds them up at the repair.',
    },
    metro: {
      story:
        'Asha and Ravi pay metro fares from one wallet. The gate must always open, even if a fare is lost.',
      cp: (p: Text<'who'>) =>
        `CP lost no fare. The cost: ${p.who}’s side has no majority, so that gate stayed shut.`,
      ap: (p: Spending) =>
        `AP opened both gates. The cost: the fares were ${rupees(p.spent)}, but after the repair only ${rupees(p.initial - p.left)} had left the wallet.`,
      whyRight: 'AP answers without a majority, so both gates open.',
    },
  },
};

export type PracticeMessages = typeof en;
