import { describe, expect, it } from 'vitest';
import type { CauseMessage, CauseStep, FailingRun } from '../../../../src/tools/model.ts';
import {
  abbreviateMessageFields,
  lineInEditedSource,
  lostMessagesOfStep,
  failureTimelineRows,
} from '../../../../src/tools/code/cause/layout.ts';
import { diagramAroundStep, replicaStatesAtStep } from '../../../../src/tools/code/cause/moment.ts';
import { raftViolationText } from '../../../../src/tools/code/counterexample-text.ts';
import { en } from '../../../../src/tools/code/text/en.ts';

const MS = 1000;
const message = (sentBy: number, sentAt: number, receivedBy: number | null) =>
  ({ from: 0, to: 1, sentBy, sentAt: sentAt * MS, receivedBy }) as CauseMessage;
const step = (
  id: number,
  at: number,
  replica: number,
  trigger: object,
  sent: CauseMessage[] = [],
) => ({ id, at: at * MS, replica, trigger, sent, declared: null }) as CauseStep;

describe('the diagram of a cause', () => {
  const quick = message(1, 10, 2);
  const held = message(3, 40, 7);
  const lost = message(1, 10, null);
  const steps = [
    step(1, 10, 0, { kind: 'timer' }, [quick, lost]),
    step(2, 30, 1, { kind: 'message', message: quick }),
    step(6, 60, 1, { kind: 'restart' }),
    step(7, 900, 1, { kind: 'message', message: held }),
  ];
  const interventions = [
    { kind: 'crash', at: 50 * MS, host: 'b' },
    { kind: 'restart', at: 60 * MS, host: 'b' },
    { kind: 'crash', at: 950 * MS, host: 'a' },
  ];
  const run = { scenario: { hosts: [{ id: 'a' }, { id: 'b' }] }, interventions };
  const rows = failureTimelineRows({
    run,
    cause: { steps },
    at: 900 * MS,
  } as unknown as FailingRun);

  it('has a crash between the steps, its restart once, and nothing after the failure', () => {
    expect(rows.map(({ kind }) => kind)).toEqual(['step', 'step', 'crash', 'step', 'step']);
  });

  const trace = [
    step(0, 10, 0, { kind: 'timer' }, [message(0, 10, 3), message(0, 10, null)]),
    step(1, 55, 0, { kind: 'timer' }),
    step(2, 60, 1, { kind: 'restart' }),
    step(3, 900, 1, { kind: 'message' }),
  ];
  const failing = { run, trace, at: 900 * MS };

  it('shows a replica as down from its crash until its restart', () => {
    expect(trace.map((one) => replicaStatesAtStep(failing, one)[1].isDown)).toEqual([
      false,
      true,
      false,
      false,
    ]);
  });

  it('draws a delayed message from when it was sent, and a lost one only near its sending', () => {
    const arrowsAt = (id: number) => diagramAroundStep(failing, trace[id]).messages;
    expect(arrowsAt(3)).toMatchObject([{ sentAt: 10 * MS, endsAt: 900 * MS, end: 'arrived' }]);
    expect(arrowsAt(0)).toMatchObject([{ end: 'flying' }, { end: 'loss' }]);
  });

  it('does not call a message lost that may still be on its way', () => {
    expect(lostMessagesOfStep(steps[0]!, 900 * MS)).toEqual([lost]);
    expect(lostMessagesOfStep(steps[0]!, 20 * MS)).toEqual([]);
  });
});

it.each([
  [
    '{"type":"Append","term":3,"entries":[{"term":2,"request":{}}]}',
    ['term\u00a03', 'entries\u00a0[{term 2}]'],
  ],
  ['"Append"', []],
  ['null', ['null']],
])('the message %s is summed up by its fields', (json, fields) => {
  expect(abbreviateMessageFields({ json, kind: 'Append' })).toEqual(fields);
});

it('a line of the tested code follows an edit above it, and is dropped once it is edited', () => {
  expect(lineInEditedSource(2, 'a\nb\nc', 'new\na\nb\nc')).toBe(3);
  expect(lineInEditedSource(2, 'a\nb\nc', 'a\nB\nc')).toBeUndefined();
});

it('a lost entry is told with the term of the entry and that of its commit', () => {
  const committer = {
    replica: 0,
    at: 1,
    role: 'leader',
    term: 4,
    log: [{ term: 2, request: 1 }],
    commitIndex: 1,
  };
  const witnesses = [committer, { ...committer, replica: 1, term: 5, log: [] }] as const;
  const violation = { property: 'leader-completeness', at: 1, index: 1, witnesses } as const;
  expect(raftViolationText(en, violation, (replica) => 'AB'[replica]!)).toBe(
    'In term 4, A committed index 1, an entry of term 2. B became leader of term 5 without it.',
  );
});
