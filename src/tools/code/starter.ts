/**
 * Translates the comments in each challenge's starter code. They are instructions for the user, so
 * they are shown in the user's language.
 */
import type { Language } from '../../engine/internal.ts';
import type { ChallengeId } from '../model.ts';
import { findChallenge } from './protocol-draft.ts';

type Comment = readonly [hinglish: string, hindi: string];

const inLanguages = (...comments: Comment[]) => ({
  'hi-Latn': comments.map(([hinglish]) => hinglish),
  hi: comments.map(([, hindi]) => hindi),
});
const toDo = (hinglish: string, hindi: string): Comment => [
  `Aapka kaam: ${hinglish}`,
  `आपका काम: ${hindi}`,
];

const RAFT: Comment[] = [
  ['Raft, paper ke figure 2 wale naamon ke saath.', 'Raft, पेपर के figure 2 वाले नामों के साथ।'],
  [
    'Map aur test ko batata hai ki is replica ko kaise padhna hai.',
    'मैप और टेस्ट को बताता है कि इस replica को कैसे पढ़ना है।',
  ],
];
const LOG: Comment = [
  'Log node.list mein hai. Paper ki tarah, pehli entry ka index 1 hai.',
  'Log node.list में है। पेपर की तरह, पहली entry का index 1 है।',
];
const APPLY: Comment[] = [
  [
    'Committed entries ko wallet par apply karta hai, jo crash mein bachta hai, aur apne clients ko jawab deta hai.',
    'Committed entries को वॉलेट पर apply करता है, जो क्रैश में बचता है, और अपने क्लाइंट को जवाब देता है।',
  ],
  [
    'Forward ki hui request do baar aa sakti hai. Ek client ki ids hamesha badhti hain.',
    'आगे भेजी गई रिक्वेस्ट दो बार आ सकती है। एक क्लाइंट की ids हमेशा बढ़ती हैं।',
  ],
];

/**
 * The translated comments of each challenge. Each list has one string for each comment line of the
 * English starter code, in the same order.
 */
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
  'raft-election': inLanguages(
    ...RAFT,
    toDo(
      'bade term ka message aaye, toh yeh replica us term ka follower bane.',
      'बड़े term का मैसेज आए, तो यह replica उस term का follower बने।',
    ),
    toDo(
      'naye term mein candidate baniye, aur khud ko vote dijiye.',
      'नए term में candidate बनिए, और ख़ुद को वोट दीजिए।',
    ),
    toDo('ek term mein zyada se zyada ek vote dijiye.', 'एक term में ज़्यादा से ज़्यादा एक वोट दीजिए।'),
    toDo(
      'vote giniye, aur majority milne par becomeLeader chalaiye.',
      'वोट गिनिए, और majority मिलने पर becomeLeader चलाइए।',
    ),
    ['Yeh agle stage mein bhare jayenge.', 'ये अगले चरण में भरे जाएँगे।'],
  ),
  'raft-replication': inLanguages(
    ...RAFT,
    LOG,
    toDo(
      'figure 2 mein receiver ke steps 2 se 5. Commit ke liye commitUpTo chalaiye.',
      'figure 2 में receiver के स्टेप 2 से 5। Commit के लिए commitUpTo चलाइए।',
    ),
    toDo(
      'success par matchIndex aur nextIndex badhaiye.',
      'success पर matchIndex और nextIndex बढ़ाइए।',
    ),
    [
      'Follower mana kare, toh ek kadam peeche jaakar phir bhejiye.',
      'Follower मना करे, तो एक क़दम पीछे जाकर फिर भेजिए।',
    ],
    toDo(
      'sabse bada index dhoondhiye jo majority ke paas hai.',
      'सबसे बड़ा index ढूँढिए जो majority के पास है।',
    ),
    ...APPLY,
  ),
  'raft-restarts': inLanguages(
    ...RAFT,
    toDo(
      'yeh crash ke baad bhi chalta hai. Naye sire se sirf pehli baar shuru kijiye.',
      'यह क्रैश के बाद भी चलता है। नए सिरे से सिर्फ़ पहली बार शुरू कीजिए।',
    ),
    LOG,
    ...APPLY,
  ),
  'raft-commit': inLanguages(
    ...RAFT,
    toDo(
      'jis candidate se koi committed entry chhooti ho sakti hai, woh na jeete.',
      'जिस candidate से कोई committed entry छूटी हो सकती है, वह न जीते।',
    ),
    LOG,
    toDo(
      'majority ke paas pahunchi entry bhi overwrite ho sakti hai, jaise figure 8 mein.',
      'majority के पास पहुँची entry भी overwrite हो सकती है, जैसे figure 8 में।',
    ),
    ...APPLY,
  ),
};

export function localizedStarterCode(challenge: ChallengeId, language: Language): string {
  const { starter } = findChallenge(challenge)!;
  if (language === 'en') return starter;
  const comments = [...STARTER_COMMENTS[challenge][language]];
  return starter.replace(/\/\/ .*/g, () => `// ${comments.shift()}`);
}

/**
 * Returns true if `source` is the challenge's unchanged starter code. All languages are compared,
 * because the user may have switched language since opening the challenge.
 */
export const isStarterCode = (challenge: ChallengeId, source: string): boolean =>
  (['en', 'hi-Latn', 'hi'] as const).some(
    (language) => source === localizedStarterCode(challenge, language),
  );
