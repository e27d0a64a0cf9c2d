/** English: histories brought to the page, and taken from it. The shape of the other languages. */
import { count, exactMoment } from '../format.ts';
import { RULE_TERMS, TERMS, UNDER_CUT_TERMS } from './terms.ts';

interface Counts {
  readonly ok: number;
  readonly violated: number;
  readonly unknown: number;
  readonly broken: number;
}

interface Breach {
  readonly of: string;
  readonly found: number;
  readonly expected: number;
}

const are = (n: number, one: string, many: string): string => (n === 1 ? one : many);

export const en = {
  title: 'Check a history',
  lead: 'Did a system tell everybody one story? Bring what its clients asked and were told: we look for one order that explains every answer.',
  choose: 'Choose a file',
  drop: 'or drop one anywhere on this page',
  formats:
    'JSON lines, EDN as Jepsen writes it, or the log of a Jepsen run. It never leaves this device.',
  another: 'Another file',

  reading: (p: { name: string }) => `Reading ${p.name}`,
  explaining: 'Looking for an order that explains every answer',
  stop: 'Stop',
  stopped: 'Stopped by you. What is here was judged before that.',
  failures: {
    unreadable: 'The file can no longer be read. Choose it once more.',
    broke: 'The check itself gave way, so this says nothing about the file. Try it once more.',
  },

  headline: ({ ok, violated, unknown, broken }: Counts): string => {
    const of = count(ok + violated + unknown + broken);
    if (violated > 0) {
      return `${count(violated)} of ${of} histories ${are(violated, 'contradicts itself', 'contradict themselves')}.`;
    }
    if (broken > 0) return `${count(broken)} of ${of} histories cannot be read.`;
    if (unknown > 0)
      return `${count(unknown)} of ${of} histories ${are(unknown, 'is', 'are')} not decided.`;
    return `All ${of} histories hold.`;
  },
  groups: {
    violated: (p: { n: number }) => `No order explains them: ${count(p.n)}`,
    broken: (p: { n: number }) => `Cannot be read: ${count(p.n)}`,
    unknown: (p: { n: number }) => `Not decided: ${count(p.n)}`,
    ok: (p: { n: number }) => `One order explains every answer: ${count(p.n)}`,
  },
  operations: (p: { model: string; n: number }) =>
    `${p.model}, ${count(p.n)} ${are(p.n, 'operation', 'operations')}`,
  transactions: 'transactions',
  showMore: (p: { n: number; of: number }) => `Show ${count(p.n)} more of ${count(p.of)}`,
  firstOnly: (p: { n: number }) => `Only the first ${count(p.n)} are listed.`,
  all: 'All histories',

  /** Of transactions: without the clock there is an order. */
  againstClock: 'Only an order against the clock explains every answer.',
  verdicts: {
    violated: 'No order explains every answer.',
    broken: 'This history cannot be read.',
    unknown: 'Not decided, which is no yes.',
    ok: 'One order explains every answer.',
  },
  convergence: { ok: 'The replicas converge.', violated: 'The replicas do not converge.' },
  levels: {
    violated: 'It breaks a promise.',
    unknown: 'Not decided, which is no yes.',
    ok: 'It keeps every promise that we can check.',
  },
  about: (p: { id: string; what: string }) => `${p.id}: ${p.what}.`,
  /** `at` is the event that made it so, and its line where it has one. */
  since: (p: { at: string }) => `No order is left since ${p.at}.`,
  undecided: {
    ambiguous:
      'It holds if the statuses that are not understood mean “unanswered”, but not if they are answers.',
    behind:
      'The last reads after all additions differ: a replica may have caught up later, or never.',
    unanswered: 'No operation has an answer that could be checked.',
    unsettled: 'The history ends without a read after the last addition.',
    merges: 'Its copies merge what others wrote: it is no register, and no one order is promised.',
    budget: 'The search reached its limit.',
    undecided: 'Some values were written more than once, so a read does not tell whose it saw.',
  },
  inWords: 'Who did what, in words',
  why: 'Why',
  judgedAs: 'Judged as',
  guessed:
    'The file does not say what the system promised to be. Its operations suggest this; the others in the list would do, too.',
  models: {
    register: 'one value that is read and written',
    merging: 'data whose copies merge what others wrote; nothing is judged',
    'update-register': 'one value; a change starts from the version it saw',
    'cas-register': 'one value, also changed only if it is still the expected one',
    'cas-jepsen': 'the same; a read of nothing says nothing',
    'cas-strict': 'the same; a refused change says that the value was another',
    'kv-append': 'texts by key, that are put and added to',
    mutex: 'a lock that one client holds at a time',
    'multi-register': 'several values that are read and written together',
    'rw-register': 'transactions on registers',
    'list-append': 'transactions that append to lists and read them',
    'unordered-queue': 'a queue that promises no order',
    queue: 'what is put in comes out once, in order',
    bank: 'accounts; money moves and none is made',
    set: 'what was added stays until it is removed',
    counter: 'a number that is added to',
    'eventual-set': 'a set whose replicas only have to converge',
    'eventual-counter': 'a counter whose replicas only have to converge',
  },

  run: 'The run on screen',
  runMeans: (p: { at: number }) =>
    `What its clients asked and were told up to ${exactMoment(p.at)}: checked like any other file, or saved for the command “check” and other tools.`,
  checkRun: 'Check it here',
  save: { jsonl: 'Save as JSON lines', edn: 'Save as EDN for Jepsen' },
  notWritten: 'The file could not be written. Try it once more.',

  ladder: {
    title: 'Promises kept and broken',
    lead: 'From the strongest promise to the weakest. Whoever keeps one keeps all that hang below it.',
    climbing: 'Holding the answers against each promise',
    gaveWay: 'The check itself gave way, so this says nothing. Open the panel once more.',
    otherObjects:
      'These promises are about values that are read and written, not about this history.',
    untested: 'No answer has put a promise to the test yet.',
    allHold: 'Every promise held so far.',
    broken: (p: { n: number; of: number }) =>
      `${count(p.n)} of ${count(p.of)} promises ${are(p.n, 'is', 'are')} broken.`,
    noneBroken: 'No promise is broken so far.',
    counts: (p: { reads: number; concurrent: number; pending: number }) =>
      [
        `Checked on ${count(p.reads)} ${are(p.reads, 'answer', 'answers')}.`,
        p.concurrent === 0
          ? 'No two operations on one value overlapped, so the test was easy.'
          : `${count(p.concurrent)} ${are(p.concurrent, 'pair', 'pairs')} of operations overlapped.`,
        ...(p.pending === 0 ? [] : [`${count(p.pending)} pending.`]),
      ].join(' '),
    upTo: (p: { at: number }) => `Up to ${exactMoment(p.at)}.`,
    cut: 'network cut',
    underCut: {
      unavailable: 'While the network is cut, no system keeps these and answers everybody',
      sticky: 'Possible even then, if you keep to your copy',
      total: 'Always possible',
    },
    underCutTerms: UNDER_CUT_TERMS,
    terms: TERMS,
    standings: {
      held: (p: { n: number }) =>
        `Held so far: ${p.n === 1 ? 'the one answer fits' : `all ${count(p.n)} answers fit`}`,
      agreed: 'Held so far: all copies came to agree',
      broken: 'Broken',
      vacuous: 'Nothing has put it to the test yet, so this says nothing',
      undecided: 'Not decided: some answers do not tell whose change they saw',
      budget: 'Not decided: the search reached its limit',
      unsettled: 'Not decided yet: it is about the end, and copies may still come to agree',
      other: 'Not decided: the answers alone cannot tell',
    },
    evidence: 'See the evidence',
    models: {
      linearizable: {
        name: 'As if there were one copy',
        short: 'one copy',
        means: 'Once anyone has been told, nobody is told something older.',
      },
      sequential: {
        name: 'One order for everybody',
        short: 'one order',
        means: 'All see the same order of changes, though some may see it late.',
      },
      'bounded-staleness': {
        name: 'Never far behind',
        short: 'never far behind',
        means: 'No answer misses more than 10 changes, or any for longer than 5\u00a0s.',
      },
      causal: {
        name: 'Cause before effect, for each person',
        short: 'cause first',
        means: 'What each person sees is one story in which causes come first.',
      },
      'causal-convergence': {
        name: 'Cause before effect, and one winner',
        short: 'cause first, one winner',
        means: 'Causes come first, and of two rival changes the same one wins for all.',
      },
      'weak-causal': {
        name: 'No effect without its cause',
        short: 'no effect alone',
        means: 'Whoever sees a change is not shown a time before what led to it.',
      },
      pram: {
        name: 'Each person’s changes in their order',
        short: 'each in order',
        means: 'What one person did, everybody sees in the order it was done.',
      },
      'read-atomic': {
        name: 'All of a change, or none of it',
        short: 'all or none',
        means:
          'Nobody sees half of what was done together, and each person sees what they did before. Without the second part (monotonic atomic view) it is always possible.',
      },
      'read-committed': {
        name: 'Nothing half-done',
        short: 'nothing half-done',
        means: 'Nobody sees what was refused or taken back.',
      },
      'read-your-writes': {
        name: 'What you changed, you see',
        short: 'you see your own',
        means: 'After “Paid” your own payment is there.',
      },
      'monotonic-reads': {
        name: 'What you saw never goes back',
        short: 'never back',
        means: 'Look again, and it is as new as before, or newer.',
      },
      'monotonic-writes': {
        name: 'Your changes arrive in their order',
        short: 'yours in order',
        means: 'Nobody sees your second change without your first.',
      },
      'writes-follow-reads': {
        name: 'A change brings what it started from',
        short: 'with its reason',
        means: 'Who sees your change also sees what you had seen before it.',
      },
      'strong-eventual': {
        name: 'Same changes, same state',
        short: 'same changes, same state',
        means: 'Copies that got the same changes show the same.',
      },
      eventual: {
        name: 'In the end all copies agree',
        short: 'agree in the end',
        means: 'Once changes stop and messages arrive, every copy shows the same.',
      },
    },
  },

  rules: {
    title: 'What a business asks, whatever the model',
    held: (p: { n: number }) => `Held so far: checked ${count(p.n)} ${are(p.n, 'time', 'times')}`,
    terms: RULE_TERMS,
    names: {
      doubleBooking: {
        name: 'Nothing is promised twice',
        means: 'No two confirmed changes start from the same state.',
      },
      overselling: {
        name: 'Never more out than was there',
        means: 'All that was paid out had been paid in.',
      },
      negative: {
        name: 'No balance below zero',
        means: 'Nobody is told of less than nothing.',
      },
      bank: {
        name: 'Money moves, and none is made',
        means: 'Whoever reads all accounts finds the same total, and no debt.',
      },
      set: {
        name: 'What was added stays',
        means: 'Once confirmed or seen it is in every later answer.',
      },
      counter: {
        name: 'The count adds up',
        means: 'Every answer is a sum of what had been added by then.',
      },
      queue: {
        name: 'What goes in comes out once',
        means: 'Nothing is lost, doubled or made up.',
      },
      uniqueIds: {
        name: 'Each id is given once',
        means: 'No two answers are the same.',
      },
    },
    /** `of` is an account, a wallet or an element, as the history calls it. */
    breaches: {
      'double-booking': (p: Breach) =>
        `Broken: two changes of “${p.of}” started from the same state, and both were confirmed`,
      overselling: (p: Breach) =>
        `Broken: ${count(p.found)} went out of “${p.of}”, where there never was more than ${count(p.expected)}`,
      negative: (p: Breach) => `Broken: “${p.of}” stood at ${count(p.found)}`,
      total: (p: Breach) =>
        `Broken: all accounts together held ${count(p.found)}, not ${count(p.expected)}`,
      missing: (p: Breach) => `Broken: the account “${p.of}” was missing`,
      lost: (p: Breach) => `Broken: “${p.of}” was there, and then never again`,
      duplicate: (p: Breach) => `Broken: “${p.of}” was there twice`,
      counter: (p: Breach) =>
        `Broken: the answer was ${count(p.found)}; the nearest possible was ${count(p.expected)}`,
      unexpected: (p: Breach) => `Broken: “${p.of}” came out, and nobody had put it in`,
      duplicated: (p: Breach) =>
        `Broken: “${p.of}” came out ${count(p.found)} times, and went in ${count(p.expected)}`,
      twice: (p: Breach) => `Broken: “${p.of}” was given twice`,
    },
  },
};

/** What every language must provide: a missing key or parameter does not compile. */
export type JudgeMessages = typeof en;
