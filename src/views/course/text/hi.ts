import type { CourseMessages } from './en.ts';

export const hi: CourseMessages = {
  title: 'कोर्स',
  start: 'यहाँ से शुरू कीजिए',
  resume: 'आगे बढ़िए',
  done: 'हो गया',
  optional: 'वैकल्पिक, कठिन',
  unsolved: 'कोई सवाल या अभ्यास बाक़ी है',
  complete: 'आपने कोर्स पूरा कर लिया',
  keepPractising: 'दस नए सवालों से प्रैक्टिस कीजिए',
  minutes: (p) => `लगभग ${p.minutes} मिनट`,
  progress: (p) => `${p.total} में से ${p.done} पूरे`,
  chapter: (p) => `अध्याय ${p.number}`,
  chapterDone: (p) => `अध्याय ${p.number} पूरा हुआ`,
  remember: 'याद रखिए',
  link: 'इस अध्याय का लिंक',
  toCourse: 'कोर्स देखिए',
  questions: 'तीन सवाल',
  databases: 'कौन-सा डेटाबेस क्या करता है?',
  interview: 'अपने शब्दों में समझाइए',
  toInterview: 'इंटरव्यू है? उसके सवाल देखिए',
  more: 'सीन और बाक़ी सब',
  kinds: {
    lesson: 'पाठ',
    scene: 'सीन',
    system: 'सिस्टम',
    databases: 'असली डेटाबेस',
    practice: 'प्रैक्टिस',
    interview: 'इंटरव्यू',
  },
  next: {
    lesson: 'अगला पाठ',
    scene: 'आगे: एक छोटा सीन',
    system: 'आगे: एक असली सिस्टम',
    databases: 'आगे: असली डेटाबेस',
    practice: 'आगे: तीन सवाल',
    interview: 'आगे: इंटरव्यू के सवाल',
  },
  nextChapter: (p) => `आगे: अध्याय ${p.number}`,
  chapters: {
    modes: [
      'मना करना, या जवाब देना',
      'नेटवर्क कटने पर CP सिर्फ़ majority वाले हिस्से में जवाब देता है, और कभी ग़लत नहीं होता। AP हर जगह जवाब देता है, पर कन्फ़र्म हुआ पेमेंट खो सकता है।',
    ],
    crdts: [
      'Merge होने वाला डेटा',
      'लाइक जैसा merge होने वाला डेटा AP में भी नहीं खोता। सीट जैसी सीमित चीज़ के लिए majority चाहिए, या पहले से बाँटे हुए हिस्से।',
    ],
    staleness: [
      'Stale read और latency',
      'अकेला replica जल्दी जवाब देता है, पर जवाब पुराना हो सकता है। Majority से पूछने में समय लगता है, नेटवर्क न कटा हो तब भी। यही PACELC है।',
    ],
    failures: [
      'Timeout, retry और leader',
      'Timeout का मतलब “पता नहीं” है, “नहीं हुआ” नहीं। क्रैश और partition एक जैसे दिखते हैं, इसलिए नया leader सिर्फ़ majority चुन सकती है।',
    ],
    quorums: [
      'Quorum',
      'अगर R + W > N हो, तो read को हर पूरा हो चुका write मिलता है। पर quorum कोई lock नहीं है: एक साथ किए दो पेमेंट, दोनों हो सकते हैं।',
    ],
    theorem: [
      'CAP theorem और इंटरव्यू',
      'अलग पड़ा replica नहीं जान सकता कि बाक़ियों ने क्या कन्फ़र्म किया। नेटवर्क कितना भी तेज़ हो, वह या तो मना करेगा, या ग़लत जवाब का जोखिम लेगा।',
    ],
  },
};
