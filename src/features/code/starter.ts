/** The comments of starter code are instructions, so they come in the user's language. */
import type { ChallengeId, Language } from '../../engine/internal.ts';
import { challengeOf } from './draft.ts';

/** One line for each comment of the English starter, in order. */
export const STARTER_COMMENTS: Record<ChallengeId, Record<Exclude<Language, 'en'>, string[]>> = {
  'always-answer': {
    'hi-Latn': [
      'Paanch replicas yahi chalate hain, apni-apni copy par.',
      'Aapka kaam: request ko `stored` par apply kijiye,',
      'nateeja put kijiye, aur wahi reply mein dijiye.',
    ],
    hi: [
      'पाँच replicas यही चलाते हैं, अपनी-अपनी कॉपी पर।',
      'आपका काम: रिक्वेस्ट को `stored` पर apply कीजिए,',
      'नतीजा put कीजिए, और वही reply में दीजिए।',
    ],
  },
  converge: {
    'hi-Latn': [
      'Aapka kaam: doosron ko bataiye ki is replica ke paas kya hai.',
      'Timer sirf ek baar chalta hai.',
      'Aapka kaam: tay kijiye ki kaun-sa version rakhna hai.',
    ],
    hi: [
      'आपका काम: दूसरों को बताइए कि इस replica के पास क्या है।',
      'टाइमर सिर्फ़ एक बार चलता है।',
      'आपका काम: तय कीजिए कि कौन-सा version रखना है।',
    ],
  },
  'never-wrong': {
    'hi-Latn': [
      'Aapka kaam: saare faisle ek hi replica se karwaiye.',
      'Reply wahi replica kar sakta hai jiske paas request aayi thi.',
    ],
    hi: [
      'आपका काम: सारे फ़ैसले एक ही replica से करवाइए।',
      'जवाब वही replica दे सकता है जिसके पास रिक्वेस्ट आई थी।',
    ],
  },
  'survive-a-crash': {
    'hi-Latn': [
      'Yahan clients sirf read aur overwrite karte hain, payment nahi.',
      'Aapka kaam: reply se pehle pakka kijiye ki `result` baad ki har majority ko milega.',
    ],
    hi: [
      'यहाँ ग्राहक सिर्फ़ read और overwrite करते हैं, पेमेंट नहीं।',
      'आपका काम: जवाब से पहले पक्का कीजिए कि `result` बाद की हर majority को मिलेगा।',
    ],
  },
  'beat-cap': {
    'hi-Latn': [
      'Ek hi primary sab tay karta hai aur backups ko copy bhejta hai. Failover nahi hai.',
    ],
    hi: ['एक ही primary सब तय करता है और backups को कॉपी भेजता है। Failover नहीं है।'],
  },
};

export function starterOf(challenge: ChallengeId, language: Language): string {
  const { starter } = challengeOf(challenge)!;
  if (language === 'en') return starter;
  const comments = [...STARTER_COMMENTS[challenge][language]];
  return starter.replace(/\/\/ .*/g, () => `// ${comments.shift()}`);
}

/** In any language, because the user may have switched since opening it. */
export const isStarter = (challenge: ChallengeId, source: string): boolean =>
  (['en', 'hi-Latn', 'hi'] as const).some((language) => source === starterOf(challenge, language));
