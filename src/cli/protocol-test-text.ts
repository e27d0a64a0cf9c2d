/** A test of a user's protocol as lines of text, in the page's own sentences. */
import type { OperationRecord, Scenario } from '../engine/index.ts';
import type {
  CauseMessage,
  CauseStep,
  ChallengeResult,
  Counterexample,
  FailingRun,
  Language,
} from '../engine/internal.ts';
import { delayOf, fieldsOf, lostIn, rowsOf } from '../features/code/cause/layout.ts';
import {
  answerText,
  askText,
  clientName,
  faultEvents,
  requestEvents,
  violationText,
} from '../features/code/counterexample-text.ts';
import { coverageSentences, faultsText } from '../features/code/coverage-text.ts';
import { en } from '../features/code/text/en.ts';
import type { CodeMessages } from '../features/code/text/en.ts';
import { hiLatn } from '../features/code/text/hi-latn.ts';
import { hi } from '../features/code/text/hi.ts';
import { CLI_WORDS } from '../i18n/cli/index.ts';
import { loadFaultMessages } from '../i18n/faults/load.ts';
import { duration } from '../i18n/format.ts';
import { loadWords } from '../i18n/load.ts';
import { placeName } from '../i18n/names.ts';

export const CODE_TEXT = { en, 'hi-Latn': hiLatn, hi };

/** Of a run with more requests, only those that show the failure are listed. */
const REQUESTS_MAX = 20;
const INDENT = ' '.repeat(14);

const timed = (at: number, sentence: string, isMarked = false): string =>
  `${isMarked ? '>' : ' '} ${(at / 1e6).toFixed(3).padStart(6)} s  ${sentence}`;

export function passLines(
  language: Language,
  { runCount, coverage }: Extract<ChallengeResult, { kind: 'passed' }>,
): string[] {
  const text = CODE_TEXT[language];
  const passed = text.challenges.passed({ runCount });
  if (!coverage) return [passed];
  return [
    passed,
    faultsText(text, coverage.faults),
    ...coverageSentences(text, runCount, coverage),
  ];
}

interface Telling {
  readonly text: CodeMessages;
  readonly failing: FailingRun;
  readonly nameOf: (replica: number) => string;
  readonly asked: (request: OperationRecord) => string;
}

const messageText = (message: CauseMessage): string =>
  `${message.kind} (${fieldsOf(message).join(', ')})`.trimStart();

function stepLines({ text, failing, nameOf, asked }: Telling, step: CauseStep): string[] {
  const { cause } = text;
  const { trigger, declared } = step;
  const requestOf = (id: number) => failing.requests.find((request) => request.id === id)!;
  const atLine = (line?: number): string => (line ? `  [${cause.line({ line })}]` : '');
  const event =
    trigger.kind === 'message'
      ? `${cause.receives({ sender: nameOf(trigger.message.from) })} ${messageText(trigger.message)}`
      : trigger.kind === 'request'
        ? `${cause.request} ${asked(requestOf(trigger.operation))}`
        : trigger.kind === 'timer'
          ? `${cause.timer} ${trigger.name}`
          : cause[trigger.kind];
  const delay = delayOf(step);
  const lost = lostIn(step, failing.at);
  const sends = step.sent
    .filter(({ json }, at) => step.sent.findIndex((other) => other.json === json) === at)
    .map((message) => {
      const receivers = (all: readonly CauseMessage[]): string =>
        [...new Set(all.flatMap(({ json, to }) => (json === message.json ? nameOf(to) : [])))].join(
          ', ',
        );
      const placeNames = receivers(lost);
      return `${cause.sends({ receiver: receivers(step.sent) })} ${messageText(message)}${placeNames && `; ${cause.lost({ placeNames })}`}${atLine(message.line)}`;
    });
  const answerLine = step.calls.find(({ method }) => ['reply', 'refuse'].includes(method))?.line;
  const isFailing = failing.cause.failing.includes(step.id);
  const terms = declared?.log.map(({ term }) => term).join(', ') || cause.none;
  const details = [
    delay !== null && cause.late({ time: duration(delay) }),
    ...step.changes.map(
      ({ field, before = cause.none, after = cause.none }) => `${field}: ${before} → ${after}`,
    ),
    declared &&
      `${declared.role}, ${cause.term} ${declared.term}, ${cause.commit} ${declared.commitIndex}, ${cause.log({ text: terms })}`,
    ...sends,
    ...step.answered
      .map(requestOf)
      .map(
        (one) => `${cause.answers} ${asked(one)}: ${answerText(text, one)}${atLine(answerLine)}`,
      ),
    isFailing && cause.failing,
  ];
  return [
    timed(step.at, `${nameOf(step.replica)} ${event}${atLine(step.handlerLine)}`, isFailing),
    ...details.flatMap((detail) => (detail ? INDENT + detail : [])),
  ];
}

/** What went wrong, the run's faults and requests, and the cause. `failure` is absent for an error in the code. */
export async function failureLines(
  language: Language,
  failing: FailingRun,
  failure?: Counterexample,
): Promise<string[]> {
  const text = CODE_TEXT[language];
  const [words, faultText] = await Promise.all([loadWords(language), loadFaultMessages(language)]);
  const { run, requests, cause, at } = failing;
  const hosts = Object.values((run.scenario as Scenario).services).flatMap((one) => one.hosts);
  const nameOf = (replica: number): string => placeName(words, hosts[replica]!);
  const asked = (request: OperationRecord): string =>
    `${clientName(words, run, request)}, ${askText(text, request)}`;
  const wrong = failure?.operation;
  const listed = wrong && requests.length > REQUESTS_MAX ? [...failure.others, wrong] : requests;
  const events = [
    ...faultEvents(text, words, failing, faultText),
    ...requestEvents(text, words, run, listed),
  ]
    .toSorted((a, b) => a.at - b.at)
    .map((one) => timed(one.at, one.sentence, wrong && one.request?.id === wrong.id));
  const steps = rowsOf(failing).flatMap((row) =>
    row.kind === 'step'
      ? stepLines({ text, failing, nameOf, asked }, row.step)
      : timed(row.at, `${nameOf(row.replica)} ${text.cause[row.kind]}`),
  );
  const { challenge: headings } = CLI_WORDS[language];
  const lines = [
    ...(failure ? [text.challenges.failures[failure.kind]] : []),
    ...(failure?.raft ? [violationText(text, failure.raft, nameOf)] : []),
    ...(failure?.kind === 'no-leader' ? [text.cause.noLeader({ time: duration(at) })] : []),
    ...(failure?.twin ? [text.lessons['beat-cap']] : []),
    ...(events.length > 0 ? ['', headings.run, ...events] : []),
    ...(steps.length > 0
      ? ['', headings.cause({ count: cause.steps.length, total: cause.stepCount }), ...steps]
      : []),
  ];
  // Names and messages are the user's text, which must not control the terminal.
  return lines.map((line) => line.replaceAll(/\p{Cc}/gu, ' '));
}
