export const text = {
  // Story: name, tries and endings.
  name: 'UPI, त्योहार की शाम',
  summary:
    '240 ग्राहक एक-दूसरे को पेमेंट करते हैं। 60 सेकंड से पेमेंट दस गुना हो जाते हैं, और 70 से 100 सेकंड तक network partition एक बैंक को अलग कर देता है। यह आसान मॉडल है, NPCI या किसी बैंक का नहीं।',
  about: 'पीक लोड पर एक बैंक कट गया। क्या circuit breaker से retry storm सँभलेगा?',
  why: 'अगर फ़ोन रुक-रुककर पूछें, तो हर पेंडिंग पेमेंट पूरा होता है या लौट आता है।',
  'try.evening': 'एक बैंक 30 सेकंड के लिए कट जाता है',
  'try.evening.see': 'हर सेकंड बारह पेमेंट, सबको जवाब मिलता है।',
  'try.evening.1': 'Network partition: बेंगलुरु बैंक कट गया। अधूरे पेमेंट बढ़ रहे हैं।',
  'try.evening.2': '15 सेकंड के timeout के बाद फ़ोन पर पेंडिंग दिखता है।',
  'try.evening.3': 'केबल जुड़ गई। स्विच के retry से हर पेमेंट पूरा होता है या लौट आता है।',
  'try.storm': 'Retry storm: हर सेकंड दो बार स्टेटस पूछना',
  'try.storm.see': 'हर पेंडिंग फ़ोन बार-बार पूछता है।',
  'try.storm.1': 'Retry storm से स्विच ओवरलोड हुआ। मुंबई-दिल्ली के पेमेंट भी अटक गए।',
  'try.storm.2': 'बैंक लौट आया, पर retry storm चालू है।',
  'try.storm-breaker': 'वही storm, circuit breaker के साथ',
  'try.storm-breaker.see': 'लगातार पाँच timeout पर वह open होता है।',
  'try.storm-breaker.1': 'Open: मीरा को तुरंत मना कर दिया। आख़िरी timeout के 5 सेकंड बाद half-open होगा।',
  'try.storm-breaker.2': 'बैंक लौट आया। उसका पहला जवाब आते ही breaker closed हो जाएगा।',
  'end.bystanders':
    'मुंबई-दिल्ली के {bystander-requests} पेमेंट में से {bystander-answered} का जवाब आया। कुल पेंडिंग: {timed-out}।',
  'end.compare': '“साथ-साथ” में यही रन बिना breaker के भी दिखता है।',
  'end.none-pending': 'अब तक पेमेंट: {payments}, कोई पेंडिंग नहीं।',
  'end.pending': 'पेंडिंग हुए: {timed-out}। बाद में हो गए: {paid-late}, लौट आए: {reversed-late}।',
  'end.resolved':
    'पेंडिंग हुए: {timed-out}। बाद में हो गए: {paid-late}, लौट आए: {reversed-late}, आख़िरी {last-resolved-at} पर।',
  'end.money-conserved': 'न एक रुपया बना, न ग़ायब हुआ।',
  'end.money-created': '{money-created} हवा से बन गए।',
  'end.money-lost': '{money-lost} ग़ायब हैं।',
  'end.still-pending': 'फ़ोन जिनको अभी पता नहीं: {pending}।',
  'said.1': '“दिवाली पर एक पेमेंट में 2.5 सेकंड लगते हैं, और 94 % सफल होते हैं।” (माने हुए आँकड़े।)',
  'measured.1':
    'Latency, p50: {payment-median}। जवाब मिला: {payment-availability}। स्विच की क्षमता हमारी सेटिंग है।',

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.

  // Claims.
  'claim.whole-answered': 'बिना partition: पेमेंट जिनका जवाब समय पर आया',
  'claim.whole-median': 'बिना partition: पेमेंट की p50 latency',
  'claim.cut-pending': 'एक बैंक 30 सेकंड के लिए कटा हुआ: पेमेंट जो पेंडिंग हुए',
  'claim.cut-paid-late': 'एक बैंक 30 सेकंड के लिए कटा हुआ: पेंडिंग पेमेंट जो बाद में हो गए',
  'claim.cut-open': 'एक बैंक 30 सेकंड के लिए कटा हुआ: पेमेंट जिनका आख़िर तक फ़ैसला नहीं हुआ',
  'claim.cut-money': 'Partition के बीच: रुपये जो बन गए या ग़ायब हुए',
  'claim.breaker-pending': 'Circuit breaker के साथ: पेमेंट जो पेंडिंग हुए',
  'claim.two-phase-money': '2PC: रुपये जो बन गए या ग़ायब हुए',
  'claim.lost-money': 'अगर सिर्फ़ एक बैंक के जवाब खोएँ: रुपये जो बन गए या ग़ायब हुए',
  'claim.hasty-money': 'अगर सिर्फ़ जवाब खोएँ, और timeout पर रिफ़ंड हो: रुपये जो बन गए',
  'claim.whole-pending': 'बिना partition: पेमेंट जो पेंडिंग हुए',
  'claim.cut-known': 'केबल जुड़ने से लेकर स्विच को आख़िरी नतीजा पता चलने तक',
  'claim.rule-others': 'स्टेटस पहली बार 90 सेकंड बाद पूछना: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
  'claim.growing-others': 'Exponential backoff: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
  'claim.storm-others': 'Retry storm: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
  'claim.storm-breaker-others': 'वही storm, circuit breaker के साथ: मुंबई-दिल्ली के पेमेंट जिनका जवाब आया',
  'claim.two-phase-pending': '2PC: partition में शुरू हुए पेमेंट जो पेंडिंग हुए',
  'claim.two-phase-doubt': '2PC: कटे हुए बैंक में अटके (in doubt) पेमेंट',
  'claim.lost-saga-money': 'Saga और compensation, अगर सिर्फ़ जवाब खोएँ: रुपये जो बन गए या ग़ायब हुए',
  'claim.lost-two-phase-money': '2PC, अगर सिर्फ़ जवाब खोएँ: रुपये जो बन गए या ग़ायब हुए',
  'claim.slow-given-back': 'एक बैंक हर सेकंड पाँच एंट्री करता है: पेमेंट जो कटकर लौट आए',
  'claim.limit-given-back': 'वही गिनती, अगर स्विच पर हर सेकंड चार की rate limit हो',
};
