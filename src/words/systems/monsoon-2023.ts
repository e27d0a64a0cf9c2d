import type { ClaimWords } from '../system.ts';

/** Each question under each strategy; `forward` is not checked for violations. */
function claimsFrom(
  strategies: Readonly<Record<string, string>>,
  questions: Readonly<Record<string, string>>,
): Record<string, string> {
  const all = Object.entries(strategies).flatMap(([strategy, name]) =>
    Object.entries(questions).map(([id, text]): [string, string] => [
      `${strategy}-${id}`,
      `${name}: ${text}`,
    ]),
  );
  return Object.fromEntries(all.filter(([id]) => id !== 'forward-violations'));
}

export const claims: ClaimWords = {
  en: {
    detour: 'One cable cut: requests refused or timed out after the first second',
    'before-ap': 'Before the switch to AP: violations on orders',
    ...claimsFrom(
      {
        story: 'AP from 05:00 to 10:00',
        'hands-off': 'CP throughout',
        stay: 'AP from 05:00 to 15:00',
        forward: 'AP throughout, orders only move forward',
      },
      {
        andheri: 'availability of orders in Andheri',
        elsewhere: 'the lowest availability of orders in any other place',
        violations: 'violations on orders',
        lost: 'acknowledged writes lost',
        converged: 'replicas fail to converge after the last repair',
        'pay-andheri': 'availability of payments (always CP) in Andheri',
        'pay-violations': 'violations on payments (always CP)',
      },
    ),
    'forward-regressions':
      'AP throughout, orders only move forward: reads in which an order went back',
  },
  'hi-Latn': {
    detour: 'Ek cable kati: pehle second ke baad jo requests mana hui ya time out hui',
    'before-ap': 'AP par jaane se pehle: orders mein violations',
    ...claimsFrom(
      {
        story: '05:00 se 10:00 tak AP',
        'hands-off': 'Poore time CP',
        stay: '05:00 se 15:00 tak AP',
        forward: 'Poore time AP, order sirf aage badhta hai',
      },
      {
        andheri: 'Andheri mein orders ki availability',
        elsewhere: 'baaki jagahon mein orders ki sabse kam availability',
        violations: 'orders mein violations',
        lost: 'confirm hone ke baad kho gaye writes',
        converged: 'aakhri repair ke baad bhi replicas converge nahi hue',
        'pay-andheri': 'Andheri mein payments (hamesha CP) ki availability',
        'pay-violations': 'payments (hamesha CP) mein violations',
      },
    ),
    'forward-regressions':
      'Poore time AP, order sirf aage badhta hai: reads jinmein order peeche gaya',
  },
  hi: {
    detour: 'एक केबल कटी: पहले सेकंड के बाद जो requests मना हुईं या time out हुईं',
    'before-ap': 'AP पर जाने से पहले: ऑर्डर में violations',
    ...claimsFrom(
      {
        story: '05:00 से 10:00 तक AP',
        'hands-off': 'पूरे समय CP',
        stay: '05:00 से 15:00 तक AP',
        forward: 'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है',
      },
      {
        andheri: 'अंधेरी में ऑर्डर की availability',
        elsewhere: 'बाक़ी जगहों में ऑर्डर की सबसे कम availability',
        violations: 'ऑर्डर में violations',
        lost: 'confirm होने के बाद खो गए writes',
        converged: 'आख़िरी मरम्मत के बाद भी replicas converge नहीं हुए',
        'pay-andheri': 'अंधेरी में पेमेंट (हमेशा CP) की availability',
        'pay-violations': 'पेमेंट (हमेशा CP) में violations',
      },
    ),
    'forward-regressions': 'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: reads जिनमें ऑर्डर पीछे गया',
  },
};
