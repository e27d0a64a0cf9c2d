/**
 * Finds the columns of a class list that hold the student's name. Other columns may hold the names
 * of parents, teachers or colleges.
 *
 * Headings are matched against word lists in English, Hinglish and Hindi. A heading that refers to
 * another person or to a thing is ruled out. The remaining columns are preferred in this order:
 * - A pair of columns for the first and last name.
 * - A column for the whole name.
 * - An identifier, such as a roll number or an email address.
 */

/**
 * Builds a regular expression that matches whole words in any script. `\b` would work only for
 * ASCII.
 */
const words = (pattern: string): RegExp =>
  new RegExp(
    `(?<![\\p{L}\\p{M}@])(?:${pattern.replace(/\s*\n\s*/g, '')})(?![\\p{L}\\p{M}@])`,
    'iu',
  );

const STUDENT = `students?|candidate|participant|learner|applicant|pupil|child|trainee|attendee|respondent|vidyarthi|chh?atra
  |छात्रा?|विद्यार्थी|परीक्षार्थी|अभ्यर्थी`;
/** Matches a word for "name" in a column's heading. */
export const NAME_HEADING_PATTERN = words(
  '(?:first|last|full|sur|student)?names?|naam|नाम|उपनाम|सरनेम',
);
/**
 * Matches a word for "student", or for an identifier such as a roll number, in a column's heading.
 */
export const IDENTITY_HEADING_PATTERN = words(
  `${STUDENT}|roll|e-?mail|user ?name|(?<!\\.)id|identifier|रोल|अनुक्रमांक|क्रमांक|ईमेल`,
);
const OF_STUDENT = words(STUDENT);
const FIRST_NAME = words('(?:first|given|middle) ?names?|pehla naam|(?:पहला|प्रथम|मध्य) नाम');
const LAST_NAME = words('(?:last|family|sur) ?names?|सरनेम|उपनाम|(?:अंतिम|कुल) नाम');
const FULL_NAME = words('full ?name|poora|pura|पूरा');

const OTHER_PERSON = words(
  `(?:father|mother|parent|guardian|husband|spouse|teacher|faculty|instructor|professor|tutor|mentor|guide|partner
  |dad|daddy|papa|pappa|mum|mummy|mom|mommy|mama|mamma|grand(?:father|mother|parent)|wife|brother|sister|sibling|uncle|aunt
  |relative|carer|caregiver|nominee|friend|lecturer|prof|principal|hod|supervisor|advis[eo]r|coordinator|examiner)s?(?:name)?
  |(?:son|daughter|care) of|[sdwc]/o|(?:pita|mata|guru)a?(?:ji)?|maa|pati|patni|walid|sanrakshak|adhyapak|adhyapika|shikshika
  |पापा|मम्मी|मां|पत्नी|पालक|वालिद|पैरेंट|गार्जियन|टीचर|गुरु(?:जी)?|प्राध्यापक|प्राचार्य|प्रधानाचार्य|मार्गदर्शक
  |abhibhaa?vak|shikshak|पिता(?:जी)?|माता(?:जी)?|माँ|पति|अभिभावक|संरक्षक|शिक्षक|शिक्षिका|अध्यापक|अध्यापिका`,
);
/**
 * Matches words for things rather than people. A column with such a word in its heading does not
 * hold the student's name. It may still identify the student, as "College ID" does.
 */
const THING = words(
  `(?:group|team|college|school|institute|institution|university|department|branch|course|class|section|project
  |assignment|quiz|task|file|user|company|organi[sz]ation|hostel|subject|topic|exam|program(?:me)?|app|repo(?:sitory)?
  |scenario|village|city|district)s?|(?:maha|vishwa)?vidyalaya?|pariyojana|परियोजना|प्रोजेक्ट|ग्रुप|विषय|विभाग|ग[ाँं]+व
  |(?:महा|विश्व)?विद्यालय|क[ॉा]लेज|स्कूल|संस्थान|संस्था|टीम|समूह|कक्षा`,
);
/**
 * Matches a remark that follows the word "name" in a heading, as in "Name (as in school records)"
 * or "Name and class".
 */
const ASIDE = /(?<=name|naam|नाम) ?(?:\( ?(?:as|in|with|same)|as|in|and|with|&|,)(?![a-z]).*/i;
/** Matches a negated remark in a heading, such as "(not father's)" in "Name (not father's)". */
const DENIAL = new RegExp(
  `\\([^()]*${words("not|don['’]t|nahi?n?|नहीं").source}[^()]*\\)|[,;:–-] *(?:not|do not|don['’]t) .*`,
  'giu',
);
/**
 * Captures the person whom a name belongs to, as in "Warden's name", "Name of the warden" and
 * "Warden ka naam".
 */
const OWNER =
  /([\p{L}\p{M}]+)(?:['’]s (?:\w+ )?name| (?:k[ai]|का|की) (?:\S+ )?(?:naam|नाम))|name of (?:the |your )?(.+)/iu;
const OF_WRITER = words(`${STUDENT}|your|aapka|apna|आपका|अपना`);
/** Words that can appear in a heading without suggesting that the name is somebody else's. */
const NEUTRAL = new RegExp(
  words(
    `${STUDENT}|${NAME_HEADING_PATTERN.source}|first|given|middle|last|family|full|recipient|your|what|is|please|enter|write|type|the|of|s
    |k[ai]|aapka|apna|poora|pura|pehla|का|की|आपका|अपना|पूरा|पहला|प्रथम|मध्य|अंतिम|कुल|क्या|है|लिखें|लिखिए`,
  ),
  'giu',
);
/**
 * Matches the headings of the extra columns that Google Forms and Microsoft Forms add for each
 * question of a quiz.
 */
const ABOUT_A_QUESTION = /\[(score|feedback)\]$|^(points|feedback) - /i;

export interface NameColumns {
  /**
   * The groups of column indexes that may hold a student's name or identifier, with the likeliest
   * group first.
   */
  readonly choices: readonly (readonly number[])[];
  /** The indexes of all columns whose heading mentions a name or another person. */
  readonly named: readonly number[];
  /**
   * True if the candidate columns certainly hold the student's name, because their headings contain
   * only `NEUTRAL` words.
   */
  readonly isCertain: boolean;
}

export function findNameColumns(header: readonly string[], linkColumn: number): NameColumns {
  const all = header.flatMap((cell, at) => {
    const heading = cell
      .replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ')
      .replace(DENIAL, '')
      .replace(ASIDE, '');
    return at === linkColumn || ABOUT_A_QUESTION.test(cell) ? [] : { at, heading };
  });
  type Columns = typeof all;
  const having = (word: RegExp, among: Columns) =>
    among.filter((column) => word.test(column.heading));
  const lacking = (word: RegExp, among: Columns) =>
    among.filter((column) => !word.test(column.heading));
  const isNeutral = (text: string) => !/\p{L}/u.test(text.replace(NEUTRAL, ''));
  const isPlain = ({ heading }: Columns[number]) => isNeutral(heading);
  const isOwn = ({ heading }: Columns[number]) => {
    const subject = heading.replace(/\(.*\)/, '');
    return isNeutral(OF_WRITER.test(subject) ? subject : heading);
  };
  const hasOtherOwner = ({ heading }: Columns[number]) => {
    const owner = OWNER.exec(heading)?.slice(1).join('') ?? '';
    return !isNeutral(owner) && !OF_STUDENT.test(owner);
  };
  const identity = lacking(OTHER_PERSON, having(IDENTITY_HEADING_PATTERN, all));

  // Also accept a heading such as "Student", which lacks the word "name". The learning platform
  // Canvas uses that heading for its column of names.
  const named = all.filter(
    (column) =>
      NAME_HEADING_PATTERN.test(column.heading) ||
      (OF_STUDENT.test(column.heading) && isPlain(column)),
  );
  // A sheet may have a second "First name" or "Last name" column for a parent, so keep only the
  // first column with such a heading.
  const possible = lacking(THING, lacking(OTHER_PERSON, named)).filter(
    (column, i, candidates) =>
      ![FIRST_NAME, LAST_NAME].some((word) => word.test(column.heading)) ||
      candidates.findIndex(({ heading }) => heading === column.heading) === i,
  );
  // Prefer headings that clearly ask for the student's own name. A heading with an unknown word may
  // refer to another person, as in "Warden name".
  const own = possible.some(isOwn)
    ? possible.filter(isOwn)
    : possible.filter((column) => identity.length === 0 || !hasOtherOwner(column));
  const last = having(LAST_NAME, own);
  const first = having(FIRST_NAME, lacking(LAST_NAME, own));
  const others = lacking(FIRST_NAME, lacking(LAST_NAME, own));
  const whole = [
    ...having(OF_STUDENT, others),
    ...having(OF_WRITER, lacking(OF_STUDENT, others)),
    ...lacking(OF_WRITER, others),
  ];
  const parts = [...(first.length > 0 ? first : lacking(FULL_NAME, whole.slice(0, 1))), ...last];
  const wholes = whole.map((column) => [column]);
  const isComplete = last.length > 0 && parts.length > last.length;
  const groups = [
    ...(isComplete ? [parts, ...wholes] : [...wholes, parts]),
    identity.filter((column) => !hasOtherOwner(column)),
  ];
  return {
    choices: groups.filter(({ length }) => length > 0).map((group) => group.map(({ at }) => at)),
    named: [...named, ...having(OTHER_PERSON, all)].map(({ at }) => at),
    isCertain: possible.every(isPlain),
  };
}
