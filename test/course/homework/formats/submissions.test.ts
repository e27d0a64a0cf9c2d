import { windows1252fromString } from '@exodus/bytes/single-byte.js';
import { expect, test } from 'vitest';
import {
  SUBMISSION_LIMITS,
  findLinkFragments,
  readClassListFile,
  readSubmissions,
} from '../../../../src/course/homework/formats/submissions.ts';
import { linkOf, solutionAt } from './class.ts';

const A = 'https://example.org/#1.AAAA';
const B = 'https://example.org/#1.BBBB';

function read(text: string, column?: string) {
  const result = readSubmissions(text, column);
  return result.ok
    ? result.value.rows.map(({ name, answer }) => [name, ...findLinkFragments(answer)])
    : result.problem;
}

test.each(
  Object.entries({
    commas: `Name,Link\nMeera,\nAsha Rao,${A}\nRavi,${B}`,
    'Excel’s semicolons': `\uFEFFsep=;\r\nName;Marks;Link;;\r\nMeera;1,5;;;\r\n;;;;\r\nAsha Rao;2,5;${A};;\r\nRavi;3;${B};;\r\n`,
    'a title and a repeated header': `Student links,\n\nName,Link\nMeera,\nAsha Rao,${A}\nName,Link\nRavi,${B}`,
    'two name columns after the link': `URL,Email,First name,Last name\n,m@example.org,Meera,\n${A},a@example.org,Asha,Rao\n${B},,Ravi,`,
    'a Hindi header and a comment of two lines': `नाम,टिप्पणी,लिंक\nMeera,"a,\n""b""",\nAsha Rao,,${A}\nRavi,,${B}`,
    'spaces around quotes': `Name, Link\nMeera, ""\n"Asha Rao" , "${A}"\nRavi, ${B} `,
    'a link in the wrong column': `Name,Link\nMeera,\nAsha Rao,${A}\nRavi,,${B}`,
    'pasted cells without a header': `Meera\t\nAsha Rao\t${A}\nRavi\t${B}\n`,
    'a code fence': ['```csv', 'Meera,', `Asha Rao,${A}`, `Ravi,${B}`, '```'].join('\n'),
    'a numbered heading': `Name,Link to task #2.1\nMeera,\nAsha Rao,${A}\nRavi,${B}`,
    'typed lines': `Meera\nAsha Rao: ${A}\nRavi - ${B}`,
  }),
)('a list with %s reads the same', (_, text) => {
  expect(read(text)).toEqual([['Meera'], ['Asha Rao', '1.AAAA'], ['Ravi', '1.BBBB']]);
});

const UNICODE = {
  'UTF-8': (text: string) => Buffer.from(text),
  'UTF-8 with a byte order mark': (text: string) => Buffer.from(`\uFEFF${text}`),
  'UTF-16 with a byte order mark': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16LE': (text: string) => Buffer.from(text, 'utf16le'),
  'UTF-16BE': (text: string) => Buffer.from(text, 'utf16le').swap16(),
};

test.each([
  ...['José', 'Zoë D’Souza', 'François Noël', 'Müller', 'João Gonçalves'].map(
    (name) => [name, { ...UNICODE, 'Windows-1252': windows1252fromString }] as const,
  ),
  ...['आशा', 'रवि कुमार'].map((name) => [name, UNICODE] as const),
])(
  'a short or long list with %s reads alike in each encoding that can hold it',
  async (name, all) => {
    const link = linkOf(solutionAt(2_000_000));
    for (const others of [0, 1, 30])
      for (const header of ['', 'Name,Link\r\n'])
        for (const [encoding, encode] of Object.entries(all)) {
          const text = `${header}${name},${link}\r\n${`Asha Rao,${link}\r\n`.repeat(others)}`;
          expect(await readClassListFile(encode(text)), encoding).toEqual({
            ok: true,
            value: text,
          });
        }
  },
);

test('of two columns of links, the user chooses one', () => {
  const text = `Name,Week 1,Week 2\nAsha,${A},${B}\nRavi,${A},`;
  expect(read(text)).toEqual({
    kind: 'whichColumn',
    columns: [
      { number: 2, heading: 'Week 1' },
      { number: 3, heading: 'Week 2' },
    ],
  });
  for (const column of ['3', 'week 2'])
    expect(read(text, column)).toEqual([['Asha', '1.BBBB'], ['Ravi']]);
  expect(read(text, 'Name')).toMatchObject({ kind: 'whichColumn' });
});

test('a column with few links is offered too, unless it holds comments', () => {
  const list = (cell: string) =>
    `Name,Week 1,Other\nAsha,${A},${B}\n${`Ravi,${A},${cell}\n`.repeat(9)}`;
  expect(read(list(''))).toMatchObject({ kind: 'whichColumn' });
  expect(read(list('Thanks'))).toHaveLength(10);
});

test('an unclosed quote, a workbook and a list without links are refused', () => {
  expect(read(`Name,Link\nAsha,${A}\n"Ravi,${B}\nMeera,${A}`)).toEqual({ kind: 'quote', line: 3 });
  expect(read('PK\u0003\u0004xl/')).toEqual({ kind: 'workbook' });
  for (const text of ['', 'Name,Link\nAsha,My solution'])
    expect(read(text)).toEqual({ kind: 'noLinks' });
});

test('a list is read up to the limits, and refused beyond them', () => {
  const full = `Name,Link\n${`Asha,${A}\n`.repeat(SUBMISSION_LIMITS.rows)}`;
  expect(read(full)).toHaveLength(SUBMISSION_LIMITS.rows);
  for (const text of [
    `${full}Ravi,`,
    A.padEnd(SUBMISSION_LIMITS.bytes + 1),
    'x,'.repeat(SUBMISSION_LIMITS.columns) + A,
  ])
    expect(read(text)).toEqual({ kind: 'tooLarge' });
});

test.each(['\t', ';', ' | '])(
  'names with commas stay whole before %j, though the last row has no link',
  (mark) => {
    expect(read(`Khan, Asha${mark}${A}\nRao, Ravi${mark}${B}\nDas, Meera`)).toEqual([
      ['Khan, Asha', '1.AAAA'],
      ['Rao, Ravi', '1.BBBB'],
      ['Das, Meera'],
    ]);
  },
);

test('a comma before a link in a sentence is not taken for the delimiter', () => {
  expect(read(`Name\tLink\nAsha\tHere, ${A}\nRavi\tDone, ${B}`)).toEqual([
    ['Asha', '1.AAAA'],
    ['Ravi', '1.BBBB'],
  ]);
});

function listOf(text: string) {
  const result = readSubmissions(text);
  if (!result.ok) throw new Error(result.problem.kind);
  return { ...result.value, names: result.value.rows.map(({ name }) => name) };
}

test.each([
  ['Father’s First Name', 'Student Name'],
  ['Mother Last Name', 'Name'],
  ['guardian_name', 'student_name'],
  ['FatherName', 'Full Name'],
  ['Name (Parent)', 'Name (as in school records)'],
  ['Name of Class Teacher', 'Name of the Candidate'],
  ['Student’s father’s name', 'Name and class'],
  ['College full name', 'What is your name?'],
  ['School / College Name', 'Student'],
  ['Warden Name', 'Name'],
  ['Name', 'Student name'],
  ['पिता का पहला नाम', 'छात्र का नाम'],
  ['माता/पिता का नाम', 'नाम:'],
  ['विद्यालय का नाम', 'विद्यार्थी का नाम'],
  ['Pita ka naam', 'Aapka naam'],
  ['Name', 'Student’s Name (not father’s)'],
  ['Name', 'Student name - not your parent’s'],
  ['Name', 'Name of Student (BLOCK LETTERS)'],
  ['नाम', 'छात्र का नाम (पिता का नहीं)'],
  ['Father’s name (not the student’s)', 'Name (do not write your team’s)'],
  ['Name as per father’s Aadhaar', 'Your name'],
])('of the columns “%s” and “%s”, the second is the student, and is named', (other, own) => {
  expect(listOf(`${other},${own},Link\nMohan,Asha,${A}`)).toMatchObject({
    names: ['Asha'],
    nameColumns: [{ number: 2, heading: own }],
  });
});

test('a student without a name never gets a parent’s', () => {
  const names = (head: string, row: string) => listOf(`${head},Link\n${row},${A}`).names;
  expect(names('Roll No,Name,Father’s Name,Parent email', '7,,Mohan,m@example.org')).toEqual(['7']);
  expect(names('Name,Father’s Name', ',Mohan')).toEqual(['']);
  expect(names('Seat,Mother’s Name', 'B4,Uma')).toEqual(['B4']);
  expect(names('Seat,Father', 'B4,Mohan')).toEqual(['B4']);
  expect(names('First name,Surname,First name,Surname', 'Asha,Rao,Uma,Rao')).toEqual(['Asha Rao']);
});

test.each([
  "Dad's name",
  'Mum name',
  'Papa ka naam',
  'Mataji ka naam',
  'Abhibhavak name',
  'S/o name',
  'मम्मी का नाम',
  'टीचर का नाम',
  'प्रोजेक्ट का नाम',
  'Supervisor name',
  'Subject name',
  'Team name',
  'Landlord’s full name',
  'Name of the warden',
  'Student’s coach’s name',
  'Chacha ka naam',
  'दादी का नाम',
])('a student is shown by roll number rather than by “%s”', (other) => {
  expect(listOf(`${other},Roll No,Link\nMohan,31,${A}`)).toMatchObject({
    names: ['31'],
    nameColumns: [{ number: 2 }],
  });
});

test.each(['Preferred name', 'Name of the student in English', 'Trainee’s name'])(
  '“%s” is taken rather than the roll number',
  (own) => expect(listOf(`Roll No,${own},Link\n31,Asha,${A}`).names).toEqual(['Asha']),
);

test('a lone column that may be somebody else’s name is named', () => {
  expect(listOf(`Warden name,Link\nMohan,${A}`).nameColumns).toMatchObject([{ number: 1 }]);
});

test('the only columns of names go without saying', () => {
  expect(listOf(`Surname,First name,Email,Link\nRao,Asha,a@example.org,${A}`)).toMatchObject({
    names: ['Asha Rao'],
    nameColumns: [],
  });
});

test.each([
  [
    'Qualtrics',
    `RecipientLastName,Q1,Q2\nRecipient Last Name,Your name,Solve ${B}\n"{""ImportId"":""a""}",b,c\n,Asha,${A}`,
    [3],
  ],
  ['Canvas', `Student,ID,Essay\n,,Manual Posting\n  Points Possible,,10\nAsha,5,${A}`, [2, 3]],
  ['Moodle', `Last name,First name,Response 1\n,Asha,${A}\nOverall average,,`, [3]],
  ['a bilingual sheet', `Name,Link\nनाम,लिंक\nAsha,${A}`, [2]],
])('the extra rows of %s are no students, and are listed', (_, text, skippedLines) => {
  expect(listOf(text)).toMatchObject({ names: ['Asha'], skippedLines });
});

test('Moodle’s anonymous worksheet gives the participants, also if the first handed in nothing', () => {
  const text = [
    'Identifier,Status,Grade,"Maximum grade","Online text","Feedback comments"',
    '"Participant 40","No submission",,10.00,,',
    `"Participant 41","Submitted for grading",,10.00,"<p>${A}</p>",`,
  ].join('\r\n');
  expect(read(text)).toEqual([['Participant 40'], ['Participant 41', '1.AAAA']]);
});

test.each(['<Unanswered>', '&lt;Unanswered&gt;', 'Not answered', 'No submission', 'N/A', '—'])(
  'the cell “%s” is no answer',
  (cell) => {
    expect(readSubmissions(`Username,Answer 1\nu1,${A}\nu2,${cell}`)).toMatchObject({
      value: { rows: [{ answer: A }, { name: 'u2', answer: '' }] },
    });
  },
);

test.each([',', ';', '\t', ', '])('a name may begin with a quoted word, before %j', (delimiter) => {
  const rows = [
    ['Name', 'Link', 'Remark'],
    ['"Bunty" Singh', A, '"Easy" one'],
    ['"Rao, ""Asha"""', B, '"a,"'],
  ];
  expect(read(rows.map((cells) => cells.join(delimiter)).join('\n'))).toEqual([
    ['"Bunty" Singh', '1.AAAA'],
    ['Rao, "Asha"', '1.BBBB'],
  ]);
});
