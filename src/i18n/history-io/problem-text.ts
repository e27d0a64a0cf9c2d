import { count } from '../format.ts';
import type { RecordMessages } from './en.ts';

export interface RecordProblemLike {
  readonly kind: keyof RecordMessages['problems'];
  readonly line: number;
  readonly event: number | null;
  readonly parameters: Readonly<Record<string, string | number>>;
}

export function recordProblemText(words: RecordMessages, problem: RecordProblemLike): string {
  const { kind, line, event, parameters } = problem;
  const params = asTexts(parameters);
  // `since` is a second place in the file that some messages cite. Format it as a line or event number.
  const since = String(parameters['since']);
  params['since'] = event === null ? words.line({ line: since }) : words.event({ event: since });
  const expected = params['expected'] ?? '';
  if (Object.hasOwn(words.expected, expected)) {
    params['expected'] = words.expected[expected as keyof RecordMessages['expected']];
  }
  return `${whereText(words, line, event)}: ${sentenceOf(words.problems[kind], params)}`;
}

export interface RecordWarningLike extends Pick<RecordProblemLike, 'event' | 'parameters'> {
  readonly kind: keyof RecordMessages['warnings'];
  readonly line: number | null;
}

export function recordWarningText(words: RecordMessages, warning: RecordWarningLike): string {
  const { kind, line, event, parameters } = warning;
  const sentence = sentenceOf(words.warnings[kind], asTexts(parameters));
  return line === null ? sentence : `${whereText(words, line, event)}: ${sentence}`;
}

/** Notes shown after a check's result: any weaker model that the history satisfies, and all warnings. */
export function noteSentences(
  words: RecordMessages,
  judged: { readonly converges: string | null; readonly warnings: readonly RecordWarningLike[] },
): string[] {
  const { converges: model, warnings } = judged;
  return [
    ...(model === null ? [] : [words.judged.converges({ model })]),
    ...warnings.map((warning) => words.warning({ text: recordWarningText(words, warning) })),
  ];
}

type Texts = Record<string, string>;

function asTexts(parameters: RecordProblemLike['parameters']): Texts {
  const texts = Object.entries(parameters).map(([name, value]) => {
    return [name, typeof value === 'number' ? count(value) : value] as const;
  });
  return Object.fromEntries(texts);
}

const sentenceOf = (sentence: string | ((of: never) => string), texts: Texts): string =>
  typeof sentence === 'string' ? sentence : (sentence as (of: Texts) => string)(texts);

const whereText = (words: RecordMessages, line: number, event: number | null): string =>
  words.where({ line: String(line), event: event === null ? null : String(event) });
