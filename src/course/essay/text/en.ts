/**
 * The English text of the essay. Paragraphs may use this markup:
 * - `**bold**` and `[text](address)`, as in Markdown.
 * - `{asha|Asha}` shows the name "Asha" in the style that the person or partition side `asha` has
 *   on the map.
 * - A paragraph that starts with `C: `, `A: ` or `P: ` is the definition of that letter of CAP.
 * - A paragraph that starts with `> ` is a conclusion.
 *
 * test/course/essay/essay.test.ts checks every number in the text against the simulation of its
 * figure.
 */
export const en = {
  title: 'Refuse, or answer?',
  subtitle: 'The CAP theorem, one cut cable at a time',
  description:
    'What the CAP theorem says, why it is true, and why there is no “CA”: a short essay with live simulations whose cables you can cut.',
  preview: 'A cut cable between replicas that disagree: Worli holds ₹600, and BKC ₹500.',
  languages: 'Language',
  figure: (p: { number: number }) => `Figure ${p.number}`,
  introduction: [
    '{asha|Asha} and {ravi|Ravi} share a wallet. They are at opposite ends of Mumbai, and the database that holds their money is about to have a bad day.',
    'You may know the CAP theorem as “consistency, availability, partition tolerance: pick two”. That slogan misleads. The real statement is sharper, and its proof fits in one picture.',
    'Every figure runs a real protocol, and a checker gives its verdicts. Drag, press and cut.',
  ],
  sections: {
    'one-copy': {
      heading: 'One copy',
      before: [
        'Start with one machine. The wallet holds ₹600. {ravi|Ravi} pays ₹100, and {asha|Asha} reads the balance. Each bar is a request, from sent to answered. **Drag her read.**',
      ],
      picture: 'A timeline. Each request reaches the machine at one instant within its bar.',
      after: [
        'While the bars overlap, either can arrive first. But once anyone has been told of a change, nobody who asks later is told something older.',
        'C: **Consistency** in CAP means **linearizability**: the system behaves as if there were one copy. Each request seems to take effect at a single instant, somewhere between being sent and being answered.',
        'This is not the C of ACID, which is about rules such as “no overdraft”.',
        'But one machine is fragile. When it stops, the wallet stops with it.',
      ],
    },
    copies: {
      heading: 'Many copies',
      before: [
        'So we keep several copies, called **replicas**, and each phone talks to the nearest. The quick way to run them is to confirm a payment at once and tell the others afterwards.',
        'Our cables are slower than a real city’s. **Drag the read again.**',
      ],
      picture:
        'A timeline of the payment spreading to the replicas, with a slider for the time of Asha’s read.',
      after: [
        'In the red stretch {asha|Asha} asks after the confirmation, and is still told ₹600. That is a **stale read**, which no single copy could give.',
        'The cure is to talk before answering. In a consensus protocol such as Raft, the replicas elect a **leader**, which checks with a majority before it confirms a write or answers a read. Choose **Ask a majority first**: the red is gone, and every request takes longer.',
      ],
    },
    'the-cut': {
      heading: 'The cut',
      before: [
        'Cables get dug up. Switches fail. Somebody mistypes a firewall rule.',
        'P: A **network partition** splits the machines into groups that keep running, but cannot hear each other. **Partition tolerance** only means that a promise still holds when this happens.',
        'Here five replicas run Raft, and three cables are cut. Tap any cable to cut or mend it.',
      ],
      picture:
        'The map, cut into north and south. The north has the leader and Ravi’s payment. In the south, Asha is refused.',
      after: [
        'The three replicas in the {north|north} are a majority, so they carry on, and {ravi|Ravi}’s payment goes through.',
        'The two in the {south|south} observe only silence. The north may have crashed. It may be slow. It may be taking payments. From the south, these look exactly alike. So when {asha|Asha} asks for the balance, Raft refuses. Could anything do better?',
      ],
    },
    'refuse-or-answer': {
      heading: 'Refuse, or answer',
      before: [
        '{asha|Asha}’s replica has not heard of the payment, and cannot find out. It has a choice. Let her pay too, repair the cables, and count the money.',
      ],
      picture: 'The balance on each side of the cut, with a slider for what each person pays.',
      after: [
        '**It can answer (AP).** It says ₹600, although {ravi|Ravi} has paid. Consistency is gone. If both pay, the repair here keeps the newer balance, and a confirmed payment is lost.',
        '**It can refuse (CP).** It returns an error, or waits for a repair that may never come. Nobody is told anything false, but something else is gone.',
        'A: **Availability** in CAP means that every request to a working replica is eventually answered, and not with an error.',
        'That is not the same as “the site is up”. It sets no deadline, but it covers every working replica: the {south|south} as well as the {north|north}. In a partition, CP keeps C, and AP keeps A.',
      ],
    },
    proof: {
      heading: 'The proof',
      before: [
        'Could a cleverer protocol do both? Eric Brewer conjectured that none can, and Seth Gilbert and Nancy Lynch proved it.',
        'Try it. Two replicas hold ₹600, and every message between them is lost. On the right, {ravi|Ravi} pays ₹100, and to be available Andheri must confirm it. You are Nariman Point.',
      ],
      picture:
        'Two timelines, with and without Ravi’s payment. In both, Nariman Point hears only from Asha.',
      after: [
        'You cannot tell the runs apart, so one reply must serve both. Each balance is wrong in one of them. Waiting is no better than refusing, since the partition may never end. Any protocol is in your position.',
        '> If the network can separate its replicas, no system can guarantee both linearizability and availability.',
        'That is the whole theorem. It promises you neither, and many real systems guarantee neither.',
      ],
    },
    'no-ca': {
      heading: 'Why there is no “CA”',
      before: [
        'Why not pick C and A, and leave out P? Because a partition is not a feature that you can switch off. It happens to you.',
        'The usual candidate for “CA” has a single leader, which takes every write while its followers copy it. {asha|Asha}’s follower is cut off. Try each way out.',
      ],
      picture:
        'The leader is in the north, where Ravi has paid. In the cut-off south, Asha reads and then tries to pay.',
      after: [
        'Waiting for the leader gives up A. A rival leader gives up C. Reading from a follower gives up both, since she still cannot pay. “CA” only leaves unsaid what a system does when the cable is cut.',
      ],
    },
    overlap: {
      heading: 'Quorums',
      before: [
        'Some databases have no leader. Of N fixed replicas, a write waits for W, and a read takes the newest value among R. **Drag W and R** until {asha|Asha} cannot miss the payment.',
      ],
      picture:
        'Five replicas. The write covers them from the left, and the read from the right. A grid has the outcome of every W and R.',
      after: [
        'If R + W > N, these **quorums** overlap: a read always meets the last confirmed write. That is no escape from the theorem: if one side of a cut can write, the other cannot read.',
      ],
    },
    quorums: {
      heading: 'Quorums are not enough',
      before: [
        'That sounds like linearizability. But let {ravi|Ravi}’s write be slow, while {asha|Asha} and her sister Meera read. N is 3, W is 3 and R is 2. **Drag Meera’s read.**',
      ],
      picture: 'A timeline of a slow write and Asha’s read, with a slider for the time of Meera’s.',
      after: [
        '{asha|Asha} is told ₹500. Meera starts after that, and can still be told ₹600. No single copy goes back in time. The overlap only protects confirmed writes, and this one is still on its way.',
        'With **write-back**, a read copies what it saw to a majority before it returns. Simultaneous payments can still spend the same money, so a wallet needs more, such as Raft.',
      ],
    },
    latency: {
      heading: 'When nothing is cut',
      before: [
        'On most days the cables are whole, and CAP has nothing to say. But talking before answering still takes time. {ravi|Ravi} pays, and {asha|Asha} reads. **Stretch the cables.**',
      ],
      picture:
        'Charts of waiting and staleness against the cables’ delay. Confirming at once, staleness grows. Under Raft, waiting grows.',
      after: [
        'Confirming at once takes 3 ms at any distance, but reads stay stale for longer. Under Raft none is stale, but his payment goes to the leader, to a majority, and back.',
        'Daniel Abadi’s **PACELC** names both trades. In a **P**artition: **A**vailability or **C**onsistency. **E**lse: **L**atency or **C**onsistency. They are separate choices, and you face the second all day.',
      ],
    },
  },
  choice: {
    heading: 'What to choose',
    before: [
      'Choose for each operation. What does a wrong answer cost? What does no answer cost? Can conflicting writes be merged later?',
    ],
    columns: ['Data', 'When cut off, often', 'Because'],
    rows: {
      upi: ['A bank transfer', 'Refuse', 'Money spent twice is hard to get back.'],
      irctc: ['The last train seat', 'Refuse', 'A seat cannot be shared out afterwards.'],
      paytm: ['A small wallet payment', 'Answer, up to a limit', 'The limit caps the loss.'],
      flipkart: [
        'A shopping cart',
        'Answer',
        'Carts can be merged, and checkout checks the stock.',
      ],
      merging: ['Likes', 'Answer', 'Each side counts its own, and the counts add up.'],
      trains: ['A station board', 'Answer, and show its age', 'An old time beats a blank screen.'],
    },
    more: 'More cases:',
    cases: {
      whatsapp: 'a status update',
      delivery: 'a rider on a map',
      bank: 'a bank’s second site',
      'cassandra-india': 'Cassandra across India',
      edge: 'an edge cache',
      ledgers: 'a blockchain',
    },
    after: [
      'Some weaker promises do survive a partition, such as always seeing your own writes, if each client stays with its replica.',
      'So do not ask whether a database is CP or AP. Ask what this request will be told when that cable is cut. Then cut it, and look.',
    ],
  },
  onward: {
    playground: 'Open the playground',
    learn: 'Take the lessons',
    systems: 'See whole systems',
  },
  sources: 'Sources',
  credit:
    'The table’s links open simplified models, not affiliated with any company. Coastline © [OpenStreetMap contributors](https://www.openstreetmap.org/copyright), ODbL.',
};

export type EssayText = typeof en;
