import { count, plural, wholeSeconds } from '../../format.ts';
import type { OutcomeMessages } from './en.ts';

export const hi: OutcomeMessages = {
  outcomes: {
    window: {
      soFar: 'अब तक',
      wholeRun: 'पूरा रन',
      during: {
        partition: 'Partition के दौरान',
        cut: 'केबल कटने के दौरान',
        crash: 'क्रैश के दौरान',
        pause: 'पॉज़ के दौरान',
        storm: 'तूफ़ान के दौरान',
        one: 'ख़राबी के दौरान',
        several: 'ख़राबियों के दौरान',
      },
      ended: (p) => `${wholeSeconds(p.length)}, अब ख़त्म`,
      since: (p) => `${wholeSeconds(p.since)} से अब तक`,
      between: (p) => `${wholeSeconds(p.since)} से ${wholeSeconds(p.until)} तक`,
    },
    verdict: {
      linearizable: 'Linearizable',
      notLinearizable: 'Linearizable नहीं',
      lostWrite: 'Lost write, अभी दिखा नहीं',
      lost: 'Write खो गए',
      noAnomaly: 'इस दौरान anomaly नहीं',
      unchecked: 'जाँच नहीं हुई',
      noAnswers: 'अभी जवाब नहीं',
      broken: 'Invariant टूटा',
      converged: 'Converged',
      oversold: 'स्टॉक से ज़्यादा बिका',
      overdrawn: 'ओवरड्राफ़्ट हुआ',
      diverged: (p) => (p.n === 0 ? 'Diverged' : `${count(p.n)} replica पीछे`),
    },
    count: {
      requests: (p) => `${count(p.n)} रिक्वेस्ट`,
      correct: (p) => `${count(p.n)} सही`,
      anomalies: (p) => plural(p.n, 'anomaly', 'anomalies'),
      staleRead: (p) => plural(p.n, 'stale read'),
      lostWrite: (p) => plural(p.n, 'lost write'),
      otherAnomaly: (p) => `${count(p.n)} जवाब किसी क्रम में फ़िट नहीं`,
      unchecked: (p) => `${count(p.n)} बिना जाँच के`,
      refused: (p) => `${count(p.n)} पर मना`,
      timedOut: (p) => `${count(p.n)} टाइम आउट`,
      notSent: (p) => `${count(p.n)} भेजी ही नहीं`,
      later: (p) => `${count(p.n)} रिपेयर के बाद`,
      overwritten: (p) => `${count(p.n)} ओवरराइट`,
      down: (p) => `${count(p.n)} बंद replica को`,
      waiting: (p) => `${count(p.n)} इंतज़ार में`,
      overdue: (p) => `${count(p.n)} डेडलाइन के बाद भी इंतज़ार में`,
    },
  },
};
