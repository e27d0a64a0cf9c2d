/** An exercise: each condition of its goal with its live number, and what the reader has at hand for it. */
import { useEffect, useState } from 'react';
import type { Condition, Dimension } from '../../../engine/index.ts';
import { cellsOf, isMet, readingsIn } from '../../../store/lesson/form.ts';
import { isSpaceTried } from '../../../store/lesson/progress.ts';
import { useActions, useApp } from '../../base/context.ts';
import { usePlayer } from '../../panels/learn/kit.ts';
import { Tick } from '../../panels/learn/tick.tsx';
import {
  deedText,
  readingMeans,
  readingName,
  textOf,
  valueText,
  wantedText,
} from '../../told/lesson-text.ts';
import { useEntry } from './step.ts';
import type { StepProps } from './step.ts';

const HINT_AFTER_MS = 60_000;
/** Fewer settings are tried sooner by hand. */
const WORTH_TRYING = 5;

export function Task(props: StepProps) {
  const { tongue, progress, lesson, step } = props;
  const { task: says } = tongue.says;
  const player = usePlayer();
  const actions = useActions();
  const scenario = useApp((state) => state.scenario);
  const { goal, hint, hands, offers = [], space = [] } = step.exercise!;
  const [open, setOpen] = useState<'hint' | 'means' | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setOpen((now) => now ?? 'hint'), HINT_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  const turn = (part: typeof open) => ({
    'aria-expanded': open === part,
    onClick: () => setOpen(open === part ? null : part),
  });
  const settings = space.length > 0 ? cellsOf(space).length : 0;
  return (
    <div className="lesson-below lesson-task">
      <ul ref={useEntry<HTMLUListElement>()} tabIndex={-1} className="lesson-goal">
        {goal.map((condition, index) => (
          <GoalLine key={index} {...props} condition={condition} />
        ))}
        {hands !== undefined && (
          <li>{says.hands({ n: progress.live?.conduct.hands ?? 0, of: hands })}</li>
        )}
      </ul>
      <Standing {...props} />
      {space.map((dimension) => (
        <Choice key={dimension.path} {...props} dimension={dimension} />
      ))}
      {offers.length > 0 && !progress.solution && (
        <div className="lesson-offers">
          {offers.map((deed, index) => (
            <button
              key={index}
              type="button"
              className="button quiet"
              onClick={() => actions.hand(deed)}
            >
              {deedText(tongue, scenario, deed)}
            </button>
          ))}
        </div>
      )}
      <div className="lesson-aids">
        {settings >= WORTH_TRYING && (
          <button type="button" className="link" onClick={() => actions.openPanel('cells')}>
            {says.tryAll({ n: settings })}
          </button>
        )}
        {hint !== undefined && !progress.solution && (
          <button type="button" className="link" {...turn('hint')}>
            {says.hint}
          </button>
        )}
        <button type="button" className="link" onClick={() => player.again()}>
          {says.again}
        </button>
        <button
          type="button"
          className="link lesson-info"
          aria-label={says.means}
          {...turn('means')}
        >
          <span aria-hidden="true">?</span>
        </button>
      </div>
      <div className="lesson-aside" aria-live="polite">
        {open === 'hint' && !progress.solution && <p>{textOf(tongue, lesson, hint)}</p>}
        {open === 'means' &&
          readingsIn(goal).map((name) => (
            <p key={name}>
              <b>{readingName(tongue, name)}:</b> {readingMeans(tongue, name)}
            </p>
          ))}
      </div>
    </div>
  );
}

function GoalLine({ tongue, progress, condition }: StepProps & { readonly condition: Condition }) {
  const { task: says } = tongue.says;
  const [name] = condition;
  const readings = progress.live?.readings ?? progress.marks[progress.step]?.readings;
  const value = readings?.[name] ?? null;
  const met = readings !== undefined && isMet(condition, readings);
  return (
    <li>
      <Tick is={met ? 'met' : 'open'} label={met ? says.met : says.open} />
      <span>
        {readingName(tongue, name)}: <b>{value === null ? '–' : valueText(tongue, name, value)}</b>{' '}
        <small>({says.goal({ wanted: wantedText(tongue, condition) })})</small>
      </span>
    </li>
  );
}

/** Solved, against the rules, or shown to have no solution. */
function Standing({ tongue, progress }: StepProps) {
  const { task: says, lesson } = tongue.says;
  const actions = useActions();
  const { solution, live, cells } = progress;
  const foul = live?.conduct.foul;
  const solve = cells?.filter(({ solves }) => solves).length ?? 0;
  return (
    <output className="lesson-standing" data-solved={solution !== null}>
      {solution && (
        <>
          <b>{says.solved}</b>{' '}
          <button type="button" className="link" onClick={() => actions.openPanel('parts')}>
            {lesson.solutionLink}
          </button>
        </>
      )}
      {foul && (foul === 'too-many' ? says.tooMany : says.notFree)}
      {!solution && !foul && isSpaceTried(progress) && says.tried({ n: cells!.length, solve })}
    </output>
  );
}

function Choice({ tongue, lesson, dimension }: StepProps & { readonly dimension: Dimension }) {
  const actions = useActions();
  const { path, values, say } = dimension;
  const now = useApp(({ run }) => run.settings.findLast((one) => one.path === path)?.value);
  const name = textOf(tongue, lesson, say) ?? say;
  return (
    <fieldset className="lesson-choice" aria-label={name}>
      <b aria-hidden="true">{name}</b>
      {values.map((value) => (
        <button
          key={value}
          type="button"
          aria-pressed={value === now}
          onClick={() => actions.tune([{ path, value }])}
        >
          {textOf(tongue, lesson, String(value)) ?? value}
        </button>
      ))}
    </fieldset>
  );
}
