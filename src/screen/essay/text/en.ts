/**
 * The essay. In a paragraph, `**bold**`, `[text](address)` and `{asha|Asha}`, which looks like that person or side on the
 * map. A paragraph that starts with `C: `, `A: ` or `P: ` is that letter's definition, one with `> ` a conclusion,
 * and one with `- ` an item of a list. test/screen/essay.test.ts checks every number against its figure's run.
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
    'Every figure is a running simulation. Press its buttons and cut its cables.',
  ],
  sections: {
    'one-copy': {
      heading: 'One copy',
      before: [
        'Start with one machine. The wallet holds ₹600. {ravi|Ravi} pays ₹100, and then {asha|Asha} reads the balance.',
      ],
      picture:
        'A map of Mumbai. One machine holds the wallet, and a cable leads to it from each phone.',
      after: [
        'She is told ₹500. Once anyone has been told of a change, nobody who asks later is told something older.',
        'C: **Consistency** in CAP means **linearizability**: the system behaves as if there were one copy. Each request seems to take effect at a single instant, somewhere between being sent and being answered.',
        'This is not the C of ACID, which is about rules such as “no overdraft”.',
        'But one machine is fragile. When it stops, the wallet stops with it.',
      ],
    },
    copies: {
      heading: 'Many copies',
      before: [
        'So we keep five copies, called **replicas**, and each phone talks to the nearest. The quick way to run them is to confirm a payment at once and tell the others afterwards.',
        'Below, each arrow is a message. Our cables are slower than a real city’s, so that you can watch.',
      ],
      picture:
        'A timeline. Ravi’s payment is confirmed at once, and Asha reads before its news has reached her replica.',
      after: [
        '{ravi|Ravi}’s payment is confirmed while the news is still crossing the city. {asha|Asha} asks in that gap, and is told ₹600. That is a **stale read**. No single copy could have given both answers, so this run is not linearizable.',
        'The cure is to talk before answering. In a consensus protocol such as Raft, the replicas elect a **leader**, which checks with a majority before it confirms a write or answers a read. Many copies then behave like one. Those that cannot reach a majority stop, rather than answer wrongly.',
      ],
    },
    'the-cut': {
      heading: 'The cut',
      before: [
        'Cables get dug up. Switches fail. Somebody mistypes a firewall rule.',
        'P: A **network partition** splits the machines into groups that keep running, but cannot hear each other. **Partition tolerance** only means that a promise still holds when this happens.',
        'Here the replicas run Raft, and three cables are cut. Tap any cable to cut or mend it.',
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
        '{asha|Asha}’s replica has not heard of the payment, and cannot find out. It has a choice. Try both.',
      ],
      picture: 'The same cut. The north holds ₹500, and the south still answers ₹600.',
      after: [
        '**It can answer (AP).** It says ₹600, when only ₹500 is left. Consistency is gone. If {asha|Asha} pays too, each side misses the other’s payment. At the repair, the newer balance wins here, and a confirmed payment is lost.',
        '**It can refuse (CP).** It returns an error, or waits for a repair that may never come. Nobody is told anything false, but something else is gone.',
        'A: **Availability** in CAP means that every request to a working replica is eventually answered, and not with an error.',
        'That is not the same as “the site is up”. It sets no deadline, but it covers every working replica: the {south|south} as well as the {north|north}. In a partition, CP keeps C, and AP keeps A.',
      ],
    },
    proof: {
      heading: 'The proof',
      before: [
        'Could a cleverer protocol do both? Eric Brewer conjectured that none can, and Seth Gilbert and Nancy Lynch proved it.',
        'Suppose that a system is both available and linearizable. Give it two replicas, Andheri and Nariman Point, that hold ₹600, and lose every message between them. Now compare two runs.',
      ],
      picture:
        'Two timelines, with and without Ravi’s payment. In both, Nariman Point hears only from Asha and gives her the same answer.',
      after: [
        'On the left, nobody pays. On the right, {ravi|Ravi} pays ₹100. Being available, Andheri must confirm it. Only then does {asha|Asha} ask Nariman Point.',
        'It must answer too, and it cannot tell the runs apart. On the left, the only correct answer is ₹600. So it also says ₹600 on the right: a stale read. The system was not linearizable after all.',
        '> If the network can separate its replicas, no system can guarantee both linearizability and availability.',
        'That is the whole theorem. It promises you neither, and many real systems guarantee neither.',
      ],
    },
    'no-ca': {
      heading: 'Why there is no “CA”',
      before: [
        'Why not pick C and A, and leave out P? Because a partition is not a feature that you can switch off. It happens to you.',
        'The usual candidate for “CA” has a single leader, which takes every write while its followers copy it. Cut {asha|Asha}’s follower off, and every way out costs something.',
      ],
      picture:
        'The map with a fixed leader in the north. The cut-off followers in the south still hold ₹600.',
      after: [
        '- **Send every read to the leader.** She gets no balance. A is gone.',
        '- **Let followers answer reads.** She is told ₹600 instead of ₹500, and still cannot pay. C and A are both gone.',
        '- **Promote her follower.** Rival leaders can spend the same money. C is gone.',
        '“CA” only leaves unsaid what a system gives up when the cable is cut.',
      ],
    },
    quorums: {
      heading: 'Quorums are not enough',
      before: [
        'Some databases have no leader. Of N fixed replicas, a write waits for W, and a read takes the newest value among R. If R + W > N, these **quorums** overlap: a read always meets the last confirmed write.',
        'That sounds like linearizability. But watch a textbook case, with a slow writer in {ravi|Ravi}’s place, and Alice and Bob in {asha|Asha}’s. N is 3, W is 3 and R is 2.',
      ],
      picture:
        'A timeline. A slow write has reached one replica. Alice’s read includes that replica, and Bob’s later read does not.',
      after: [
        'Alice reads the new value, 1. Bob starts after she has finished, and reads the old value, 0. No single copy goes back in time like that. The overlap only protects confirmed writes, and this one is still on its way.',
        'Press **Next** for a repair: Alice copies what she saw to a quorum before her read returns, so Bob cannot miss it. A safe wallet needs still more, such as Raft.',
        'Nor do overlapping quorums escape the theorem: if one side of a cut can write, the other cannot read.',
      ],
    },
    latency: {
      heading: 'When nothing is cut',
      before: [
        'On most days the cables are whole, and CAP has nothing to say. But talking before answering still takes time. {asha|Asha} pays, and {ravi|Ravi} reads just after.',
      ],
      picture:
        'Bars of Asha’s wait: a short one when her replica confirms at once, and a long one under Raft.',
      after: [
        'Confirming at once takes 3 ms, but his read is stale. Under Raft her payment goes to the leader, to a majority, and back: 79 ms on our slow cables.',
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
  captions: {
    singleLeader: {
      title: 'A single leader',
      throughLeader:
        'Every read goes through the leader. Asha’s follower cannot reach it, and she gets no balance.',
      fromFollower:
        'Now followers answer reads themselves. Asha is told {asha.sees}, although Ravi has paid.',
      noPayment:
        'Asha still cannot pay, since only the leader takes writes. This run has neither C nor A.',
    },
    proof: {
      title: 'The proof of CAP',
      cut: 'Both replicas hold the same balance, and every message between them is lost.',
      pay: 'In the right run only, Ravi pays. To be available, Andheri must confirm it alone.',
      read: 'Nariman Point hears the same in both runs, so it answers the same. On the right, that is stale.',
    },
    latency: {
      title: 'Latency or consistency',
      bars: 'How long Asha waits for her payment',
      first: 'Confirm at once',
      second: 'Raft: ask a majority first',
      atOnce: 'Her own replica confirms at once, and Ravi reads before the news reaches his.',
      talksFirst: 'Nothing is cut. Under Raft, Asha waits longer, and no read is stale.',
    },
  },
};

export type EssayText = typeof en;
