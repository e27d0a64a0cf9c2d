import { duration, count, plural, formatWholeSeconds } from '../../format.ts';

type Count = { count: number };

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
      sinceDown: (p: { place: string }) => `Since ${p.place} crashed`,
      whileDown: (p: { place: string }) => `While ${p.place} was down`,
      ended: (p: { duration: number }) => `${formatWholeSeconds(p.duration)}, ended`,
      since: (p: { startTime: number }) => `Since ${formatWholeSeconds(p.startTime)}`,
      last: (p: { duration: number }) => `The faults’ last ${duration(p.duration)}`,
      between: (p: { startTime: number; endTime: number }) =>
        `From ${formatWholeSeconds(p.startTime)} to ${formatWholeSeconds(p.endTime)}`,
    },
    verdict: {
      linearizable: 'Linearizable',
      notLinearizable: 'Not linearizable',
      lostWrite: 'Lost write, not yet read',
      lost: 'Writes lost',
      atRisk: 'Writes at risk',
      noAnomaly: 'No anomaly here',
      unchecked: 'Not checked',
      notPromised: 'Not promised',
      noAnswers: 'No answers yet',
      soFar: 'Linearizable so far',
      nothingToCheck: 'No answers to judge',
      broken: 'Invariant broken',
      alike: 'Same values',
      together: 'Replicas on one side',
      converged: 'Converged',
      oversold: 'Oversold',
      overdrawn: 'Overdrawn',
      diverged: 'Diverged',
    },
    answered: (p: { answered: number; closed: number }) =>
      `${count(p.answered)} of ${count(p.closed)} answered`,
    result: {
      refused: 'refused',
      timedOut: 'timed out',
      notSent: 'not sent',
      waiting: 'waiting',
      stale: 'stale reads',
      atRisk: 'at risk',
      lost: 'lost',
    },
    or: 'or',
    count: {
      requests: (p: Count) => plural(p.count, 'request'),
      correct: (p: Count) => `${count(p.count)} correct`,
      agreed: (p: Count) => `${count(p.count)} missing only lost writes`,
      anomalies: (p: Count) => plural(p.count, 'anomaly', 'anomalies'),
      staleRead: (p: Count) => plural(p.count, 'stale read'),
      lostWrite: (p: Count) => plural(p.count, 'lost write'),
      otherAnomaly: (p: Count) => plural(p.count, 'other anomaly', 'other anomalies'),
      unchecked: (p: Count) => `${count(p.count)} not checked`,
      refused: (p: Count) => `${count(p.count)} refused`,
      timedOut: (p: Count) => `${count(p.count)} timed out`,
      stale: (p: Count) => plural(p.count, 'stale read'),
      atRisk: (p: Count) => `${count(p.count)} at risk`,
      lost: (p: Count) => `${count(p.count)} lost`,
      notSent: (p: Count) => `${count(p.count)} not sent`,
      later: (p: Count) => `${count(p.count)} after the repair`,
      overwritten: (p: Count) => `${count(p.count)} overwritten`,
      down: (p: Count) => `${count(p.count)} to a replica that was down`,
      firstTry: (p: Count) => `${count(p.count)} answered at the first try`,
      waiting: (p: Count) => `${count(p.count)} waiting`,
      overdue: (p: Count) => `${count(p.count)} waiting past the deadline`,
    },
  },
};

export type OutcomeMessages = typeof en;
