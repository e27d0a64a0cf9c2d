/** Error messages for invalid share links and files, one per problem kind. Used by the page and the CLI. */
import type { InterventionWarningCause } from '../../engine/internal.ts';
import { duration, exactSeconds, kilometres, shortDuration } from './format.ts';
import type { ProblemMessages } from './problems/en.ts';

export interface ProblemLike {
  readonly kind: string;
  /** Dotted path of the field, or '' for the whole document. */
  readonly field: string;
  readonly parameters: Readonly<Record<string, string | number>>;
}

/** Formats a field's number for display. `isTime` is true if the value is in microseconds. */
export type FieldValueFormatter = (value: number, isTime: boolean) => string;

/** Formats microseconds without rounding to whole milliseconds. */
export const formatExactDuration = (micros: number): string =>
  micros % 1000 === 0 ? duration(micros) : `${micros / 1000}\u00a0ms`;

/** Formats a number as written in the file, followed by a readable duration if it is a time. */
const asWritten: FieldValueFormatter = (value, isTime) =>
  isTime && value !== 0 ? `${value} (${formatExactDuration(value)})` : String(value);

export function problemText(
  problems: ProblemMessages,
  problem: ProblemLike,
  amount = asWritten,
): string {
  const { parameters } = problem;
  const text = (name: string): string => String(parameters[name] ?? '?');
  const fieldPath = problem.field === '' ? problems.whole : problem.field;
  switch (problem.kind) {
    case 'not-json':
      return flawText(problems, text('why'), text('found'));
    case 'not-a-link':
    case 'unknown-version':
    case 'damaged':
      return problems[problem.kind];
    case 'too-busy':
      return problems['too-busy']({ fieldPath, limit: text('limit') });
    case 'too-large':
      return problems['too-large']({ fieldPath, limitText: mostText(problems, problem) });
    case 'wrong-type':
    case 'out-of-range': {
      const expected = text('expected');
      // Report an empty number field as missing and an empty list as too few, not as type or limit errors.
      if (parameters['received'] === 'NaN') return problems.missing({ fieldPath });
      if (expected === 'some') return problems['too-few']({ fieldPath });
      const isTime = expected.endsWith('µs');
      const given = String(parameters['received'] ?? '');
      const received = of(problems.expected.codes, given) ?? given;
      return problems.unfit({
        fieldPath,
        expected: expectedText(problems, expected, amount),
        received: /^-?\d+(\.\d+)?$/.test(received) ? amount(Number(received), isTime) : received,
      });
    }
    case 'unknown-field':
    case 'missing':
      return problems[problem.kind]({ fieldPath });
    case 'duplicate':
    case 'unreachable':
    case 'endless':
      return problems[problem.kind]({ fieldPath, id: text('id') });
    case 'not-served':
      return problems[problem.kind]({
        fieldPath,
        service: text('service'),
        key: text('key'),
        operation: text('act'),
      });
    case 'unknown-reference': {
      const entityKind = of(problems.whats, text('what')) ?? text('what');
      const sentence = problems['unknown-reference']({ fieldPath, id: text('id'), entityKind });
      if (!('choices' in parameters)) return sentence;
      const allowedValues = text('choices');
      return `${sentence} ${allowedValues === '' ? problems.noChoices : problems.choices({ allowedValues })}`;
    }
    case 'too-many-copies':
      return problems['too-many-copies']({
        fieldPath,
        quorumSize: text('level'),
        replicaCount: text('of'),
      });
    case 'bad-layout':
      return problems['bad-layout']({
        fieldPath,
        received: text('received'),
        places: text('places'),
        mostInPlace: text('inPlace'),
        mostInAll: text('inAll'),
      });
    case 'fixed-layout':
      return problems['fixed-layout']({ fieldPath, scenarios: text('choices') });
    case 'contradicts': {
      const sentence = of(problems.contradictions, text('how')) ?? problems.contradicts;
      return sentence({ fieldPath, otherField: text('with') });
    }
    default:
      return problems.other({ fieldPath });
  }
}

/** Looks up an untrusted key, ignoring inherited properties. */
const of = <T extends object>(catalogue: T, name: string): T[keyof T] | undefined =>
  Object.hasOwn(catalogue, name) ? catalogue[name as keyof T] : undefined;

function flawText(problems: ProblemMessages, why: string, foundText: string): string {
  const flaw = of(problems.flaws, why) ?? problems['not-json'];
  return typeof flaw === 'string' ? flaw : flaw({ foundText });
}

function mostText({ most }: ProblemMessages, { field, parameters }: ProblemLike): string {
  const counted =
    of(most, String(parameters['of'])) ?? (field === '' ? most.characters : most.items);
  return counted({ limit: String(parameters['limit']) });
}

/** Describes what was expected: a limit, a named type, or a set of values such as ("cp" | "ap"). */
function expectedText(
  { expected: messages }: ProblemMessages,
  code: string,
  amount: FieldValueFormatter,
): string {
  const limit = /^([<>]=)(-?\d+(?:\.\d+)?)( µs)?$/.exec(code);
  if (!limit) {
    const allowedValues = code.replace(/[()"]/g, '').replaceAll(' | ', ', ');
    return (
      of(messages.codes, code) ??
      (allowedValues.includes(', ') ? messages.oneOf({ allowedValues }) : allowedValues)
    );
  }
  const value = amount(Number(limit[2]), limit[3] !== undefined);
  return limit[1] === '>=' ? messages.atLeast({ value }) : messages.atMost({ value });
}

export interface WarningLike {
  readonly kind: string;
  readonly parameters: Readonly<Record<string, string | number>>;
}

type NameOf = Readonly<Record<'place' | 'fibre', (id: string) => string>>;

export function fileWarningText(
  { doubts, other }: ProblemMessages,
  { kind, parameters }: WarningLike,
  nameOf: NameOf = { place: (id) => id, fibre: (id) => id },
): string {
  const place = (name: string): string => nameOf.place(String(parameters[name]));
  const time = (name: string): string => formatExactDuration(Number(parameters[name]));
  const textParameters = {
    fromPlace: place('a'),
    fibre: nameOf.fibre(String(parameters['fibre'])),
    offendingName: String(parameters['name']),
    toPlace: place('b'),
    relatedSetting: String(parameters['setting']),
    distance: kilometres(Number(parameters['km'])),
    configuredTime: time('given'),
    minLatency: shortDuration(Number(parameters['least'])),
    suggestedValue: 'perhaps' in parameters ? time('perhaps') : '',
  };
  return of(doubts, kind)?.(textParameters) ?? other({ fieldPath: kind });
}

export function interventionWarningText(
  { interventions }: ProblemMessages,
  {
    kind: interventionKind,
    at,
    cause,
    hosts,
  }: { kind: string; at: number; cause: InterventionWarningCause; hosts: readonly string[] },
): string {
  return interventions[cause]({
    interventionKind,
    time: `${exactSeconds(at)}\u00a0s`,
    hosts: hosts.join(', '),
  });
}
