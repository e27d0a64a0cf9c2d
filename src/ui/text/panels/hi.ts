import { exactSeconds, formatSimTime } from '../format.ts';
import type { PanelMessages } from './en.ts';
import { valueNounsFor, MONEY_NOUNS } from '../datatypes/hi.ts';
import type { ValueSubject } from '../datatypes/record.ts';
import type { ValueNounsHi } from '../datatypes/hi.ts';

const panelMessages = (nouns: ValueNounsHi): PanelMessages => ({
  speed: {
    slow: (p) => `स्लो मोशन ${p.factor}`,
    here: (p) => `यहाँ 1 s = वहाँ ${p.simulatedPerSecond}`,
    auto: 'ऑटो',
    autoMeans: 'आपकी रिक्वेस्ट और प्लेग्राउंड के election के दौरान धीमा चलता है।',
  },
  traffic: {
    off: 'और कोई नहीं',
    relatives: 'रिश्तेदार बैलेंस देखते हैं',
    light: 'अजनबी पेमेंट करते हैं',
    heavy: 'बहुत से ग्राहक पेमेंट करते हैं',
    scripted: 'स्क्रिप्ट',
    clients: (p) => `${p.clientCount} बैकग्राउंड क्लाइंट`,
  },
  manual: [
    {
      task: 'नेटवर्क काटिए',
      how: 'केबल के आर-पार उँगली फेरिए, या किसी केबल पर टैप कीजिए। Replica को क्रैश करने के लिए उस पर टैप कीजिए। हर काम Undo हो सकता है।',
    },
    {
      task: 'Mode की तुलना कीजिए',
      how: 'CP, AP और Tunable वही काम दोबारा चलाते हैं। Quorum और timeout उनके पास वाले बटन से बदलिए।',
    },
    {
      task: 'वजह जानिए',
      how: 'किसी आँकड़े को दबाइए, उसकी रिक्वेस्ट दिखेंगी। सबूत, replica और मैसेज नीचे के लेंस वाले बटन में हैं।',
    },
    {
      task: 'समय में पीछे जाइए',
      how: 'नीचे की लाइन खिसकाइए। पीछे जाकर कुछ करेंगे तो नई branch बनेगी, और पुरानी भी रहेगी।',
    },
    {
      task: 'सेव और शेयर कीजिए',
      how: 'जो स्क्रीन पर है, उसका लिंक, तस्वीर और फ़ाइल “शेयर” में मिलते हैं। आपकी बनाई हर चीज़ इसी डिवाइस पर “टूल” के “मेरा काम” में रहती है।',
    },
  ],
  tested: {
    label: 'इस सिस्टम का टेस्ट होगा:',
    show: 'इसके रन पर लौटिए',
    other: 'दूसरा चुनिए',
    onMap: 'वही रन टेस्ट होता है जो स्क्रीन पर खुला है।',
    back: 'टेस्ट पर लौटिए',
    decide: 'Round trip की टेबल',
    operate: 'खुला हुआ रन',
    file: 'फ़ाइल खोलिए',
  },
  choices: {
    theme: 'थीम',
    themes: { system: 'डिवाइस जैसा', light: 'लाइट', dark: 'डार्क' },
    sound: 'साउंड',
    soundMeans: 'कैंची, धप, घंटी',
    fullscreen: 'फ़ुल स्क्रीन',
  },
  offline: {
    save: 'ऑफ़लाइन के लिए सेव कीजिए',
    saving: 'ऑफ़लाइन के लिए सेव हो रहा है',
    saved: 'ऑफ़लाइन के लिए सेव हो गया',
    whole: 'इस भाषा में सब कुछ बिना नेटवर्क के चलेगा।',
    playground: (p) => `प्लेग्राउंड अभी से बिना नेटवर्क के चलता है। बाक़ी सब ${p.size} का है।`,
    left: (p) => `${p.size} सेव होना बाक़ी है।`,
    failed: (p) => `डाउनलोड रुक गया; ${p.size} सेव होना बाक़ी है।`,
    otherLanguage: (p) => `${p.language} इस डिवाइस पर सेव नहीं है। ऑनलाइन होने पर इसे एक बार चुन लीजिए।`,
  },
  about: {
    title: 'इस रन के बारे में',
    broken: (p) => `Injected bugs: ${p.bugs.join(', ')}। सही सिस्टम ऐसा नहीं करता।`,
    real: (p) =>
      `यह रिकॉर्डिंग नहीं है: इस पेज में ${p.protocolName} क्लस्टर चल रहा है, एक-एक मैसेज। हर नंबर वहीं से नापा गया है।`,
    chosen: 'जो हमने चुना',
    seed: 'Seed',
    mode: 'Mode',
    hash: (p) => `${exactSeconds(p.time)}\u00a0s पर hash`,
    hashMeans: (p) =>
      `कमांड लाइन पर “simulate” --until ${exactSeconds(p.time)}s के साथ यही hash देता है।`,
    revision: 'इंजन रिवीज़न',
    replicas: 'Replicas',
    start: (p) =>
      nouns === MONEY_NOUNS
        ? `वॉलेट ${nouns.formatAmount(p.initialValue)} से शुरू होता है।`
        : nouns.initialValue(p.initialValue),
    timeline: 'सिनेरियो ख़ुद क्या करता है',
    acts: 'Interventions, क्रम से',
    noActs: 'अभी कुछ नहीं।',
    act: {
      cut: (p) => `${formatSimTime(p.time)}: कट: ${p.cableNames}`,
      heal: (p) => `${formatSimTime(p.time)}: रिपेयर: ${p.cableNames}`,
      pay: (p) =>
        `${formatSimTime(p.time)}: ${p.clientName} का ${nouns.changeName('pay', p.amount)}`,
      check: (p) => `${formatSimTime(p.time)}: ${p.clientName} ने ${nouns.valueNoun} देखा`,
      fault: (p) => `${formatSimTime(p.time)}: ${p.faultText}`,
      add: (p) =>
        `${formatSimTime(p.time)}: ${p.clientName} का ${nouns.changeName('add', p.amount)}`,
      set: (p) =>
        `${formatSimTime(p.time)}: ${p.clientName} का ${nouns.changeName('write', p.amount)}`,
    },
    pinned:
      'शुरुआत का seed ऐसे चुना है कि leader नॉर्थ में हो। देरी और timeout उसी से निकलते हैं; रक़म और तय टैप हमारे हैं।',
    drawn: 'देरी और timeout seed से निकलते हैं।',
    another: 'दूसरा seed',
    notice: 'लाइसेंस और क्रेडिट',
    same: 'वही seed, वही interventions: हर मशीन पर वही hash।',
  },
  system: {
    link: 'किसी का शेयर किया लिंक पेस्ट कीजिए',
    open: 'खोलिए',
    file: 'फ़ाइल खोलिए',
    fileMeans: 'रन, सिनेरियो, या यहाँ से एक्सपोर्ट की हुई कोई भी फ़ाइल। यह इस डिवाइस से बाहर नहीं जाती।',
    stays: 'जब तक नई फ़ाइल ठीक न हो, पुराना चलता रहेगा।',
  },
  keys: {
    title: 'कीबोर्ड',
    on: 'एक बटन वाले शॉर्टकट',
    list: {
      enter: 'चमकता बटन',
      cuts: (p) => `काटिए: ${p.cutShortcuts}`,
      zero: 'सब रिपेयर',
      m: 'mode बदलिए',
      pay: `पहले / दूसरे फ़ोन से ${nouns.actionNoun}`,
      undo: 'Undo',
      redo: 'Redo',
      space: 'चलाना या रोकना',
      step: 'एक स्टेप पीछे / आगे',
      leap: 'पिछले / अगले जवाब या नए leader पर',
      a: 'ऑटो स्पीड',
      zoom: 'मैप बड़ा / छोटा',
      pan: 'बड़ा किया हुआ मैप खिसकाइए; माउस से: Shift और ड्रैग',
      whole: 'पूरा मैप',
      escape: 'बंद कीजिए, या कट छोड़ दीजिए',
    },
    clicker: 'क्लिकर, प्रोजेक्टर पर दिखाते समय',
    clicks: {
      next: 'आगे: चमकता बटन, या अगला इवेंट',
      back: 'उससे पहले वाला इवेंट',
      dark: 'स्क्रीन काली; किसी भी बटन से वापस',
      again: 'फिर शुरू से',
      leave: 'प्रेज़ेंटर व्यू बंद कीजिए',
    },
    names: { space: 'Space', enter: 'Enter', escape: 'Esc', home: 'Home' },
  },
});

/** Returns the messages, worded for the kind of value that the run stores, such as money. */
export const forValueKind = (subject: ValueSubject): PanelMessages =>
  panelMessages(valueNounsFor(subject));
export const hi = forValueKind('rupees');
