import { moment } from '../format.ts';
import type { RevisionMessages } from './en.ts';

export const hi: RevisionMessages = {
  made: (p) => (p.isNewerEngine ? 'यह रन नए इंजन से बना था।' : 'यह रन पुराने इंजन से बना था।'),
  migrated:
    'इसके “shares” पर last write wins लागू था, जिससे स्टॉक दो बार बिक सकता था। यहाँ वे CRDT की तरह merge होते हैं।',
  sameSoFar: 'इस पल तक यह पहले जैसा ही चला।',
  same: 'यहाँ भी बिल्कुल वैसा ही चला।',
  replayed: (p) =>
    `यहाँ दोबारा चलाने पर: ${p.violationAt === null ? 'कोई violation नहीं' : `पहला violation ${moment(p.violationAt)} पर`}` +
    (p.violationAt === null && p.originalViolationAt === null
      ? ', पहले भी नहीं था।'
      : ` (पहले ${p.originalViolationAt === null ? 'कोई नहीं' : `${moment(p.originalViolationAt)} पर`} था)।`),
  since: (p) => `तब से नया: ${p.engineChanges.join('; ')}।`,
  differences: {
    'moved-phones': 'क्लाइंट की जगह बदलने पर उसका फ़ोन भी वहाँ जाता है',
    'nearest-copies': 'read सबसे पास के replica से होता है',
    'kept-notes': 'ऑफ़लाइन replica के hint उस तक पहुँचने तक रखे जाते हैं',
    'repair-first': 'read repair जवाब से पहले पूरा होता है',
    'notes-in-turn':
      'असली डिफ़ॉल्ट के साथ, replica लौट आए तब भी hinted handoff अपने तय समय पर ही होता है',
    'sent-again': 'केबल पर खोया मैसेज दोबारा भेजा जाता है',
    'lone-leader': 'अगर leader अकेला voter हो, तो वह leader बना रहता है',
    'disks-together': 'leader और follower एक साथ fsync करते हैं',
    'disk-first': 'CRDT का अपडेट पहले डिस्क पर जाता है, फिर भेजा जाता है',
    'merged-by-replica': 'क्लाइंट के timestamp के साथ भी CRDT का कोई अपडेट नहीं खोता',
    'limits-fail': 'लिमिट या हिस्से की वजह से मना करना फ़ेल गिना जाता है, और कोई निकासी उनसे बच नहीं सकती',
    'size-limit': 'अगर key भर जाए, तो जवाब साइज़ की लिमिट बताता है',
    'two-phase-funds': 'अगर पैसे कम हों, तो two-phase commit यही बताता है',
    'one-trial': 'half-open circuit breaker अपने ट्रायल का इंतज़ार करता है',
    'like-etcd':
      'असली डिफ़ॉल्ट के साथ, रिक्वेस्ट leader का इंतज़ार करती है, अपने leader को सुन रहा follower वोट की रिक्वेस्ट अनसुनी करता है, और डिस्क अटकने पर leader चुप हो जाता है',
    'bare-clock': 'असली डिफ़ॉल्ट के साथ, coordinator सिर्फ़ अपनी घड़ी से timestamp लगाता है',
    'transaction-relay': 'longest chain के replica पेंडिंग पेमेंट को relay और दोबारा broadcast करते हैं',
    'paxos-contention':
      'असली डिफ़ॉल्ट के साथ, Paxos का backoff 0 से 99 ms है, 1 s के contention के बाद वह कोशिश छोड़ देता है, और अगर सिर्फ़ minority accept करे, तो नतीजा “unknown” होता है',
    'sole-voter-age': 'अगर leader अकेला voter हो, तो उसके डेटा की age 0 होती है',
    'late-hint-loss': 'देर से पहुँचे hint के बाद मिटा write भी खोया हुआ गिना जाता है',
    'retracted-loss': 'जिस write के आधार पर अगला write बना, उसे खोया हुआ नहीं गिना जाता',
    'switch-ancestry': 'Mode बदलने के बाद खोए हुए write और violation सही गिने जाते हैं',
    'hidden-loss': 'retry या mode बदलने से मिटा write भी lost write गिना जाता है',
    'seen-before-switch':
      'Raft से mode बदलने के बाद, अगर क्लाइंट किसी write को देखकर उसे overwrite करे, तो वह lost write नहीं गिना जाता',
    'queued-once': 'लिंक जुड़ने पर कोई मैसेज मशीन की क़तार में दो बार नहीं लगता',
    'retry-attempts': 'दूसरे coordinator से दोबारा भेजे गए पेमेंट से कोई lost write नहीं छिपता',
    'rejected-retry':
      'अगर takeover के बाद जीतने वाले log में किसी कन्फ़र्म retry का असर नहीं हुआ, तो वह write lost गिना जाता है',
    'owners-lack-it':
      'mode दूसरी बार बदलने पर जो write key रखने वाले replica के पास नहीं है, वह lost गिना जाता है',
    'led-throughout': 'जब तक पुराना primary leader है, वह समय बिना leader का नहीं गिना जाता',
    'same-value': 'जिन replica के पास एक ही वैल्यू है, वे converged गिने जाते हैं, चाहे timestamp अलग हों',
  },
};
