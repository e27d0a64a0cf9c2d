import type { DraftGoal, LessonDraft, ReadingValue } from '../../../engine/index.ts';
import { LESSON_LIMITS } from '../../../engine/index.ts';
import {
  LESSON_GOALS_MAX,
  choicesOf,
  subjectsOf,
  type MadeLesson,
  type LessonSourceRun,
} from '../state/maker.ts';
import { readingName, readingValueText } from '../../../views/lessons/lesson-text.ts';
import { Checkbox, Select, type Option } from '../../../kit/inputs.tsx';
import type { LessonTextProps } from '../../../views/lessons/kit.ts';
import { NumberField } from '../../../kit/number-field.tsx';

export interface LessonMakerProps extends LessonTextProps {
  readonly sourceRun: LessonSourceRun;
  readonly draft: LessonDraft;
  readonly onChange: (update: Partial<LessonDraft>) => void;
  /** The lesson last built from the draft, or null if none yet. */
  readonly builtLesson: MadeLesson | null;
}

interface Field {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export function MakerTextField({ label, value, onChange }: Field) {
  return (
    <label className="field">
      {label}
      <input
        type="text"
        maxLength={LESSON_LIMITS.text}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
    </label>
  );
}

function ChoiceField({ label, ...select }: Field & { readonly options: readonly Option[] }) {
  return (
    <label className="field">
      {label}
      <Select {...select} />
    </label>
  );
}

/** A select for a metric. An empty string in `names` is the "none" option. */
export function ReadingField({
  textContext,
  names,
  ...field
}: LessonTextProps & Field & { readonly names: readonly string[] }) {
  const nameOf = (name: string): string =>
    name === '' ? textContext.text.maker.noNumber : readingName(textContext, name);
  return <ChoiceField {...field} options={names.map((name) => [name, nameOf(name)])} />;
}

export function MakerTask(props: LessonMakerProps) {
  const { textContext, sourceRun, draft, onChange } = props;
  const { maker: messages } = textContext.text;
  const { task } = draft;
  const names = subjectsOf(sourceRun, 0);
  // The exercise's default goal: the learner's run must match the author's run on the metric named `reading`.
  const goalOf = (reading: string): DraftGoal => ({ reading, is: 'is' });
  return (
    <div className="maker-act">
      <Checkbox
        checked={task !== null}
        onChange={() => onChange({ task: task ? null : { say: '', goals: [goalOf(names[0]!)] } })}
      >
        <b>{messages.task}</b>
      </Checkbox>
      {task && (
        <div className="maker-inner">
          <p className="second">{messages.taskMeans}</p>
          <MakerTextField
            label={messages.taskText}
            value={task.say}
            onChange={(say) => onChange({ task: { ...task, say } })}
          />
          {[...task.goals, null].slice(0, LESSON_GOALS_MAX).map((goal, index) => {
            const put = (...next: DraftGoal[]): void =>
              onChange({ task: { ...task, goals: task.goals.toSpliced(index, 1, ...next) } });
            return (
              <fieldset key={index} aria-label={messages.number({ goalNumber: index + 1 })}>
                <ReadingField
                  textContext={textContext}
                  label={messages.number({ goalNumber: index + 1 })}
                  names={index === 0 ? names : ['', ...names]}
                  value={goal?.reading ?? ''}
                  onChange={(reading) => (reading === '' ? put() : put(goalOf(reading)))}
                />
                {goal && <Wanted {...props} goal={goal} onGoalChange={put} />}
              </fieldset>
            );
          })}
        </div>
      )}
    </div>
  );
}

function Wanted({
  textContext,
  builtLesson,
  goal,
  onGoalChange,
}: LessonMakerProps & { goal: DraftGoal; onGoalChange: (goal: DraftGoal) => void }) {
  const { maker: messages } = textContext.text;
  const { reading } = goal;
  const now = builtLesson?.authorReadings[reading];
  if (now === undefined) return <p className="second">{textContext.text.bet.marking}</p>;
  const to = goal.to === undefined ? now : goal.to;
  const format = (value: ReadingValue): string => readingValueText(textContext, reading, value);
  const choices = choicesOf(reading);
  return (
    <>
      {choices ? (
        <ChoiceField
          label={messages.compare}
          options={[...new Set([...choices, now])].map((one) => [JSON.stringify(one), format(one)])}
          value={JSON.stringify(to)}
          onChange={(value) => onGoalChange({ ...goal, to: JSON.parse(value) as ReadingValue })}
        />
      ) : (
        <div className="maker-pair">
          <ChoiceField
            label={messages.compare}
            options={Object.entries(messages.compares)}
            value={goal.is}
            onChange={(is) => onGoalChange({ ...goal, is: is as DraftGoal['is'] })}
          />
          <label className="field">
            {messages.value}
            <NumberField
              value={typeof to === 'number' ? to : null}
              inputMode="text"
              revertsOnBlur
              onChange={(value) => onGoalChange({ ...goal, to: value })}
              onEmpty={() => onGoalChange({ ...goal, to: null })}
            />
          </label>
        </div>
      )}
      <p className="second">{messages.now({ measuredValue: format(now) })}</p>
    </>
  );
}
