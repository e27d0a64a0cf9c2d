/** English: the card, the interview corner, the teacher's sheet and the handout. The type of the others. */
export const en = {
  card: {
    title: 'C, A, P on one card',
    means: 'The three words, and who chose what',
    letters: {
      C: ['Consistency: one story', 'Once anybody has been told, nobody is told something older.'],
      A: ['Availability: answered', 'Every copy that works answers whoever asks it.'],
      P: [
        'Partition: a cut',
        'Messages between copies get lost. It happens to you; you do not choose it.',
      ],
    },
    choice: 'While it happens: C or A. Otherwise: fast or C.',
    not: 'It is not “pick two of three”, and C is not the C of ACID.',
    who: 'Who chose what',
    whoMeans:
      'No company chooses once: each kind of data does. As commonly told, simplified, and not affiliated with any of them.',
    chose: {
      upi: ['UPI', 'Right or nothing, and Pending when nobody knows.'],
      paytm: ['Paytm’s wallet, in its time', 'Always an answer, up to a limit.'],
      irctc: ['A train seat', 'Right or nothing. Its timetable: always an answer.'],
      whatsapp: ['WhatsApp', 'Always an answer, delivered later if need be.'],
      delivery: ['A rider on the map', 'Always an answer; the newest place wins.'],
      flipkart: ['A shop', 'The cart: always. The last piece and the payment: right or nothing.'],
    },
    mine: 'Which for my data?',
    ask: [
      'What does a wrong answer cost?',
      'What does no answer cost?',
      'Can two truths be joined later?',
    ],
  },
  interview: {
    title: 'For an interview',
    means: 'Twelve questions, 30 seconds an answer',
    yourself: 'Say it yourself',
    left: (p: { seconds: number }) => `Speak now. Seconds left: ${p.seconds}`,
    ours: 'Our answer',
    show: 'Show it',
    questions: {
      example: [
        'Explain CAP with an example.',
        'Five station boards, one broken cable: a partition, P. The board that is cut off can say “please wait”: never wrong, but silent. That is consistency, C. Or it shows the last it heard: always an answer, but perhaps old. That is availability, A. While the cable is broken, no board has both.',
      ],
      shop: [
        'CP or AP for a shop?',
        'Neither for the whole shop; I choose for each kind of data. Payment and the last piece in stock: right or nothing, because a wrong yes must be undone. Cart, search, reviews: always an answer, because versions can be joined or hardly matter. Then I measure what a refusal and a wrong yes cost.',
      ],
      eventual: [
        'What is hard about eventual consistency?',
        'Nothing says when, or who wins. You may not see your own change, and the newest clock may throw a confirmed one away. So I keep a user on one copy, use kinds of data that can be joined, and list what was lost. Time stamps cannot tell a conflict from a newer value; vector clocks can.',
      ],
      both: [
        'Can I have C and A?',
        'Yes, whenever nothing is cut. P is no feature to leave out: cables break. One machine alone has nobody to disagree with, but whoever cannot reach it is not answered.',
      ],
      acid: [
        'Is it the C of ACID?',
        'No. In CAP, all operations fit one order that respects real time. In ACID, a transaction leaves the data’s rules unbroken. Two payments from one balance can leave it above zero and still fit no order.',
      ],
      cassandra: [
        'Is Cassandra AP?',
        'It depends on the level of each request. At ONE both sides of a cut answer; at QUORUM the small side gets errors. Even then read-then-write is no safe payment; that takes a conditional write.',
      ],
      overlap: [
        'Does R + W > N make it strongly consistent?',
        'No. With strict quorums and good clocks a read meets the newest finished write. But during an unfinished write, one reader can see the new value and a later one the old. And a quorum is not a lock: two who read before either wrote both succeed.',
      ],
      pacelc: [
        'What does PACELC add?',
        'The ordinary day. In a partition: availability or consistency. Else: latency or consistency. A right payment waits for journeys to other copies; a quick one only for the nearest. That bill comes with every request.',
      ],
      timeout: [
        'A payment timed out. What now?',
        'It is unknown, not failed. I ask for its state, or send it again under the same id, with growing pauses, so that it is done once. Never a new payment. Until then the customer sees Pending.',
      ],
      failures: [
        'How many failures do five copies survive?',
        'Two. Three of all five must agree, not most of those in reach, or both sides of a cut could have a majority. Four copies survive only one.',
      ],
      spanner: [
        'Does Spanner, or a perfect network, beat CAP?',
        'No. Good cables make cuts rare, not impossible, and in one the small side is refused. Money buys fewer cuts and shorter ways. TrueTime orders transactions; it gets no message across a cut.',
      ],
      proof: [
        'Prove it at the whiteboard.',
        'Two machines, nothing passes. Somebody pays at the first, then somebody asks the second. It has heard what it would have heard had nobody paid, so it says the same. That is wrong in one case, or it says nothing.',
      ],
    },
  },
  hall: {
    title: 'For my class',
    means: 'A talk of 10, 20 or 45 minutes, with a handout',
    length: 'How long?',
    minutes: (p: { n: number }) => `${p.n} min`,
    how: 'Each bet stands on the wall with numbered options. Let hands go up, and press the number of the fullest. The clicker shows the result and leads on.',
    before:
      'Open the page once before class: it then works without a network. Print your notes; they never appear on the wall.',
    start: 'Start on the projector',
    print: 'Print the handout',
    printOwn: 'Print the teacher’s copy',
    columns: {
      minutes: 'Minutes',
      wall: 'On the wall',
      ask: 'Ask before you press',
      expect: 'The class will guess',
      after: 'Then',
    },
    /** On the wall, what to ask, what a hall will say, what to say then. */
    rows: {
      cut: ['The cut', 'I cut the south off. Who can still pay?', 'Nobody', 'Three of five go on.'],
      pay: ['Asha pays', 'She has the money. Paid?', 'Yes', 'Refused rather than guessed.'],
      repair: [
        'The other rule, the repair',
        '₹700 from ₹500. What is left?',
        'Minus ₹200',
        'Her ₹400 is gone, and she has a receipt.',
      ],
      likes: ['Likes', 'How many likes are lost?', 'Those of two cities', 'Not all data is money.'],
      pending: [
        'Pending',
        'Same word on her phone. What will Ravi see?',
        '₹600, as before',
        'Nobody near her can know.',
      ],
      sunny: [
        'No cut today',
        'Nothing is cut. How long will a right payment take?',
        'As before',
        'Read the number aloud, and wait.',
      ],
      lose: ['First task, in pairs', 'Make it lose a payment.', '', 'A pair shows its link.'],
      levels: [
        'Second task, in pairs',
        'Which W and R serve the south?',
        '',
        'Another pair shows its link.',
      ],
      beat: [
        'Two volunteers, back to back',
        'Delhi, what do you say?',
        '₹500',
        'And if she had paid?',
      ],
      card: [
        'The card',
        'Your app: which data may be wrong, which may be silent?',
        '',
        'Leave it standing.',
      ],
    },
  },
  handout: {
    title: 'CAP: bet, then see',
    print: 'Print a handout',
    map: 'The copies and their cables; cut ones are dashed.',
    question: 'Question',
    guess: 'My guess',
    run: 'The run',
    why: 'Why',
    tasks: 'Try it yourself',
    notes: 'Teacher’s notes',
    working: 'Working out the answers …',
    answers: 'Answers, as the runs gave them',
    proof: (p: { seed: number; hash: string }) => `seed ${p.seed} · hash ${p.hash}`,
    failed: 'The answers could not be worked out on this device.',
  },
};

/** What every language must provide: a missing key or parameter does not compile. */
export type CardMessages = typeof en;
