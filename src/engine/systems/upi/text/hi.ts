export const text = {
  // Story: name, tries and endings.
  name: 'UPI: पेंडिंग क्यों?',
  summary:
    'मीरा का बैंक पैसे काटता है (डेबिट), दिव्या का बैंक जमा करता है (क्रेडिट), और बीच का स्विच हर क़दम दर्ज करता है। Timeout हो, यानी जवाब समय पर न आए, तो यह मॉडल नतीजे का अंदाज़ा नहीं लगाता; असल में NPCI कुछ मर्चेंट पेमेंट को “deemed accepted” गिनता है। हर सर्विस के तीन replica और Raft की majority हमने चुने हैं। यह आसान मॉडल है, NPCI या किसी बैंक का नहीं।',
  about: 'एक पेमेंट, दो बैंक, एक स्विच। अगर बीच में एक बैंक timeout हो जाए तो?',
  why: 'यह मॉडल अंदाज़ा नहीं लगाता: अगर नतीजा पता न हो, तो फ़ोन पेंडिंग दिखाता है।',
  'try.way': 'एक पेमेंट का पूरा रास्ता',
  'try.way.see': 'मीरा का बैंक ₹300 काटता है, फिर दिव्या का बैंक जमा करता है।',
  'try.way.1': 'दोनों बैंकों ने कन्फ़र्म किया। अब जाकर फ़ोन कहता है: पेमेंट हुआ।',
  'try.pending': 'दिव्या का बैंक कटा हो, तब उसे पैसे भेजिए',
  'try.pending.see': 'पैसे कटते हैं, पर क्रेडिट timeout हो जाता है।',
  'try.pending.1': 'पेंडिंग: मीरा के पैसे कट गए। दिव्या को मिले या नहीं, किसी को नहीं पता।',
  'try.pending.2': 'केबल जुड़ गई। स्विच उसी idempotency key से retry करता है।',
  'try.returned': 'दिव्या का अपना बैंक कटा हो, तब उसका पेमेंट',
  'try.returned.see': 'बैंक ने पैसे काटे या नहीं? जवाब नहीं आता।',
  'try.returned.1': 'पेंडिंग। पैसे कटे हों या नहीं, स्विच reversal (पैसे लौटाना) माँगता है।',
  'try.returned.2': 'केबल जुड़ गई। Reversal की रिक्वेस्ट बैंक तक पहुँचती है।',
  'try.hasty': 'तुरंत रिफ़ंड क्यों नहीं?',
  'try.hasty.see': 'दिव्या का बैंक पैसे जमा करता है। सिर्फ़ उसका जवाब खो जाता है।',
  'try.hasty.1': 'Injected bug: स्विच ने timeout को “फ़ेल” मानकर मीरा को रिफ़ंड दे दिया।',
  'try.two-phase': 'Two-phase commit (2PC): पहले दोनों तैयार हों',
  'try.two-phase.see': 'मीरा का बैंक पैसे रोकता है। दिव्या के बैंक का वोट नहीं आता।',
  'try.two-phase.1': 'अभी कुछ commit नहीं हुआ, इसलिए स्विच बेफ़िक्र abort (रद्द) कर सकता है।',
  'end.balances': 'मीरा के पास {meera-balance}, दिव्या के पास {divya-balance} हैं।',
  'end.way': 'पेमेंट में {resolution-time} लगे।',
  'end.pending': '{resolution-time} बाद फ़ैसला हुआ, दोबारा पेमेंट किए बिना।',
  'end.returned': 'वही पेंडिंग, नतीजा अलग: {resolution-time} बाद पता चला कि पेमेंट नहीं हुआ।',
  'end.hasty': 'इसीलिए timeout का मतलब पेंडिंग है।',
  'end.two-phase': '{resolution-time} में abort हुआ: साफ़ मना, कोई पेंडिंग नहीं।',
  'end.no-payments': 'अभी किसी को कोई जवाब नहीं मिला।',
  'end.payments': 'पेमेंट: {payments}, इनमें पेंडिंग: {timed-out}।',
  'end.money-conserved': 'न एक रुपया बना, न ग़ायब हुआ।',
  'end.money-created': '{money-created} हवा से बन गए।',
  'end.money-lost': '{money-lost} ग़ायब हैं।',
  'said.1': '“एक UPI पेमेंट में 2.5 सेकंड लगते हैं।” (माना हुआ आँकड़ा।)',
  'measured.1': 'Latency, p50: {payment-median}। मॉडल में न PIN है, न ऐप, न कोर बैंकिंग सिस्टम।',
  'said.2': '“UPI two-phase commit करता है, और सब replica की हाँ चाहिए।”',
  'measured.2':
    'UPI में पहले डेबिट होता है, फिर क्रेडिट, और फ़ेल होने पर reversal; 2PC यहाँ तुलना के लिए है। इस मॉडल में हर क़दम Raft की majority कन्फ़र्म करती है: यह हमने चुना है, UPI का तथ्य नहीं।',

  // Controls: choices, sliders, views and readings.

  // Map: places, people, services, stages and calls.

  // Claims.
  'claim.successor-frees':
    '2PC, दोनों बैंकों के prepare करते ही coordinator का leader क्रैश: पैसे कितनी देर रुके रहे',
  'claim.alone-holds': 'वही क्रैश, अगर coordinator एक ही मशीन पर हो और 20 सेकंड बाद लौटे',
  'claim.alone-pending': 'अगर स्विच एक ही मशीन पर हो और कभी न लौटे: हमेशा पेंडिंग रहे पेमेंट',
};
