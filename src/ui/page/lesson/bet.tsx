/** A bet: its numbered options before the step plays, and what the run said after it. */
import { readingsIn } from '../../../store/lesson/form.ts';
import { builtInLesson } from '../../../store/lesson/talks.ts';
import { useShell } from '../../base/context.ts';
import { linkTerms } from '../../base/terms.tsx';
import { usePlayer } from '../../panels/learn/kit.ts';
import { Tick } from '../../panels/learn/tick.tsx';
import { askText, optionText, readingText, textOf } from '../../told/lesson-text.ts';
import { useEntry } from './step.ts';
import type { StepProps } from './step.ts';

export function Options({ tongue, progress, lesson, step }: StepProps) {
  const player = usePlayer();
  const bet = step.bet!;
  return (
    <fieldset
      ref={useEntry<HTMLFieldSetElement>()}
      tabIndex={-1}
      className="lesson-below lesson-bet"
    >
      <legend>{askText(tongue, lesson, bet)}</legend>
      <div className="lesson-options" data-count={bet.options.length}>
        {bet.options.map((option, index) => (
          <button
            key={index}
            type="button"
            aria-pressed={progress.chosen === index}
            onClick={() => player.choose(index)}
          >
            <b>{index + 1}</b> <span>{optionText(tongue, lesson, option)}</span>
          </button>
        ))}
      </div>
    </fieldset>
  );
}

export function Result({ tongue, progress, lesson, step }: StepProps) {
  const { store, actions } = useShell().app;
  const { bet: says } = tongue.says;
  const { options } = step.bet!;
  const { chosen, seeds } = progress;
  const marked = progress.marks[progress.step];
  const right = options[marked?.right[0] ?? -1];
  if (!marked || !right) return <p className="lesson-caption">{says.marking}</p>;
  const own = chosen === null ? null : options[chosen]!;
  const isBuiltIn = builtInLesson(lesson.id) === lesson;
  const seeWhy = (): void => {
    const { violations, operations } = store.getState().slice;
    const byHand = operations.filter((one) => one.byHand).map(({ id }) => id);
    if (violations.length > 0) actions.openPanel('why');
    else if (byHand.length > 0) actions.openPanel('operations', byHand);
    else actions.openPanel('feed');
  };
  const reply = textOf(tongue, lesson, (own === right ? undefined : own?.reply) ?? right.why);
  return (
    <div className="lesson-result">
      <p className="lesson-asked">{askText(tongue, lesson, step.bet!)}</p>
      {own && (
        <p className="lesson-own">
          <Tick is={own === right ? 'met' : 'wrong'} />{' '}
          {own === right ? `${says.right}.` : `${says.youSaid}: ${optionText(tongue, lesson, own)}`}
        </p>
      )}
      <p className="lesson-caption">
        {says.runSays}: {optionText(tongue, lesson, right)}
      </p>
      {reply && <p className="lesson-reply">{linkTerms(reply, isBuiltIn)}</p>}
      <p className="lesson-evidence">
        <span>
          {readingsIn(right.if)
            .map((name) => readingText(tongue, name, marked.readings))
            .join(' · ')}
        </span>{' '}
        <button type="button" className="link" onClick={seeWhy}>
          {tongue.words.verdict.seeWhy}
        </button>
      </p>
      {/* It counts up: a screen reader would say the whole result twenty times. */}
      <p className="lesson-seeds" aria-live="off">
        {seeds && says.seeds(seeds)}
      </p>
    </div>
  );
}
