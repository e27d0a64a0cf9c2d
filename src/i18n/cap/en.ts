import { count, list, plural } from '../format.ts';

export const en = {
  title: 'What C, A and P mean',
  consistency: {
    term: 'Consistency',
    says: 'Linearizability, as if there were one copy: each read or write takes effect at one instant between its request and its answer.',
    also: 'Once anyone has been told, nobody is told something older.',
  },
  availability: {
    term: 'Availability',
    says: 'Every working replica answers every request it gets, and not with an error.',
    also: (p: { declined: string; failed: string }) =>
      `“${p.declined}” is an answer. “${p.failed}” is not.`,
  },
  partition: {
    term: 'Partition tolerance',
    says: 'However many messages get lost between replicas, the database keeps its guarantee.',
    also: 'A network partition is nobody’s choice. It happens.',
  },
  run: 'This run:',
  /** Shown instead of a consistency verdict while no request has been answered. */
  noAnswers: 'no answers yet.',
  notKnown: 'not known yet.',
  fits: (p: { of: number }) =>
    p.of === 1
      ? 'yes, the one answer is consistent.'
      : `yes, one order explains all ${count(p.of)} answers.`,
  contradict: (p: { bad: number; of: number }) =>
    `no, ${plural(p.bad, 'anomaly', 'anomalies')} in ${count(p.of)} answers.`,
  notAsked: 'no requests yet.',
  answered: (p: { of: number }) => `yes, ${plural(p.of, 'request', 'requests')}, each answered.`,
  unanswered: (p: { n: number; of: number }) =>
    `no, ${count(p.n)} of ${plural(p.of, 'request', 'requests')} got no answer.`,
  parts: (p: { sides: readonly string[] }) =>
    `the network is partitioned into ${list(p.sides, 'and')}.`,
  whole: 'no partition now.',
  choice:
    'It is not “pick two of three”. While nothing fails, you can have both C and A. During a partition you must choose:',
  gives: {
    cp: 'stays linearizable; a side without a majority refuses.',
    ap: 'answers everywhere, and risks stale reads and lost writes.',
  },
};

export type CapMessages = typeof en;
