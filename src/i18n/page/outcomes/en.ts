import { count, plural, wholeSeconds } from '../../format.ts';

type Count = { n: number };

export const en = {
  outcomes: {
    window: {
      soFar: 'So far',
      wholeRun: 'Whole run',
      during: {
        partition: 'During the partition',
        cut: 'During the cut',
        crash: 'During the crash',
        pause: 'During the pause',
        storm: 'During the storm',
        one: 'During the fault',
        several: 'During the faults',
      },
      ended: (p: { length: number }) => `${wholeSeconds(p.length)}, ended`,
      since: (p: { since: number }) => `Since ${wholeSeconds(p.since)}`,
      between: (p: { since: number; until: number }) =>
        `From ${wholeSeconds(p.since)} to ${wholeSeconds(p.until)}`,
    },
    verdict: {
      linearizable: 'Linearizable',
      notLinearizable: 'Not linearizable',
      lostWrite: 'Lost write, not yet read',
      lost: 'Writes lost',
      noAnomaly: 'No anomaly here',
      unchecked: 'Not checked',
      noAnswers: 'No answers yet',
      broken: 'Invariant broken',
      converged: 'Converged',
      oversold: 'Oversold',
      overdrawn: 'Overdrawn',
      diverged: (p: Count) => (p.n === 0 ? 'Diverged' : `${plural(p.n, 'replica')} behind`),
    },
    answered: (p: { answered: number; closed: number }) =>
      `${count(p.answered)} of ${count(p.closed)} answered`,
    count: {
      requests: (p: Count) => plural(p.n, 'request'),
      correct: (p: Count) => `${count(p.n)} correct`,
      anomalies: (p: Count) => plural(p.n, 'anomaly', 'anomalies'),
      staleRead: (p: Count) => plural(p.n, 'stale read'),
      lostWrite: (p: Count) => plural(p.n, 'lost write'),
      otherAnomaly: (p: Count) =>
        `${plural(p.n, 'answer that fits', 'answers that fit')} no single order`,
      unchecked: (p: Count) => `${count(p.n)} not checked`,
      refused: (p: Count) => `${count(p.n)} refused`,
      timedOut: (p: Count) => `${count(p.n)} timed out`,
      notSent: (p: Count) => `${count(p.n)} not sent`,
      later: (p: Count) => `${count(p.n)} after the repair`,
      overwritten: (p: Count) => `${count(p.n)} overwritten`,
      down: (p: Count) => `${count(p.n)} to a replica that was down`,
      firstTry: (p: Count) => `${count(p.n)} answered at the first try`,
      waiting: (p: Count) => `${count(p.n)} waiting`,
      overdue: (p: Count) => `${count(p.n)} waiting past the deadline`,
    },
  },
};

export type OutcomeMessages = typeof en;
