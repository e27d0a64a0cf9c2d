import {
  count,
  duration,
  simTimeToHundredths,
  list,
  formatSimTime,
} from '../../../../ui/text/format.ts';
import type { MeterMessages } from './en.ts';
import { valueNounsFor } from '../../../../ui/text/datatypes/hi.ts';
import type { ValueSubject } from '../../../../ui/text/datatypes/record.ts';
import type { ValueNounsHi } from '../../../../ui/text/datatypes/hi.ts';

const meterMessages = (nouns: ValueNounsHi): MeterMessages => ({
  answeredTerm: 'Availability',
  answeredMeans:
    'Available का मतलब है कि चालू replica को भेजी हर रिक्वेस्ट का जवाब मिले। “इतना बचा नहीं” भी जवाब है; “मना हुआ” और “पेंडिंग” जवाब नहीं हैं।',
  row: (p) =>
    `${p.place}: ${count(p.requestCount)} में से ${count(p.answered)} को जवाब मिला। ये ऑपरेशन दिखाइए।`,
  formal: 'परिभाषा के हिसाब से, शुरू से',
  definitions: {
    total: 'Total availability: हर चालू replica हर रिक्वेस्ट का जवाब दे (CAP का A यही है)',
    sticky: 'Sticky availability: जो क्लाइंट एक ही चालू replica से पूछता रहे, उसे जवाब मिले',
    majority: 'Majority availability: जो क्लाइंट majority तक पहुँच सके, उसे जवाब मिले',
  },
  unreached: (p) =>
    `${count(p.requestCount)} रिक्वेस्ट किसी चालू replica तक नहीं पहुँचीं। परिभाषाओं में इनकी गिनती नहीं होती।`,
  holds: (p) =>
    `${count(p.requestCount)} में से ${count(p.answered)} को जवाब मिला: ${p.answered === p.requestCount ? 'अब तक हाँ' : 'हर बार नहीं'}`,
  inViolations: 'जो जवाब किसी violation में शामिल हैं',
  notTried: 'अभी आज़माया नहीं',
  fresh: (p) =>
    `पिछले 10 सेकंड में ${nouns.valueNoun} ${count(p.readCount)} बार पढ़ा गया; ${count(p.fresh)} बार सबसे नई वैल्यू मिली।`,
  sinceAgreed: (p) =>
    `${formatSimTime(p.since)} पर ${p.switched ? 'mode बदला' : 'replica converge हुए'}, उसके बाद: ${p.violationCount === 0 ? 'कोई violation नहीं' : `${count(p.violationCount)} violation`}।`,
  show: (p) =>
    p.operationCount === 1 ? 'यह ऑपरेशन दिखाइए' : `ये ${count(p.operationCount)} ऑपरेशन दिखाइए`,

  means: 'इसी रन से नापा गया, शुरू से स्क्रीन वाले पल तक।',

  latency: 'जवाब में लगा समय: p50 के अंदर आधे जवाब आए, p99 के अंदर 100 में से 99',
  latencyTerm: 'Latency',
  kind: 'ऑपरेशन',
  check: 'Read',
  payment: 'Write',
  many: 'जवाब मिले',
  through: 'सफल',
  declinedToo: (p) =>
    `${count(p.declinedCount)} ${nouns.changePlural} पर “नहीं” मिला: यह भी जवाब है, पर यहाँ नहीं गिना गया।`,
  half: 'p50',
  most: 'p99',
  slowest: 'Max',
  noneYet: 'अभी कोई नहीं',
  slower: (p) => `${p.operationKind}, ${duration(p.minLatency)} या ज़्यादा`,

  stale: 'जिन read में पुरानी वैल्यू मिली',
  staleTerm: 'Stale reads',
  staleNone: 'अब तक कोई नहीं।',
  staleWorst: (p) =>
    `सबसे ख़राब: ${duration(p.staleness)} पुराना, ${count(p.writesBehind)} write पीछे।`,
  old: 'कितना पुराना',
  versions: 'छूटे write',

  apart: 'अभी कौन-से replica अलग हैं',
  apartTerm: 'Divergence',
  apartNone: 'कोई नहीं: हर चालू replica के पास हर key का सबसे नया वर्ज़न है।',
  apartNow: (p) =>
    `${count(p.totalReplicas)} में से ${count(p.laggingCount)} replica पीछे, ${count(p.divergentKeyCount)} key पर।`,
  apartRow: (p) => `${p.keyName}: ${p.laggingPlaces} पीछे`,
  list: (p) => list(p.items, 'और'),

  healed: 'रिपेयर के बाद replica का फिर एक जैसा होना',
  healedTerm: 'Convergence',
  noRepair: 'अब तक कोई रिपेयर नहीं।',
  stillCut: 'Network partition अभी जारी है: convergence रिपेयर के बाद नापेंगे।',
  notYet: (p) =>
    `अभी नहीं: रिपेयर ${duration(p.after)} पहले हुआ, पर कुछ replica को अभी सारे write नहीं मिले।`,
  converged: (p) =>
    p.duration === 0
      ? `${simTimeToHundredths(p.at)} पर रिपेयर हुआ, तब किसी replica में कुछ कम नहीं था।`
      : `रिपेयर के ${duration(p.duration)} बाद, ${simTimeToHundredths(p.at)} पर, सारे replica converge हो गए।`,
  seek: 'वह पल देखिए',

  hints: 'ऑफ़लाइन replica के लिए hinted handoff तक रखे write',
  hintsTerm: 'Hints',
  hintsNone: 'कोई hint बाक़ी नहीं है।',
  hintRow: (p) => `${p.holder} के पास ${p.intendedReplica} के लिए ${count(p.hintCount)} hint`,
  hintOwn: (p) => `${p.holder} ने जो कन्फ़र्म किया था, वह majority तक पहुँचने के लिए रुका है`,
  inspect: (p) => `${p.place} के अंदर देखिए`,

  lostTerm: 'Lost writes',

  messages: 'एक जवाब के लिए मैसेज',
  messagesNone: 'अभी किसी को जवाब नहीं मिला।',
  messagesAll: (p) =>
    `सब मिलाकर ${p.messagesPerAnswer}: ${count(p.answerCount)} जवाब के लिए ${count(p.messageCount)} मैसेज`,
  messagesServing: (p) =>
    `क्लाइंट की रिक्वेस्ट के लिए ${p.messagesPerAnswer}: ${count(p.messageCount)} मैसेज`,
  messagesRest: 'बाक़ी heartbeat, वोट और रिपेयर हैं।',

  sessions: 'हर फ़ोन के लिए',
  sessionsTerm: 'Session guarantees',
  sessionsMean:
    'दूसरों को कुछ भी दिखे, एक क्लाइंट इन बातों पर भरोसा करना चाहता है। ये निभीं या नहीं, फ़ोन ख़ुद नहीं जान सकता।',
  guarantee: 'गारंटी',
  standing: 'अब तक',
  guarantees: {
    'read-your-writes': {
      description: `आपका ${nouns.changeSingular} आपको दिखे`,
      term: 'Read-your-writes',
    },
    'monotonic-reads': { description: 'जो देख लिया, वह पीछे न जाए', term: 'Monotonic reads' },
    'monotonic-writes': {
      description: `एक क्लाइंट के ${nouns.changePlural} आप तक उसी क्रम में आएँ`,
      term: 'Monotonic writes',
    },
    'writes-follow-reads': {
      description: `${nouns.changeSingular} के साथ वह भी दिखे जहाँ से वह शुरू हुआ`,
      term: 'Writes follow reads',
    },
  },
  held: (p) =>
    p.heldCount === p.checkCount
      ? `निभाया: ${count(p.checkCount)} बार परखा, ${p.checkCount === 1 ? 'सही निकला' : 'हर बार सही'}`
      : `${count(p.checkCount)} में से ${count(p.heldCount)} बार निभाया; बाक़ी का पता नहीं चल सकता`,
  guaranteeViolated: (p) =>
    `${count(p.checkCount)} बार परखा, ${count(p.violationCount)} बार violation हुआ`,
  vacuous: 'अभी परखा ही नहीं गया, इसलिए इससे कुछ पता नहीं चलता',
  evidence: {
    'read-your-writes': (p) =>
      `${p.clientName} को “${nouns.successText}” बताया गया था। ${simTimeToHundredths(p.answeredAt)} पर जवाब मिला ${p.valueShown}, उससे पहले का।`,
    'monotonic-reads': (p) =>
      `${p.clientName} को इससे नया दिख चुका था। ${simTimeToHundredths(p.answeredAt)} पर जवाब मिला पुराना ${p.valueShown}।`,
    'monotonic-writes': (p) =>
      `${p.clientName} को ${p.writerName} का ${nouns.changeSingular} दिख चुका था। ${simTimeToHundredths(p.answeredAt)} पर जवाब मिला ${p.valueShown}, ${p.writerName} के उससे पहले वाले ${nouns.changeSingular} से भी पुराना।`,
    'writes-follow-reads': (p) =>
      `${p.clientName} को ${p.writerName} का ${nouns.changeSingular} दिख चुका था। ${simTimeToHundredths(p.answeredAt)} पर जवाब मिला ${p.valueShown}, उससे पुराना जो ${p.writerName} को ${nouns.changeSingular} से पहले दिखा था।`,
  },
  nothing: 'कुछ नहीं',
  answersOf: (p) =>
    `${p.clientName} ${p.answerCount === 1 ? 'का' : 'के'} ${count(p.answerCount)} जवाब दिखाइए`,

  charts: {
    foot: {
      latency:
        'ऊपर: जिन रिक्वेस्ट को जवाब मिला उनका median, ms में। ख़ाली जगह का मतलब है कि किसी को जवाब नहीं मिला। दाएँ: रन के सेकंड।',
      apart: 'ऊपर: एक साथ सबसे ज़्यादा। दाएँ: रन के सेकंड।',
      messages: 'ऊपर: हर सेकंड के मैसेज। दाएँ: रन के सेकंड।',
    },
    latency: 'Latency, रन के दौरान',
    apart: 'Divergence, रन के दौरान',
    messages: 'मैसेज, हर सेकंड',
    table: 'टेबल की तरह पढ़िए',
    chart: 'चार्ट दिखाइए',
    newest: 'लाइव पर लौटिए',
    when: 'कब',
    faults: 'Faults',
    span: (p) => `${p.startSeconds}–${p.endSeconds} s`,
    named: (p) => `${p.seriesName} ${p.value}`,
    none: 'कोई नहीं',
    notYet: 'अभी नापा नहीं',
    whole: 'कुछ नहीं',
    half: 'p50 latency',
    most: 'p99 latency',
    replicas: 'replica पीछे',
    records: 'अलग key',
    sent: 'सारे भेजे',
    serving: 'रिक्वेस्ट के लिए',
    died: 'रास्ते में खोए',
    short: {
      replicas: 'replica',
      records: 'key',
      sent: 'सारे',
      serving: 'जवाब के',
      died: 'खोए',
    },
    contradiction: 'violation',
    bands: {
      cut: 'partition',
      down: 'replica बंद',
      paused: 'replica रुका हुआ',
      blocked: 'एकतरफ़ा partition',
      held: 'मैसेज रोके हुए',
      storm: 'तूफ़ान',
      slow: 'धीमा या पैकेट लॉस',
      skew: 'clock skew',
    },
  },
});

/** Returns the messages, worded for the kind of value that the run stores, such as rupees. */
export const forValueKind = (subject: ValueSubject): MeterMessages =>
  meterMessages(valueNounsFor(subject));
export const hi = forValueKind('rupees');
