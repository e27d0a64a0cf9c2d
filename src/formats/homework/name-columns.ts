/** Finds the student's name among a class list's columns, which may also name parents, teachers and colleges. */

/** Matches whole words in any script, where `\b` knows only ASCII. */
const words = (pattern: string): RegExp =>
  new RegExp(
    `(?<![\\p{L}\\p{M}@])(?:${pattern.replace(/\s*\n\s*/g, '')})(?![\\p{L}\\p{M}@])`,
    'iu',
  );

const STUDENT = `students?|candidate|participant|learner|applicant|pupil|child|vidyarthi|chh?atra
  |छात्रा?|विद्यार्थी|परीक्षार्थी|अभ्यर्थी`;
export const NAME = words('(?:first|last|full|sur|student)?names?|naam|नाम|उपनाम|सरनेम');
export const IDENTITY = words(
  `${STUDENT}|roll|e-?mail|user ?name|(?<!\\.)id|रोल|अनुक्रमांक|क्रमांक|ईमेल`,
);
const OF_STUDENT = words(STUDENT);
const FIRST_NAME = words('(?:first|given|middle) ?names?|pehla naam|(?:पहला|प्रथम|मध्य) नाम');
const LAST_NAME = words('(?:last|family|sur) ?names?|सरनेम|उपनाम|(?:अंतिम|कुल) नाम');
const FULL_NAME = words('full ?name|poora|pura|पूरा');

const OTHER_PERSON = words(
  `(?:father|mother|parent|guardian|husband|spouse|teacher|faculty|instructor|professor|tutor|mentor|guide|partner)s?(?:name)?
  |pita|mata|abhibhavak|shikshak|पिता(?:जी)?|माता(?:जी)?|माँ|पति|अभिभावक|संरक्षक|शिक्षक|शिक्षिका|अध्यापक|अध्यापिका`,
);
/** These rule out a name, but not an identifier: a "College ID" is the student's. */
const THING = words(
  `(?:group|team|college|school|institute|institution|university|department|branch|course|class|section|project
  |assignment|quiz|task|file|user)s?|vidyalaya|(?:महा|विश्व)?विद्यालय|क[ॉा]लेज|स्कूल|संस्थान|संस्था|टीम|समूह|कक्षा`,
);
/** What follows the subject of a heading, as in "Name (as in school records)" or "Name and class". */
const ASIDE = /(?<=name|naam|नाम) ?(?:\( ?(?:as|in|with|same)|as|in|and|with|&|,)(?![a-z]).*/i;
/** Words that do not say whose name it is. */
const NEUTRAL = new RegExp(
  words(
    `${STUDENT}|${NAME.source}|first|given|middle|last|family|full|recipient|your|what|is|please|enter|write|type|the|of|s
    |k[ai]|aapka|apna|poora|pura|pehla|का|की|आपका|अपना|पूरा|पहला|प्रथम|मध्य|अंतिम|कुल|क्या|है|लिखें|लिखिए`,
  ),
  'giu',
);
/** Columns that a quiz adds for each question, in Google Forms and in Microsoft Forms. */
const ABOUT_A_QUESTION = /\[(score|feedback)\]$|^(points|feedback) - /i;

export interface NameColumns {
  /** The groups of columns that may hold a student's name, or else identify them. The likeliest is first. */
  readonly choices: readonly (readonly number[])[];
  /** Every column that is headed as a name, or as another person. */
  readonly named: readonly number[];
  /** False if no heading plainly says that it is the student's name. */
  readonly isCertain: boolean;
}

export function nameColumnsOf(header: readonly string[], linkColumn: number): NameColumns {
  const all = header.flatMap((cell, at) => {
    const heading = cell.replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ').replace(ASIDE, '');
    return at === linkColumn || ABOUT_A_QUESTION.test(cell) ? [] : { at, heading };
  });
  type Columns = typeof all;
  const having = (word: RegExp, among: Columns) => among.filter((one) => word.test(one.heading));
  const lacking = (word: RegExp, among: Columns) => among.filter((one) => !word.test(one.heading));
  const isPlain = ({ heading }: Columns[number]) => !/\p{L}/u.test(heading.replace(NEUTRAL, ''));

  // Canvas heads its names "Student".
  const named = all.filter(
    (one) => NAME.test(one.heading) || (OF_STUDENT.test(one.heading) && isPlain(one)),
  );
  // A sheet may repeat "First name" for a parent, under a heading of its own.
  const possible = lacking(THING, lacking(OTHER_PERSON, named)).filter(
    (one, i, some) =>
      ![FIRST_NAME, LAST_NAME].some((word) => word.test(one.heading)) ||
      some.findIndex(({ heading }) => heading === one.heading) === i,
  );
  // A word that we do not know may be another owner, as in "Warden name".
  const own = possible.some(isPlain) ? possible.filter(isPlain) : possible;
  const last = having(LAST_NAME, own);
  const first = having(FIRST_NAME, lacking(LAST_NAME, own));
  const others = lacking(FIRST_NAME, lacking(LAST_NAME, own));
  const whole = [...having(OF_STUDENT, others), ...lacking(OF_STUDENT, others)];
  const parts = [...(first.length > 0 ? first : lacking(FULL_NAME, whole.slice(0, 1))), ...last];
  const wholes = whole.map((one) => [one]);
  const isComplete = last.length > 0 && parts.length > last.length;
  const groups = [
    ...(isComplete ? [parts, ...wholes] : [...wholes, parts]),
    lacking(OTHER_PERSON, having(IDENTITY, all)),
  ];
  return {
    choices: groups.filter(({ length }) => length > 0).map((group) => group.map(({ at }) => at)),
    named: [...named, ...having(OTHER_PERSON, all)].map(({ at }) => at),
    isCertain: possible.every(isPlain),
  };
}
