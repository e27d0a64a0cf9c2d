import type { SystemWords } from '../system.ts';
import { claimsIn } from './paytm/claims.ts';

export const says: SystemWords = {
  en: {
    name: 'A wallet that always answers',
    means:
      'This wallet never says “try later”. It pays from what your city knows, and finds out afterwards. As the episode tells Paytm’s wallet: a simplified model, not affiliated.',
    claims: claimsIn('en'),
  },
  'hi-Latn': {
    name: 'Wallet jo hamesha jawab de',
    means:
      'Yeh wallet kabhi “baad mein try kijiye” nahi kehta. Aapke sheher ko jitna pata hai, usi par payment kar deta hai; hisaab baad mein. Episode wale Paytm wallet ka aasaan model; Paytm se koi sambandh nahi.',
    claims: claimsIn('hi-Latn'),
  },
  hi: {
    name: 'वॉलेट जो हमेशा जवाब दे',
    means:
      'यह वॉलेट कभी “बाद में आइए” नहीं कहता। आपके शहर को जितना पता है, उसी पर पेमेंट कर देता है; हिसाब बाद में। एपिसोड वाले Paytm वॉलेट का आसान मॉडल; Paytm से कोई संबंध नहीं।',
    claims: claimsIn('hi'),
  },
};
