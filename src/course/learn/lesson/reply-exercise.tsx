/**
 * The CAP proof exercise. The learner picks what two partitioned replicas reply, and the replies are checked in two
 * executions: one with a payment and one without.
 */
import { useState } from 'react';
import { isConsistentAndAvailable } from '../../model.ts';
import type { ProofReplies, ProofExecution } from '../../model.ts';
import { list } from '../../../ui/text/format.ts';
import { personName, placeName } from '../../../ui/text/names.ts';
import { useApp } from '../../../ui/kit/context.ts';
import { useLessonController } from '../../lesson/views/kit.ts';
import { GoalStatusIcon } from '../../lesson/views/tick.tsx';
import { useFocusOnMount } from './step.ts';
import type { LessonStepProps } from './step.ts';
import { ANNOUNCED_PROPS } from '../../../ui/kit/announced.ts';

/**
 * Returns a sentence on whether an execution of the proof violates consistency, availability, both
 * or neither.
 */
function violationText(
  { oneStory, refused }: ProofExecution,
  { words, text }: LessonStepProps['textContext'],
): string {
  const messages = text.desk;
  const names = refused.map((id) => personName(words, id));
  const lost = [
    ...(oneStory ? [] : [messages.lostC]),
    ...(names.length > 0 ? [messages.lostA({ refusedClients: list(names, words.and) })] : []),
  ];
  return lost.join(' ') || messages.sound;
}

export function CapProofExercise({ textContext, progress }: LessonStepProps) {
  const { words, text: all } = textContext;
  const { desk: messages } = all;
  const { grader } = useLessonController();
  const entry = useFocusOnMount<HTMLDivElement>();
  const clients = useApp((state) => state.scenario.clients);
  // `begun` holds the replies that the learner has picked so far. Once both replies are picked,
  // they are stored in the lesson's progress instead.
  const [begun, setBegun] = useState<Partial<ProofReplies>>({});
  const exercise = progress.stepResults[progress.stepIndex]?.desk;
  const judged = exercise?.judged ?? [];
  const position = progress.triedAnswerIndexes.at(-1) ?? -1;
  const given = judged[position]?.answers ?? begun;
  const about = (id = '') => ({
    name: personName(words, id),
    place: placeName(words, clients.find((client) => client.id === id)?.host ?? ''),
  });
  const payer = about(exercise?.payer);
  const asker = about(exercise?.asker);
  const positionOf = ({ confirms, replyValue }: Partial<ProofReplies>): number =>
    judged.findIndex(
      ({ answers }) => answers.confirms === confirms && answers.replyValue === replyValue,
    );
  const give = (answer: Partial<ProofReplies>): void => {
    const next = { ...given, ...answer };
    setBegun(next);
    if (positionOf(next) >= 0) grader.tryProofAnswer(positionOf(next));
  };
  /** Returns true if the learner has already tried this pair of replies, and the pair failed. */
  const hasFailed = (replies: Partial<ProofReplies>): boolean =>
    progress.triedAnswerIndexes.includes(positionOf(replies)) &&
    !judged[positionOf(replies)]!.worlds.every(isConsistentAndAvailable);
  const row = <Field extends keyof ProofReplies>(
    field: Field,
    label: string,
    text: (value: ProofReplies[Field]) => string,
  ) => (
    <fieldset className="lesson-choice">
      <legend>{label}</legend>
      {[...new Set(judged.map(({ answers }) => answers[field]))].map((value) => (
        <ReplyButton
          key={String(value)}
          label={text(value)}
          isChosen={given[field] === value}
          hasFailed={hasFailed({ ...given, [field]: value })}
          onChoose={() => give({ [field]: value })}
        />
      ))}
    </fieldset>
  );
  const worlds = judged[position]?.worlds;
  const triedCount = progress.triedAnswerIndexes.length;
  const combinationCount = judged.length;
  const isOver = combinationCount > 0 && triedCount === combinationCount;
  return (
    <div ref={entry} tabIndex={-1} className="lesson-below lesson-desk">
      {exercise &&
        row('confirms', messages.tells(payer), (yes) =>
          yes ? words.outcome.paid : messages.refuses,
        )}
      {exercise &&
        row('replyValue', messages.tells(asker), (valueSeen) =>
          valueSeen === null ? messages.refuses : words.outcome.sees({ valueSeen }),
        )}
      <div {...ANNOUNCED_PROPS}>
        <div className="lesson-worlds" hidden={!exercise}>
          {[messages.pays(payer), messages.paysNot(payer)].map((name, index) => (
            <WorldButton
              key={name}
              textContext={textContext}
              progress={progress}
              name={name}
              world={worlds?.[index]}
            />
          ))}
        </div>
        <p className="lesson-seeds">
          {exercise ? messages.tried({ triedCount, combinationCount }) : all.bet.marking}{' '}
          {isOver && !judged.some((pair) => pair.worlds.every(isConsistentAndAvailable)) && (
            <b>{messages.none}</b>
          )}
        </p>
      </div>
      {exercise && !isOver && (
        <div className="lesson-aids" data-slide="omit">
          <button type="button" className="link" onClick={() => grader.showSolution()}>
            {all.task.tryAll({ settingCount: combinationCount })}
          </button>
        </div>
      )}
    </div>
  );
}

/**
 * A button for one possible reply. If the reply has already failed, the button has a mark. The mark
 * is hidden from screen readers, because they announce the failure when the reply is chosen.
 */
function ReplyButton(props: {
  readonly label: string;
  readonly isChosen: boolean;
  readonly hasFailed: boolean;
  readonly onChoose: () => void;
}) {
  return (
    <button type="button" aria-pressed={props.isChosen} onClick={props.onChoose}>
      {props.label}
      {props.hasFailed && (
        <span className="lesson-tried" aria-hidden="true">
          <GoalStatusIcon status="wrong" />
        </span>
      )}
    </button>
  );
}

function WorldButton({
  textContext,
  progress,
  name,
  world,
}: Pick<LessonStepProps, 'textContext' | 'progress'> & {
  readonly name: string;
  readonly world: ProofExecution | undefined;
}) {
  const { desk: messages } = textContext.text;
  const { grader } = useLessonController();
  return (
    <button
      type="button"
      disabled={!world}
      aria-pressed={world === progress.shownProofRun}
      onClick={() => grader.tryProofAnswer(progress.triedAnswerIndexes.at(-1)!, world?.pays)}
    >
      <b>
        <GoalStatusIcon
          status={world ? (isConsistentAndAvailable(world) ? 'met' : 'wrong') : 'open'}
        />{' '}
        {name}
      </b>{' '}
      {world && violationText(world, textContext)}
      {world && (
        <small> {world === progress.shownProofRun ? messages.onMap : messages.showIt}</small>
      )}
    </button>
  );
}
