import type { GalleryMessages } from './en.ts';

export const hi: GalleryMessages = {
  title: 'सिस्टम',
  lead: 'डेटाबेस में सिर्फ़ पैसे नहीं होते, और हर डेटा के लिए एक ही mode ठीक नहीं।',
  goToTopic: 'विषय चुनिए',
  topics: {
    partitions: { name: 'CP या AP?', gloss: 'Network partition में क्या छोड़ें' },
    staleness: { name: 'Stale read', gloss: 'जवाब कितना पुराना चल सकता है?' },
    conflicts: { name: 'Write conflict', gloss: 'दो लोग एक ही डेटा बदलते हैं' },
    transactions: { name: 'Transaction', gloss: 'एक ऑर्डर या पेमेंट, कई सर्विस' },
    overload: { name: 'Overload', gloss: 'सर्वर की क्षमता से ज़्यादा request' },
    operations: { name: 'Operations', gloss: 'Failover, migration और mode बदलना' },
  },
  here: 'अभी स्क्रीन पर',
  tries: 'करके देखिए',
  ofSystem: (p) => `${p.name}: करके देखिए`,
  show: 'दिखाइए',
  showThis: (p) => `दिखाइए: ${p.title}`,
  skip: 'आगे बढ़ाइए',
  another: 'दूसरा',
  nextTry: 'दूसरा प्रयोग',
  shown: (p) => `${p.title}${p.title.endsWith('?') ? '' : '।'} ${p.see}`,
  soFar: 'इस रन में अब तक',
  episode: 'अक्सर कहा जाता है',
  measured: 'यहाँ नापा गया',
  scripted: 'वॉलेट, पहले से तय partition के साथ',
  all: 'सारे सिस्टम',
  scenarios: {
    mumbai: {
      name: 'मुंबई',
      summary: 'पाँच डेटा सेंटर, हर एक में एक replica। दो फ़ोन, एक वॉलेट।',
    },
    'mumbai-island-cut': {
      name: 'मुंबई: साउथ मुंबई बाक़ी से अलग',
      summary: 'दस ग्राहक, पाँच वॉलेट। 10 s से 30 s तक network partition साउथ मुंबई को अलग कर देता है।',
    },
    india: {
      name: 'भारत',
      summary: 'मुंबई, दिल्ली और बेंगलुरु में तीन-तीन replica। हर शहर में एक फ़ोन, एक इंदौर में।',
    },
    'india-dc-cut': {
      name: 'भारत: दिल्ली बाक़ी से अलग',
      summary:
        'बारह ग्राहक, जिनके वॉलेट हर शहर से चलते हैं। 10 s से 30 s तक network partition दिल्ली को अलग कर देता है।',
    },
  },
};
