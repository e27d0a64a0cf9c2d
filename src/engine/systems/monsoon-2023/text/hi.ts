export const text = {
  // Story: name, tries and endings.
  name: 'मुंबई में मानसून',
  about: 'मुंबई में दो केबल टूट जाती हैं, और ऑपरेटर दो बार mode बदलता है।',

  // Claims.
  'claim.detour': 'एक केबल कटी: पहले सेकंड के बाद जो requests मना हुईं या time out हुईं',
  'claim.before-ap': 'AP पर जाने से पहले: ऑर्डर में violations',
  'claim.story-andheri': '05:00 से 10:00 तक AP: अंधेरी में ऑर्डर की availability',
  'claim.story-elsewhere': '05:00 से 10:00 तक AP: बाक़ी जगहों में ऑर्डर की सबसे कम availability',
  'claim.story-violations': '05:00 से 10:00 तक AP: ऑर्डर में violations',
  'claim.story-lost': '05:00 से 10:00 तक AP: confirm होने के बाद खो गए writes',
  'claim.story-converged': '05:00 से 10:00 तक AP: आख़िरी मरम्मत के बाद भी replicas converge नहीं हुए',
  'claim.story-pay-andheri': '05:00 से 10:00 तक AP: अंधेरी में पेमेंट (हमेशा CP) की availability',
  'claim.story-pay-violations': '05:00 से 10:00 तक AP: पेमेंट (हमेशा CP) में violations',
  'claim.hands-off-andheri': 'पूरे समय CP: अंधेरी में ऑर्डर की availability',
  'claim.hands-off-elsewhere': 'पूरे समय CP: बाक़ी जगहों में ऑर्डर की सबसे कम availability',
  'claim.hands-off-violations': 'पूरे समय CP: ऑर्डर में violations',
  'claim.hands-off-lost': 'पूरे समय CP: confirm होने के बाद खो गए writes',
  'claim.hands-off-converged': 'पूरे समय CP: आख़िरी मरम्मत के बाद भी replicas converge नहीं हुए',
  'claim.hands-off-pay-andheri': 'पूरे समय CP: अंधेरी में पेमेंट (हमेशा CP) की availability',
  'claim.hands-off-pay-violations': 'पूरे समय CP: पेमेंट (हमेशा CP) में violations',
  'claim.stay-andheri': '05:00 से 15:00 तक AP: अंधेरी में ऑर्डर की availability',
  'claim.stay-elsewhere': '05:00 से 15:00 तक AP: बाक़ी जगहों में ऑर्डर की सबसे कम availability',
  'claim.stay-violations': '05:00 से 15:00 तक AP: ऑर्डर में violations',
  'claim.stay-lost': '05:00 से 15:00 तक AP: confirm होने के बाद खो गए writes',
  'claim.stay-converged': '05:00 से 15:00 तक AP: आख़िरी मरम्मत के बाद भी replicas converge नहीं हुए',
  'claim.stay-pay-andheri': '05:00 से 15:00 तक AP: अंधेरी में पेमेंट (हमेशा CP) की availability',
  'claim.stay-pay-violations': '05:00 से 15:00 तक AP: पेमेंट (हमेशा CP) में violations',
  'claim.forward-andheri': 'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: अंधेरी में ऑर्डर की availability',
  'claim.forward-elsewhere':
    'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: बाक़ी जगहों में ऑर्डर की सबसे कम availability',
  'claim.forward-lost': 'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: confirm होने के बाद खो गए writes',
  'claim.forward-converged':
    'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: आख़िरी मरम्मत के बाद भी replicas converge नहीं हुए',
  'claim.forward-pay-andheri':
    'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: अंधेरी में पेमेंट (हमेशा CP) की availability',
  'claim.forward-pay-violations': 'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: पेमेंट (हमेशा CP) में violations',
  'claim.forward-regressions': 'पूरे समय AP, ऑर्डर सिर्फ़ आगे बढ़ता है: reads जिनमें ऑर्डर पीछे गया',
};
