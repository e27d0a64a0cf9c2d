export const text = {
  // Story: name, tries and endings.
  name: 'लाइक और लिस्ट',
  summary:
    'तीन शहर CRDT, यानी मर्ज होने वाला डेटा, शेयर करते हैं: लाइक का काउंटर, शॉपिंग लिस्ट और एक पेज। Network partition में भी हर replica write लेता है, और रिपेयर के बाद सब converge करते हैं, यानी एक जैसे हो जाते हैं। पर इससे एक सीट का दो बार बिकना नहीं रुकता।',
  about: 'तीन शहर CRDT से लाइक गिनते हैं। क्या एक-दूसरे से पूछना ज़रूरी है?',
  why: 'जवाब ज़रूर मिलता है, और कोई लाइक नहीं खोता: हर replica की गिनती बाद में मर्ज होती है।',
  'try.alone': 'Partition: तीनों शहर अलग कीजिए',
  'try.alone.see': 'हर replica गिनता रहता है, पर सिर्फ़ अपने शहर के लाइक।',
  'try.together': 'Counter CRDT: 6 सेकंड अलग, फिर रिपेयर',
  'try.together.see': 'हर replica सिर्फ़ अपने शहर के लाइक गिनता है।',
  'try.together.1': 'रिपेयर हो गया: PN-Counter हर शहर की गिनती जोड़कर मर्ज करता है।',
  'try.later-wins': 'वही partition, last write wins के साथ',
  'try.later-wins.see': 'हर replica सिर्फ़ अपने शहर के लाइक गिनता है।',
  'try.later-wins.1': 'रिपेयर हो गया: सिर्फ़ सबसे नए टाइमस्टैम्प वाली गिनती बचती है।',
  'try.list': 'Set CRDT: मुंबई में candles हटाइए, दिल्ली में जोड़िए',
  'try.list.see': 'मीरा लिस्ट में candles जोड़ती है।',
  'try.list.1': 'Network partition: मीरा और कबीर को एक-दूसरे के बदलाव नहीं दिखते।',
  'try.list.2': 'रिपेयर हो गया: replica अपनी लिस्ट मर्ज करते हैं।',
  'try.page': 'Text CRDT: दो शहरों से एक पेज पर लिखिए',
  'try.page.see': 'मीरा और कबीर को एक-दूसरे की लाइन नहीं दिखती।',
  'try.page.1': 'रिपेयर हो गया: sequence CRDT (Fugue) दोनों के पेज मर्ज करता है।',
  'try.seats': 'जहाँ CRDT काफ़ी नहीं: आख़िरी सीटें बेचिए',
  'try.seats.see': 'हर शहर वही 90 सीटें अपने लोगों को बेच रहा है।',
  'try.seats.1': 'रिपेयर हो गया: replica converge हुए, पर माइनस में। Escrow इसे रोकता है।',
  'end.diverged':
    'कन्फ़र्म हुए लाइक: {likes-ok}। हर replica की गिनती अलग है: {likes-lowest} से {likes-highest} तक।',
  'end.converged': 'तीनों replica {likes-highest} पर converge हुए। कोई लाइक नहीं खोया।',
  'end.converged-lost':
    'तीनों replica {likes-highest} पर converge हुए, जबकि {likes-ok} लाइक कन्फ़र्म हुए थे। Lost writes: {likes-lost}।',
  'end.list': '3 में से {lists-with-candles} शहर की लिस्ट में candles हैं।',
  'end.add-wins': 'OR-Set में add और remove साथ हों, तो add जीतता है।',
  'end.page': '3 में से {pages-with-both-lines} शहर के पेज पर दोनों लाइनें पूरी हैं।',
  'end.sold': '90 सीटों में से {seats-sold} बिकीं।',
  'end.oversold': '90 सीटें {seats-sold} लोगों को बिक गईं: {seats-oversold} को सीट नहीं मिलेगी।',
  'end.likes': 'कन्फ़र्म हुए लाइक: {likes-ok}, खोए: 0।',
  'end.likes-lost': 'कन्फ़र्म हुए लाइक: {likes-ok}, खोए: {likes-lost}।',
  'said.1': '“CRDT हो, तो conflict ख़ुद सुलझ जाते हैं।”',
  'measured.1':
    'Replica converge तो करते हैं, पर “कोई सीट दो बार न बिके” जैसा invariant टूट सकता है। 90 सीटों में से {seats-sold} बिकीं।',

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.

  // Claims.
  'claim.likes-answered': 'लाइक जिनका जवाब समय पर मिला, हर शहर में',
  'claim.likes-apart': 'रिपेयर से ठीक पहले: दूसरे शहरों के लाइक जो replica के पास नहीं हैं',
  'claim.likes-agree': 'रिपेयर के बाद replica कितनी देर में converge हुए',
  'claim.likes-lost': 'PN-Counter: कन्फ़र्म हुए लाइक जो आख़िर में खो गए',
  'claim.likes-lost-lww': 'वही गिनती, last write wins के साथ',
  'claim.list-kept': 'OR-Set: रिपेयर के बाद कितने replica की लिस्ट में दीये और लैंप हैं, मिठाई नहीं',
  'claim.list-versions': 'Siblings: रिपेयर के बाद लता को लिस्ट के कितने वर्शन दिखते हैं',
  'claim.list-back': 'Siblings: जब लता ने हर वर्शन की सब चीज़ें रखीं, तो कितने replica में मिठाई लौट आई',
  'claim.page-whole': 'Sequence CRDT: कितने replica के पेज पर तीनों शब्द पूरे हैं, एक ही क्रम में',
  'claim.page-backwards': 'वही गिनती, अगर हर शब्द आख़िरी अक्षर से उल्टा लिखा जाए',
  'claim.seats-left': 'Partition में तीनों शहरों की बिक्री के बाद 90 में से बची सीटें',
  'claim.seats-shared-sold': 'Escrow: कितनी सीटें बिकीं, अगर हर शहर के पास अपनी 30 हों',
  'claim.seats-one-city': 'वही गिनती, अगर सिर्फ़ मुंबई ख़रीदे: 60 सीटें ख़ाली रहती हैं',
};
