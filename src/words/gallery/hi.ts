/** हिन्दी: the gallery of systems, and the panel of the one on screen. */
import type { GalleryMessages } from './en.ts';

export const hi: GalleryMessages = {
  title: 'सिस्टम',
  lead: 'डेटाबेस में सिर्फ़ पैसे नहीं होते, और हर डेटा के लिए एक ही mode ठीक नहीं।',
  here: 'अभी स्क्रीन पर',
  tries: 'करके देखिए',
  ofSystem: (p) => `${p.name}: करके देखिए`,
  show: 'दिखाइए',
  showThis: (p) => `दिखाइए: ${p.title}`,
  shown: (p) => `${p.title}${p.title.endsWith('?') ? '' : '।'} ${p.see}`,
  soFar: 'इस रन में अब तक',
  episode: 'अक्सर कहा जाता है',
  measured: 'यहाँ नापा गया',
  scripted: 'वॉलेट, पहले से तय partition के साथ',
  all: 'सारे सिस्टम',
};
