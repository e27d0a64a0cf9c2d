import { count } from '../format.ts';
import type { ChallengeMessages } from './en.ts';

export const hiLatn: ChallengeMessages = {
  titles: {
    'always-answer': 'Hamesha jawab dijiye',
    converge: 'Network judne par converge kijiye',
    'never-wrong': 'Galat jawab kabhi nahi',
    'survive-a-crash': 'Koi bhi ek crash jheliye',
    'beat-cap': 'CAP ko haraiye',
  },
  summaries: {
    'always-answer': 'Availability: network partition mein bhi har request ka jawab',
    converge: 'Eventual consistency: hamesha jawab, aur aakhir mein sabka ek balance',
    'never-wrong': 'Linearizability: jawab aise, jaise ek hi copy ho',
    'survive-a-crash': 'Quorum register: koi bhi replica band ho, jawab mile aur sahi mile',
    'beat-cap': 'Hamesha jawab, aur hamesha sahi. Ho payega?',
  },
  passed: (p) => `Saare ${count(p.runCount)} runs mein pass`,
  failures: {
    unanswered: 'Ek request ka jawab nahi mila',
    'own-write-missed': 'Client ka apna hi payment gayab ho gaya',
    diverged: 'Replicas converge nahi hue',
    'not-linearizable': 'Linearizable nahi: yeh jawab kisi ek order mein nahi baithte',
    'wrong-value': 'Ek jawab wallet ke hisaab se mel nahi khata',
  },
};
