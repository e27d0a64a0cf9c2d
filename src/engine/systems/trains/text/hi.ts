export const text = {
  // Story: name, tries and endings.
  name: 'स्टेशन के बोर्ड',
  summary:
    'एक केबल पर पाँच बोर्ड, हर एक का अपना replica, यानी डेटा की एक कॉपी। अगर network partition हो (नेटवर्क कटे), तो नॉर्थ या तो मना करेगा (CP), या पुरानी वैल्यू देगा: stale read (AP)। नया समय किसी भी mode में पता नहीं चलेगा।',
  about: 'Network partition में बोर्ड मना करे, या stale read का जोखिम ले?',
  why: 'सही जवाब, वरना मना: ग़लत प्लेटफ़ॉर्म बताने से जवाब न देना बेहतर है।',
  'try.wait': 'CP: लाइन काटिए, और बोरीवली का बोर्ड देखिए',
  'try.wait.see': 'बोरीवली का replica majority तक नहीं पहुँच सकता।',
  'try.wait.1': 'बोरीवली में कबीर का read मना हुआ: consistency बची, availability टूटी।',
  'try.guess': 'AP: हर बोर्ड को जवाब देने दीजिए',
  'try.guess.see': 'बोरीवली वही वैल्यू दिखाता है जो उसे आख़िरी बार मिली थी।',
  'try.guess.1': 'कबीर को तुरंत जवाब मिला, पर वैल्यू पुरानी थी: यह stale read है।',
  'try.say-how-old': 'Bounded staleness: 10 सेकंड से पुराना नहीं',
  'try.say-how-old.see': 'बोरीवली यह भी बताता है कि वैल्यू कितनी पुरानी हो सकती है।',
  'try.say-how-old.1': 'कबीर को जवाब मिला, और यह भी कि वह कितना stale हो सकता है।',
  'try.say-how-old.2': '10 सेकंड बाद हर replica मना करता है, साउथ में भी: शायद उधर write हुआ हो।',
  'try.control': 'CP: इस बार कंट्रोल रूम को अलग कीजिए',
  'try.control.see': 'majority दादर से आगे है, पर वहाँ नया समय नहीं पहुँचता।',
  'try.control.1': 'कबीर को पुरानी ख़बर मिली, पर stale read नहीं: नया write commit ही नहीं हुआ।',
  'end.bounded':
    'कटी हुई तरफ़ {minority-reads} read हुए। {minority-reads-ok} का जवाब staleness के साथ मिला। {minority-reads-refused} मना हुए, क्योंकि वैल्यू ज़्यादा पुरानी थी।',
  'end.control':
    'कंट्रोल रूम ने {minority-writes} बार नया समय भेजा; एक भी write commit नहीं हुआ। दादर से आगे बोर्ड consistent रहे, पर ख़बर पुरानी थी।',
  'end.no-reads': 'अभी तक किसी कटे हुए बोर्ड पर read नहीं हुआ।',
  'end.unavailable':
    'कटी हुई तरफ़ availability टूटी: {minority-reads} बार read हुआ, एक बार भी जवाब नहीं मिला।',
  'end.available':
    'कटी हुई तरफ़ availability बनी रही: {minority-reads} बार read हुआ, हर बार जवाब मिला। Stale reads: {minority-stale-reads}।',
  'end.mixed':
    'कटी हुई तरफ़ {minority-reads} बार read हुआ। मना हुए: {minority-reads-refused}। Stale reads: {minority-stale-reads}।',
  'said.1': '“Consistency: सबको एक ही समय पर एक ही डेटा दिखता है।”',
  'measured.1':
    'पूरा सच नहीं। Linearizable: किसी ने एक वैल्यू पढ़ ली, तो फिर किसी को उससे पुरानी नहीं मिलती। Stale reads: {reads-ok} में से {stale-reads}।',
  'said.2': '“Availability: सिस्टम का कोई न कोई हिस्सा चलता रहे।”',
  'measured.2':
    'CAP इससे ज़्यादा माँगता है: हर चालू replica जवाब दे। {reads} read में से {reads-ok} का जवाब मिला।',
  'said.3': '“Partition यानी कोई मशीन बंद हो गई।”',
  'measured.3': 'नहीं: replica चालू हैं, पर एक-दूसरे तक पहुँच नहीं पाते। अब तक partition: {partition-time}।',

  // Controls: choices, sliders, views and readings.
  'choice.cp.gloss': 'मना संभव',
  'choice.ap.gloss': 'जवाब ज़रूर',
  'choice.tunable.gloss': 'R, W चुनिए',
  'choice.say-how-old': 'Bounded',
  'choice.say-how-old.gloss': '10 s तक stale',
  'view.boards.expected': 'अगली ट्रेन',
  'view.boards.platform': 'प्लेटफ़ॉर्म',
  'reading.blank-boards': 'Read मना',
  'reading.blank-boards.gloss': 'यात्री ने बोर्ड देखा, पर जवाब नहीं मिला।',
  'reading.stale-reads': 'Stale read',
  'reading.stale-reads.gloss': 'नई वैल्यू पक्की होने के बाद भी बोर्ड ने पुरानी दिखाई।',
  'reading.worst-staleness': 'सबसे पुराना',
  'reading.worst-staleness.gloss': 'पढ़ते समय कोई वैल्यू ज़्यादा से ज़्यादा कितनी देर से stale थी।',
  'reading.lost-announcements': 'Lost write',
  'reading.lost-announcements.gloss':
    'घोषणा पक्की हुई, फिर उसे ऐसी घोषणा ने मिटा दिया जिसे उसका पता नहीं था।',

  // Map: places, people, services, stages and calls.
  'person.announcer': 'अनाउंसर',
  'person.churchgate-#': 'चर्चगेट यात्री #',
  'person.mumbai-central-#': 'मुंबई सेंट्रल यात्री #',
  'person.dadar-#': 'दादर यात्री #',
  'person.andheri-#': 'अंधेरी यात्री #',
  'person.borivali-#': 'बोरीवली यात्री #',
  'value.boards.expected': '# मिनट',
  'write.boards.expected': '# मिनट अनाउंस',
  'read.boards.expected': 'देखिए',
  'noun.boards.expected': 'अनाउंसमेंट',

  // Claims.
  'claim.whole-cp-answered': 'CP, बिना partition: read जिनका जवाब मिला',
  'claim.whole-cp-behind': 'CP, बिना partition: stale reads',
  'claim.whole-ap-answered': 'AP, बिना partition: read जिनका जवाब मिला',
  'claim.whole-ap-slowest': 'AP, बिना partition: read की सबसे ज़्यादा latency',
  'claim.whole-ap-behind': 'AP, बिना partition: stale reads',
  'claim.cut-cp-north-asked': 'Partition के दौरान नॉर्थ के read',
  'claim.cut-cp-north-answered': 'CP: उनमें से कितनों का जवाब मिला',
  'claim.cut-cp-south-answered': 'CP: उस दौरान साउथ के read जिनका जवाब मिला',
  'claim.cut-ap-north-answered': 'AP: partition के दौरान नॉर्थ के read जिनका जवाब मिला',
  'claim.cut-ap-north-behind': 'AP: उनमें से stale reads',
  'claim.cut-ap-north-oldest': 'AP: सबसे पुराना जवाब कितनी देर से stale था',
  'claim.dark-north-answered': 'Bounded staleness: partition के दौरान नॉर्थ के read जिनका जवाब मिला',
  'claim.dark-north-oldest': 'Bounded staleness: replica के अपने हिसाब से सबसे पुराना जवाब',
  'claim.dark-older-than-told': 'Bounded staleness: जवाब जो बताए गए समय से ज़्यादा पुराने निकले',
  'claim.platform-ap-taken':
    'AP: साउथ में “प्लेटफ़ॉर्म 4” और नॉर्थ में “प्लेटफ़ॉर्म 6”, इनमें से कितने write माने गए',
  'claim.platform-ap-six': 'AP, last write wins: रिपेयर के एक सेकंड बाद कितने replica पर 6 है',
  'claim.platform-ap-lost': 'AP, last write wins: प्लेटफ़ॉर्म 4 के write जो कन्फ़र्म हुए, फिर खो गए',
  'claim.platform-cp-refused': 'CP: प्लेटफ़ॉर्म के कितने write मना हुए',
  'claim.platform-cp-four': 'CP: रिपेयर के एक सेकंड बाद कितने replica पर 4 है',
  'claim.control-cp-answered': 'CP, कंट्रोल रूम अलग: पहले सेकंड के बाद दादर से आगे के read जिनका जवाब मिला',
  'claim.control-cp-behind': 'CP, कंट्रोल रूम अलग: वहाँ के stale reads',
  'claim.control-cp-announced': 'CP, कंट्रोल रूम अलग: उसके कितने write commit हुए',
};
