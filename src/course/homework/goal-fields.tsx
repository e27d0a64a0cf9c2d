import { LESSON_LIMITS } from '../../formats/lesson/types.ts';
import { shortDuration } from '../../ui/text/format.ts';
import { LinkButton } from '../../ui/kit/buttons.tsx';
import { Select } from '../../ui/kit/inputs.tsx';
import { NumberField } from '../../ui/kit/number-field.tsx';
import { readingName, readingValueText } from '../lesson/views/lesson-text.ts';
import {
  defaultGoalForReading,
  sampleThatDecidesGrade,
  possibleReadingValues,
} from './own-task.ts';
import type { GoalDraft, GoalMeasurements } from './own-task.ts';
import type { HomeworkTextProps } from './props.ts';

const COMPARISONS = ['>=', '<=', 'is'] as const;

interface Props extends HomeworkTextProps {
  readonly goals: readonly GoalDraft[];
  readonly measured: GoalMeasurements;
  readonly onChange: (goals: readonly GoalDraft[]) => void;
}

export function GoalFields({ text: { form: text }, lessonText, goals, measured, onChange }: Props) {
  const { names } = measured;
  const judged = sampleThatDecidesGrade(measured, goals);
  const unused = names.find((name) => goals.every(({ reading }) => reading !== name))!;
  return (
    <>
      {goals.map((goal, index) => {
        const label = text.goal({ goalNumber: index + 1 });
        const change = (fields: Partial<GoalDraft>) =>
          onChange(goals.with(index, { ...goal, ...fields }));
        const values = possibleReadingValues(goal.reading);
        return (
          <fieldset key={index} className="homework-fields" aria-label={label}>
            <label className="field">
              {label}
              <Select
                value={goal.reading}
                options={names.map((name) => [name, readingName(lessonText, name)])}
                onChange={(reading) => change(defaultGoalForReading(reading, measured))}
              />
            </label>
            <label className="field">
              {text.comparison}
              {values ? (
                <Select
                  value={values.indexOf(goal.value)}
                  options={values.map((value, at) => [
                    at,
                    readingValueText(lessonText, goal.reading, value),
                  ])}
                  onChange={(at) => change({ value: values[at]! })}
                />
              ) : (
                <Select
                  value={goal.comparison}
                  options={COMPARISONS.map((comparison) => [
                    comparison,
                    text.comparisons[comparison],
                  ])}
                  onChange={(comparison) => change({ comparison })}
                />
              )}
            </label>
            {!values && (
              <label className="field">
                {text.value}
                <NumberField
                  value={Number(goal.value)}
                  inputMode="text"
                  onChange={(value) => change({ value })}
                />
              </label>
            )}
            <p className="second">
              {text.measured({
                time: shortDuration(judged.at),
                measuredValue: readingValueText(
                  lessonText,
                  goal.reading,
                  judged.readings[goal.reading] ?? null,
                ),
              })}
              {goals.length > 1 && (
                <LinkButton onClick={() => onChange(goals.toSpliced(index, 1))}>
                  {text.removeGoal}
                </LinkButton>
              )}
            </p>
          </fieldset>
        );
      })}
      {goals.length < LESSON_LIMITS.conditions && (
        <LinkButton onClick={() => onChange([...goals, defaultGoalForReading(unused, measured)])}>
          {text.addGoal}
        </LinkButton>
      )}
    </>
  );
}
