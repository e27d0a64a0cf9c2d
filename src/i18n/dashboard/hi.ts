import { count } from '../format.ts';
import type { DashboardMessages } from './en.ts';

export const hi: DashboardMessages = {
  label: 'लाइव आँकड़े',
  availability: {
    term: 'Availability',
    gloss: 'कितने जवाब मिले',
    of: (p) => `${count(p.closed)} में ${count(p.answered)}`,
    firstTry: (p) => `${p.share} पहली कोशिश में`,
    allDown: 'किसी चालू replica से नहीं पूछा',
    grades: { good: 'चालू', partial: 'आंशिक', bad: 'ठप' },
    all: 'सब क्लाइंट',
    waiting: 'रिक्वेस्ट इंतज़ार में हैं',
    noRequests: 'अभी कोई रिक्वेस्ट नहीं',
    only: (p) => `सिर्फ़ ${p.service}`,
    chart: 'चार्ट: हर सेकंड कितनी रिक्वेस्ट का जवाब मिला',
  },
  consistency: {
    term: 'Consistency',
    gloss: 'जैसे एक ही कॉपी हो',
    mergingGloss: 'मर्ज होने वाला डेटा',
    orderedGloss: 'write एक क्रम में',
    unchecked: 'इसकी जगह स्कोरबोर्ड पैसों का हिसाब जाँचता है।',
    explained: (p) =>
      p.answers === 1
        ? 'एक ही जवाब आया है, और वह सही है।'
        : `सारे ${count(p.answers)} जवाब एक क्रम में सही बैठते हैं।`,
    outside: 'इस अवधि के बाहर रन में anomalies हैं।',
    localReads: 'Local read: stale संभव',
    idle: 'ट्रैफ़िक चालू कीजिए, या फ़ोन से कुछ कीजिए।',
    merging: 'Replica कुछ देर अलग रह सकते हैं; उनके बदलाव मर्ज हो जाते हैं।',
    ordered: 'Write का क्रम majority तय करती है; पीछे वाला replica बाद में बराबर हो जाता है।',
    belowZero: 'मर्ज में हर write बचा, और टोटल शून्य से नीचे चला गया।',
    runningTotal: 'अब तक anomalies',
    behind: 'replica पीछे',
    behindAnywhere: 'replica पीछे, कोई भी डेटा',
    chart: 'चार्ट: अब तक की कुल anomalies',
    mergingChart: 'चार्ट: कितने replica के पास सबसे नया वर्ज़न नहीं है',
  },
  latency: {
    term: 'Latency',
    gloss: 'जवाब का median समय',
    p50: 'p50',
    p99: 'p99',
    noAnswers: 'कोई जवाब नहीं',
    stretched: 'मुंबई के delay बढ़ाए गए हैं',
    chart: 'चार्ट: हर सेकंड की median latency',
  },
  axis: { cut: 'कट', fault: 'ख़राबी', now: 'अभी', was: 'तब' },
  showRequests: 'ये रिक्वेस्ट दिखाइए',
  wholeRun: 'पूरा रन गिनिए',
  compare: (p) => `यही रन ${p.mode ?? 'दूसरे mode'} में`,
  report: 'घटना की रिपोर्ट',
  table: {
    title: 'चार्ट, टेबल के रूप में',
    means: 'हर पंक्ति रन का एक सेकंड है; सबसे नया सबसे ऊपर।',
    empty: 'अभी कोई रिक्वेस्ट पूरी नहीं हुई।',
    time: 'कब से',
    seek: 'इस सेकंड के आख़िर पर जाइए',
    earlier: 'पहले के सेकंड दिखाइए',
  },
};
