import { count } from '../format.ts';
import type { ChallengeMessages } from './en.ts';

export const hi: ChallengeMessages = {
  titles: {
    'always-answer': 'हमेशा जवाब दीजिए',
    converge: 'नेटवर्क जुड़ने पर converge कीजिए',
    'never-wrong': 'ग़लत जवाब कभी नहीं',
    'survive-a-crash': 'कोई भी एक क्रैश झेलिए',
    'beat-cap': 'CAP को हराइए',
  },
  summaries: {
    'always-answer': 'Availability: नेटवर्क कटने पर भी हर रिक्वेस्ट का जवाब',
    converge: 'Eventual consistency: हमेशा जवाब, और आख़िर में सबका एक बैलेंस',
    'never-wrong': 'Linearizability: जवाब ऐसे, जैसे एक ही कॉपी हो',
    'survive-a-crash': 'Quorum register: कोई भी replica बंद हो, जवाब मिले और सही मिले',
    'beat-cap': 'हमेशा जवाब, और हमेशा सही। हो पाएगा?',
  },
  passed: (p) => `सभी ${count(p.runCount)} रन में पास`,
  failures: {
    unanswered: 'एक रिक्वेस्ट का जवाब नहीं मिला',
    'own-write-missed': 'क्लाइंट का अपना ही पेमेंट ग़ायब हो गया',
    diverged: 'Replicas converge नहीं हुए',
    'not-linearizable': 'Linearizable नहीं: ये जवाब किसी एक क्रम में नहीं बैठते',
    'wrong-value': 'एक जवाब वॉलेट के हिसाब से मेल नहीं खाता',
  },
};
