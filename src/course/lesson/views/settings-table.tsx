import { isConditionMet } from '../../../engine/internal.ts';
import type { SettingsOutcome } from '../../model.ts';
import { hasTriedAllSettings, currentLessonStep } from '../progress.ts';
import { useActions } from '../../../ui/kit/context.ts';
import { useLessonProgress } from './kit.ts';
import type { LessonTextProps } from './kit.ts';
import { readingName, readingText, lessonTextOf, requiredValueText } from './lesson-text.ts';
import { GoalStatusIcon } from './tick.tsx';
import { ANNOUNCED_PROPS } from '../../../ui/kit/announced.ts';

/**
 * Lists every combination of the open exercise's settings, and marks which of the goal's conditions
 * each combination meets.
 */
export function SettingsTable({ textContext: context }: LessonTextProps) {
  const actions = useActions();
  const progress = useLessonProgress();
  const { goal = [], settings: space = [] } = currentLessonStep(progress)?.exercise ?? {};
  const { lesson, settingsOutcomes } = progress;
  if (!lesson) return null;
  const { task: text } = context.text;
  const labelOf = (key: SettingsOutcome['settings'][number]['value']): string =>
    lessonTextOf(context, lesson, String(key)) ?? String(key);
  const nameOf = ({ settings }: SettingsOutcome): string =>
    settings
      .map(({ value }, index) => `${labelOf(space[index]!.label)}\u00a0${labelOf(value)}`)
      .join(' ');
  const solvingCount = settingsOutcomes?.filter(({ solves }) => solves).length ?? 0;
  return (
    <>
      <output {...ANNOUNCED_PROPS} className="panel-lead">
        {hasTriedAllSettings(progress)
          ? text.tried({ settingCount: settingsOutcomes!.length, solvingCount })
          : text.trying}
      </output>
      <p className="second" data-slide="omit">
        {text.cells}
      </p>
      <ol className="learn-goals">
        {goal.map((condition, index) => (
          <li key={index}>
            {readingName(context, condition[0])} (
            {text.goal({ targetValue: requiredValueText(context, condition) })})
          </li>
        ))}
      </ol>
      <div
        className="learn-cells"
        style={{ gridTemplateColumns: `repeat(${space.at(-1)?.values.length ?? 1}, 1fr)` }}
      >
        {settingsOutcomes?.map((cell) => (
          <button
            key={nameOf(cell)}
            type="button"
            data-solves={cell.solves}
            onClick={() => {
              actions.openPanel(null);
              actions.changeSettings(cell.settings);
            }}
          >
            {nameOf(cell)}{' '}
            <span>
              {goal.map((condition, index) => (
                <GoalStatusIcon
                  key={index}
                  status={isConditionMet(condition, cell.readings) ? 'met' : 'wrong'}
                  label={readingText(context, condition[0], cell.readings)}
                />
              ))}
            </span>
          </button>
        ))}
      </div>
    </>
  );
}
