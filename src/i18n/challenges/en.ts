import { count } from '../format.ts';

export const en = {
  titles: {
    'always-answer': 'Always answer',
    converge: 'Converge after the repair',
    'never-wrong': 'Never be wrong',
    'survive-a-crash': 'Survive any one crash',
    'beat-cap': 'Beat CAP',
  },
  summaries: {
    'always-answer': 'Availability: answer every request, even during a network partition',
    converge: 'Eventual consistency: always answer, and agree in the end',
    'never-wrong': 'Linearizability: answer as if there were one copy',
    'survive-a-crash': 'A quorum register: stay right, and answer, whichever replica is down',
    'beat-cap': 'Be right and always answer. What could go wrong?',
  },
  passed: (p: { runCount: number }) => `Passed all ${count(p.runCount)} runs`,
  failures: {
    unanswered: 'A request was not answered',
    'own-write-missed': 'A client’s own payment was forgotten',
    diverged: 'The replicas did not converge',
    'not-linearizable': 'Not linearizable: no order explains these answers',
    'wrong-value': 'An answer does not fit the wallet’s balance',
  },
};

export type ChallengeMessages = typeof en;
