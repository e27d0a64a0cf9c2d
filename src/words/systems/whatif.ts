import type { ClaimWords } from '../system.ts';

type Network = 'today' | 'radio' | 'straight' | 'nothing';

/** Most claims are the same question about another network. */
interface Parts {
  readonly networks: Readonly<Record<Network, string>>;
  readonly p50: (mode: string) => string;
  readonly consensus: (leader: 'mumbai' | 'delhi' | 'bengaluru') => string;
  readonly stale: string;
  readonly partition: Readonly<Record<string, string>>;
}

function claimsFrom({ networks, p50, consensus, stale, partition }: Parts): Record<string, string> {
  const of = (some: readonly Network[], texts: Readonly<Record<string, string>>) =>
    some.flatMap((network) =>
      Object.entries(texts).map(([id, text]): [string, string] => [
        `${network}-${id}`,
        `${networks[network]}, ${text}`,
      ]),
    );
  return Object.fromEntries([
    ...of(['today', 'radio', 'straight', 'nothing'], { 'cp-p50': p50('CP'), 'ap-p50': p50('AP') }),
    ...of(['today', 'radio', 'straight'], { consensus: consensus('mumbai') }),
    ...of(['radio'], { 'far-leader': consensus('bengaluru') }),
    ...of(['straight'], { 'far-leader': consensus('delhi') }),
    ...of(['today', 'radio', 'nothing'], { stale }),
    ...of(['today', 'nothing'], partition),
  ]);
}

const CITIES = { mumbai: 'Mumbai', delhi: 'Delhi', bengaluru: 'Bengaluru' };
const CITIES_HI = { mumbai: 'मुंबई', delhi: 'दिल्ली', bengaluru: 'बेंगलुरु' };

export const claims: ClaimWords = {
  en: {
    ...claimsFrom({
      networks: {
        today: '4G',
        radio: '6G',
        straight: '6G and straight fibre',
        nothing: 'No delay',
      },
      p50: (mode) => `${mode}, no partition: p50 latency of payments`,
      consensus: (city) => `leader in ${CITIES[city]}: what CP adds to the p50 of AP`,
      stale: 'AP, no partition: stale reads',
      partition: {
        'cp-delhi': 'CP, Delhi cut off for 20 s: availability in Delhi',
        'cp-unanswered': 'CP, Delhi cut off for 20 s: requests in Delhi refused or timed out',
        'cp-violations': 'CP, Delhi cut off for 20 s: violations',
        'ap-answered': 'AP, Delhi cut off for 20 s: availability',
        'ap-violations': 'AP, Delhi cut off for 20 s: violations',
        'ap-converged': 'AP, after the partition: replicas fail to converge',
      },
    }),
    'nothing-cp-gain': 'No delay, CP: availability that Delhi gains over 4G',
    'low-delhi': 'Low satellites, CP, only the cables cut: availability in Delhi',
    'high-delhi': 'High satellite, CP: availability in Delhi while the cables are cut',
    'high-south': 'High satellite, CP: availability in Mumbai and Bengaluru meanwhile',
    'heads-delhi': 'Heads, Delhi alone decides: availability in Delhi',
    'heads-south': 'Heads: availability in Mumbai and Bengaluru',
    'heads-double-spends': 'Heads: double spends',
    'tails-delhi': 'Tails, Mumbai alone decides: availability in Delhi',
    'tails-south': 'Tails: availability in Mumbai and Bengaluru',
    'tails-double-spends': 'Tails: double spends',
  },
  'hi-Latn': {
    ...claimsFrom({
      networks: {
        today: '4G',
        radio: '6G',
        straight: '6G aur seedha fibre',
        nothing: 'Bina deri ka network',
      },
      p50: (mode) => `${mode}, bina partition: payments ki p50 latency`,
      consensus: (city) => `leader ${CITIES[city]} mein: CP ka p50 AP se kitna zyada hai`,
      stale: 'AP, bina partition: stale reads',
      partition: {
        'cp-delhi': 'CP, Delhi 20 s alag: Delhi mein availability',
        'cp-unanswered': 'CP, Delhi 20 s alag: Delhi ki requests jo mana hui ya time out hui',
        'cp-violations': 'CP, Delhi 20 s alag: violations',
        'ap-answered': 'AP, Delhi 20 s alag: availability',
        'ap-violations': 'AP, Delhi 20 s alag: violations',
        'ap-converged': 'AP, partition ke baad: replicas converge nahi hue',
      },
    }),
    'nothing-cp-gain': 'Bina deri ka network, CP: Delhi ki availability 4G se kitni badhi',
    'low-delhi': 'Neeche ke satellites, CP, sirf cables kati: Delhi mein availability',
    'high-delhi': 'Ooncha satellite, CP: cables kati rehne tak Delhi mein availability',
    'high-south': 'Ooncha satellite, CP: usi dauran Mumbai aur Bengaluru mein availability',
    'heads-delhi': 'Heads, faisla sirf Delhi ka: Delhi mein availability',
    'heads-south': 'Heads: Mumbai aur Bengaluru mein availability',
    'heads-double-spends': 'Heads: ek hi paisa do baar kharch hua',
    'tails-delhi': 'Tails, faisla sirf Mumbai ka: Delhi mein availability',
    'tails-south': 'Tails: Mumbai aur Bengaluru mein availability',
    'tails-double-spends': 'Tails: ek hi paisa do baar kharch hua',
  },
  hi: {
    ...claimsFrom({
      networks: {
        today: '4G',
        radio: '6G',
        straight: '6G और सीधा फ़ाइबर',
        nothing: 'बिना देरी का नेटवर्क',
      },
      p50: (mode) => `${mode}, बिना partition: पेमेंट की p50 latency`,
      consensus: (city) => `leader ${CITIES_HI[city]} में: CP का p50 AP से कितना ज़्यादा है`,
      stale: 'AP, बिना partition: stale reads',
      partition: {
        'cp-delhi': 'CP, दिल्ली 20 s अलग: दिल्ली में availability',
        'cp-unanswered': 'CP, दिल्ली 20 s अलग: दिल्ली की requests जो मना हुईं या time out हुईं',
        'cp-violations': 'CP, दिल्ली 20 s अलग: violations',
        'ap-answered': 'AP, दिल्ली 20 s अलग: availability',
        'ap-violations': 'AP, दिल्ली 20 s अलग: violations',
        'ap-converged': 'AP, partition के बाद: replicas converge नहीं हुए',
      },
    }),
    'nothing-cp-gain': 'बिना देरी का नेटवर्क, CP: दिल्ली की availability 4G से कितनी बढ़ी',
    'low-delhi': 'निचले सैटेलाइट, CP, सिर्फ़ केबल कटीं: दिल्ली में availability',
    'high-delhi': 'ऊँचा सैटेलाइट, CP: केबल कटी रहने तक दिल्ली में availability',
    'high-south': 'ऊँचा सैटेलाइट, CP: उसी दौरान मुंबई और बेंगलुरु में availability',
    'heads-delhi': 'चित, फ़ैसला सिर्फ़ दिल्ली का: दिल्ली में availability',
    'heads-south': 'चित: मुंबई और बेंगलुरु में availability',
    'heads-double-spends': 'चित: एक ही पैसा दो बार ख़र्च हुआ',
    'tails-delhi': 'पट, फ़ैसला सिर्फ़ मुंबई का: दिल्ली में availability',
    'tails-south': 'पट: मुंबई और बेंगलुरु में availability',
    'tails-double-spends': 'पट: एक ही पैसा दो बार ख़र्च हुआ',
  },
};
