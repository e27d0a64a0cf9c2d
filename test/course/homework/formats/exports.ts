/** A class's list in the layouts of three tools' exports, with links inside sentences and on later lines. */
import { strToU8, zipSync } from 'fflate';
import Papa from 'papaparse';
import { TASK_LINK } from './class.ts';

type Student = { readonly name: string; readonly answer: string };
type Sheet = readonly (readonly string[])[];

const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`);

export function workbookOf(...sheets: Sheet[]): Uint8Array {
  const strings: string[] = [];
  const cellOf = (text: string, at: string): string =>
    text === '' ? '' : `<c r="${at}" t="s"><v>${strings.push(text) - 1}</v></c>`;
  const rowOf = (cells: readonly string[], row: number): string =>
    `<row r="${row + 1}">${cells.map((text, at) => cellOf(text, String.fromCharCode(65 + at) + (row + 1))).join('')}</row>`;
  const main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';
  const relations = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const each = (line: (n: number) => string): string => sheets.map((_, i) => line(i + 1)).join('');
  const files = {
    ...Object.fromEntries(
      sheets.map((rows, i) => [
        `xl/worksheets/sheet${i + 1}.xml`,
        `<worksheet ${main}><sheetData>${rows.map(rowOf).join('')}</sheetData></worksheet>`,
      ]),
    ),
    'xl/sharedStrings.xml': `<sst ${main}>${strings.map((text) => `<si><t>${escaped(text)}</t></si>`).join('')}</sst>`,
    'xl/workbook.xml': `<workbook ${main} xmlns:r="${relations}"><sheets>${each((n) => `<sheet name="Sheet${n}" sheetId="${n}" r:id="r${n}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${each((n) => `<Relationship Id="r${n}" Type="${relations}/worksheet" Target="worksheets/sheet${n}.xml"/>`)}<Relationship Id="s" Type="${relations}/sharedStrings" Target="sharedStrings.xml"/></Relationships>`,
  };
  return zipSync(
    Object.fromEntries(Object.entries(files).map(([name, xml]) => [name, strToU8(xml)])),
  );
}

const SENTENCES = [
  (link: string) => `I cut it, paid; then waited | done.\n${link}`,
  (link: string) => `Here, sir: ${link}. Thanks, bye`,
  (link: string) => `My "best" try\r\n\r\n(${link})\r\nIs it right?`,
];
const inSentence = ({ answer }: Student, at: number): string =>
  answer && SENTENCES[at % 3]!(answer);

const WHEN = '2026/01/12 9:41:07 am GMT+5:30';
const QUESTION = `Solve ${TASK_LINK} and paste your link`;

const googleQuiz = (students: readonly Student[]): Sheet => [
  [
    'Timestamp',
    'Username',
    'Total score',
    ...['Your name', 'Group name', QUESTION].flatMap((one) => [
      one,
      `${one} [Score]`,
      `${one} [Feedback]`,
    ]),
  ],
  ...students.map((student, at) => [
    WHEN,
    `s${at}@example.org`,
    '0.00 / 0',
    ...[student.name, 'B2', inSentence(student, at)].flatMap((cell) => [cell, '-- / 0', '']),
  ]),
];

export const microsoftQuiz = (students: readonly Student[]): Sheet => [
  [
    'ID',
    'Start time',
    'Email',
    'Name',
    'Total points',
    ...['Your name', 'Your link'].flatMap((one) => [one, `Points - ${one}`, `Feedback - ${one}`]),
  ],
  ...students.map((student, at) => [
    String(at + 1),
    WHEN,
    'anonymous',
    at % 2 === 0 ? student.name : '',
    '0',
    student.name,
    '0',
    'Good',
    inSentence(student, at),
    '0',
    '',
  ]),
];

const moodleQuiz = (students: readonly Student[]): Sheet => [
  ['Last name', 'First name', 'Email address', 'Status', 'Started', 'Grade/10.00', 'Response 1'],
  ...students.map((student, at) => {
    const [first = '', ...last] = student.name.split(' ');
    return [
      last.join(' '),
      first,
      `s${at}@example.org`,
      'Finished',
      '12 January 2026, 9:41 AM',
      'Not yet graded',
      inSentence(student, at) || '-',
    ];
  }),
];

const moodleAssignment = (students: readonly Student[]): Sheet => [
  ['Identifier', 'Full name', 'Status', 'Grade', 'Online text'],
  ...students.map(({ name, answer }, at) => [
    `Participant ${at}`,
    name,
    'Submitted for grading',
    '',
    answer && `<p>Done, see&nbsp;</p>\n<p><a href="${answer}">${answer}</a><br></p>`,
  ]),
];

const rows = (sheet: Sheet) => sheet.map((cells) => [...cells]);
const allQuoted = (sheet: Sheet): string =>
  sheet.map((cells) => cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join()).join('\n');

export const EXPORTS: Record<string, (students: readonly Student[]) => string | Uint8Array> = {
  'a Google Forms quiz': (all) => allQuoted(googleQuiz(all)),
  'its sheet as CSV': (all) => Papa.unparse(rows(googleQuiz(all))),
  'its cells, copied': (all) => Papa.unparse(rows(googleQuiz(all)), { delimiter: '\t' }),
  'a Microsoft Forms workbook': (all) => workbookOf([['Notes']], microsoftQuiz(all)),
  'that workbook as Excel’s CSV with semicolons': (all) =>
    Papa.unparse(rows(microsoftQuiz(all)), { delimiter: ';' }),
  'a Moodle quiz’s responses': (all) => `\uFEFF${Papa.unparse(rows(moodleQuiz(all)))}`,
  'the same as a workbook': (all) => workbookOf(moodleQuiz(all)),
  'a Moodle grading worksheet': (all) => Papa.unparse(rows(moodleAssignment(all))),
};
