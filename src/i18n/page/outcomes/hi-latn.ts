import { count, plural, wholeSeconds } from '../../format.ts';
import type { OutcomeMessages } from './en.ts';

export const hiLatn: OutcomeMessages = {
  outcomes: {
    window: {
      soFar: 'Ab tak',
      wholeRun: 'Poora run',
      during: {
        partition: 'Partition ke dauran',
        cut: 'Cut ke dauran',
        crash: 'Crash ke dauran',
        pause: 'Pause ke dauran',
        storm: 'Toofan ke dauran',
        one: 'Fault ke dauran',
        several: 'Faults ke dauran',
      },
      ended: (p) => `${wholeSeconds(p.length)}, ab khatam`,
      since: (p) => `${wholeSeconds(p.since)} se ab tak`,
      between: (p) => `${wholeSeconds(p.since)} se ${wholeSeconds(p.until)} tak`,
    },
    verdict: {
      linearizable: 'Linearizable',
      notLinearizable: 'Linearizable nahi',
      lostWrite: 'Lost write, abhi dikha nahi',
      lost: 'Writes kho gaye',
      noAnomaly: 'Is dauran anomaly nahi',
      unchecked: 'Check nahi hua',
      noAnswers: 'Abhi jawab nahi',
      broken: 'Invariant toota',
      converged: 'Converged',
      oversold: 'Stock se zyada bika',
      overdrawn: 'Overdraft hua',
      diverged: (p) => (p.n === 0 ? 'Diverged' : `${plural(p.n, 'replica')} peeche`),
    },
    count: {
      requests: (p) => plural(p.n, 'request'),
      correct: (p) => `${count(p.n)} sahi`,
      anomalies: (p) => plural(p.n, 'anomaly', 'anomalies'),
      staleRead: (p) => plural(p.n, 'stale read'),
      lostWrite: (p) => plural(p.n, 'lost write'),
      otherAnomaly: (p) => `${count(p.n)} jawab kisi order mein fit nahi`,
      unchecked: (p) => `${count(p.n)} bina check ke`,
      refused: (p) => `${count(p.n)} par mana`,
      timedOut: (p) => `${count(p.n)} time out`,
      notSent: (p) => `${count(p.n)} bheji hi nahi`,
      later: (p) => `${count(p.n)} repair ke baad`,
      overwritten: (p) => `${count(p.n)} overwritten`,
      down: (p) => `${count(p.n)} band replica ko`,
      waiting: (p) => `${count(p.n)} intezaar mein`,
      overdue: (p) => `${count(p.n)} deadline ke baad bhi intezaar mein`,
    },
  },
};
