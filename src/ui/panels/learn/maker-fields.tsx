/** Fields of the form that makes a lesson, and its task. */
import type { DraftGoal, LessonDraft, ReadingValue } from '../../../engine/index.ts';
import { LESSON_LIMITS } from '../../../store/lesson/form.ts';
import { GOALS, choicesOf, subjectsOf } from '../../../store/lesson/maker.ts';
import type { Made, Material } from '../../../store/lesson/maker.ts';
import { readingName, valueText } from '../../told/lesson-text.ts';
import type { Spoken } from './kit.ts';

export interface Making extends Spoken {
  readonly material: Material;
  readonly draft: LessonDraft;
  readonly change: (news: Partial<LessonDraft>) => void;
  /** What the draft came to last; null: nothing yet. */
  readonly made: Made | null;
}

interface Field {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export function TextField({ label, value, onChange }: Field) {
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

function ChoiceField(
  props: Field & { readonly options: readonly (readonly [value: string, text: string])[] },
) {
  return (
    <label className="field">
      {props.label}
      <select value={props.value} onChange={(event) => props.onChange(event.target.value)}>
        {props.options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** '' among the names stands for none. */
export function ReadingField({
  tongue,
  names,
  ...field
}: Spoken & Field & { readonly names: readonly string[] }) {
  const nameOf = (name: string): string =>
    name === '' ? tongue.says.maker.noNumber : readingName(tongue, name);
  return <ChoiceField {...field} options={names.map((name) => [name, nameOf(name)])} />;
}

export function MakerTask(props: Making) {
  const { tongue, material, draft, change } = props;
  const { maker: says } = tongue.says;
  const { task } = draft;
  const names = subjectsOf(material, 0);
  // Until the teacher says otherwise, the goal is what her own run has come to.
  const goalOf = (reading: string): DraftGoal => ({ reading, is: 'is' });
  return (
    <div className="maker-act">
      <label className="choice">
        <input
          type="checkbox"
          checked={task !== null}
          onChange={() => change({ task: task ? null : { say: '', goals: [goalOf(names[0]!)] } })}
        />
        <b>{says.task}</b>
      </label>
      {task && (
        <div className="maker-inner">
          <p className="second">{says.taskMeans}</p>
          <TextField
            label={says.taskSays}
            value={task.say}
            onChange={(say) => change({ task: { ...task, say } })}
          />
          {[...task.goals, null].slice(0, GOALS).map((goal, index) => {
            const put = (...next: DraftGoal[]): void =>
              change({ task: { ...task, goals: task.goals.toSpliced(index, 1, ...next) } });
            return (
              <fieldset key={index} aria-label={says.number({ n: index + 1 })}>
                <ReadingField
                  tongue={tongue}
                  label={says.number({ n: index + 1 })}
                  names={index === 0 ? names : ['', ...names]}
                  value={goal?.reading ?? ''}
                  onChange={(reading) => (reading === '' ? put() : put(goalOf(reading)))}
                />
                {goal && <Wanted {...props} goal={goal} put={put} />}
              </fieldset>
            );
          })}
        </div>
      )}
    </div>
  );
}

function Wanted({
  tongue,
  made,
  goal,
  put,
}: Making & { goal: DraftGoal; put: (goal: DraftGoal) => void }) {
  const { maker: says } = tongue.says;
  const { reading } = goal;
  const now = made?.now[reading];
  if (now === undefined) return <p className="second">{tongue.says.bet.marking}</p>;
  const to = goal.to === undefined ? now : goal.to;
  const told = (value: ReadingValue): string => valueText(tongue, reading, value);
  const choices = choicesOf(reading);
  return (
    <>
      {choices ? (
        <ChoiceField
          label={says.compare}
          options={[...new Set([...choices, now])].map((one) => [JSON.stringify(one), told(one)])}
          value={JSON.stringify(to)}
          onChange={(value) => put({ ...goal, to: JSON.parse(value) as ReadingValue })}
        />
      ) : (
        <div className="maker-pair">
          <ChoiceField
            label={says.compare}
            options={Object.entries(says.compares)}
            value={goal.is}
            onChange={(is) => put({ ...goal, is: is as DraftGoal['is'] })}
          />
          <label className="field">
            {says.value}
            <input
              type="number"
              value={typeof to === 'number' ? to : ''}
              onChange={({ target }) =>
                put({ ...goal, to: target.value === '' ? null : Number(target.value) })
              }
            />
          </label>
        </div>
      )}
      <p className="second">{says.now({ value: told(now) })}</p>
    </>
  );
}
