import type { requests as en } from './en.ts';

export const requests: typeof en = {
  names: {
    correct: 'कोई anomaly नहीं मिली',
    staleRead: 'Stale read',
    lostWrite: 'Lost write',
    otherAnomaly: 'किसी क्रम में फ़िट नहीं',
    unchecked: 'जाँच नहीं हुई',
    refused: 'मना किया',
    timedOut: 'Timeout',
    notSent: 'भेजी नहीं गई',
    waiting: 'इंतज़ार में',
  },
  expected: (p) => `${p.value} दिखना चाहिए था, जो ${p.who} ने ${p.at} पर लिखा।`,
  expectedWrite: (p) => `${p.who} ने ${p.at} पर जो लिखा, वह दिखना चाहिए था।`,
  conflicts: (p) =>
    `${p.who} ने ${p.at} पर ${p.value} लिखा था, उससे यह टकराता है: एक ही कॉपी दोनों नहीं दिखा सकती।`,
  sameValue: 'दो write एक ही वैल्यू से शुरू हुए।',
  neverWritten: 'ऐसी वैल्यू पढ़ी गई जो किसी सफल write ने लिखी ही नहीं थी।',
  lost: 'यह कन्फ़र्म हुआ था, इसलिए बचा रहना चाहिए था।',
  replaced: (p) => `${p.who} के ${p.at} वाले write ने इसे देखे बिना इसकी जगह ले ली।`,
  overwritten: (p) =>
    `${p.who} के ${p.at} वाले concurrent write ने इसे ओवरराइट किया। एक कॉपी पर भी ऐसा हो सकता था।`,
  down: 'क्लाइंट का replica बंद था।',
  notSent: 'इसकी बारी आई तब क्लाइंट पिछले जवाब का इंतज़ार कर रहा था।',
  queued: 'अभी वेटिंग रूम में है।',
};
