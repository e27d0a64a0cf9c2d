import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { LIMITS } from '../../engine/internal.ts';
import { LESSON_LIMITS } from '../../formats/lesson/types.ts';
import { LINK_LENGTH_MAX } from '../../formats/link/link.ts';
import { Button, LinkButton } from '../../ui/kit/buttons.tsx';
import { useApp, useShell } from '../../ui/kit/context.ts';
import { showReturnBanner } from '../../ui/kit/detour.tsx';
import { Checkbox } from '../../ui/kit/inputs.tsx';
import { NumberField } from '../../ui/kit/number-field.tsx';
import { panelTitle } from '../../ui/kit/registry.ts';
import { useLessonController } from '../lesson/views/kit.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import { GoalFields } from './goal-fields.tsx';
import { BackToHomeworkBanner } from './entries.tsx';
import { TASK_PERMISSIONS, makeOwnTask, measureTeacherRun, suggestedGoal } from './own-task.ts';
import type { GoalMeasurements, OwnTaskProblem, TaskDraft, TeacherRun } from './own-task.ts';
import type { HomeworkTextProps } from './props.ts';
import { getHomeworkController } from './state.ts';
import { describeTask } from './task-text.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';

/**
 * The form in which a teacher turns their own run into a task. If the teacher has not yet done
 * anything on the map, the form asks them to do so first.
 */
export function OwnTaskForm(props: HomeworkTextProps) {
  const { form: text } = props.text;
  const { app } = useShell();
  const run = useApp((state) => state.run);
  const scenario = useApp((state) => state.scenario);
  const playhead = useApp((state) => state.playhead);
  const isGuided = useApp((state) => state.guided !== null);
  const teacher = useMemo(() => ({ run, scenario, playhead }), [run, scenario, playhead]);
  const count = new Set(run.interventions.map(({ at }) => at)).size;
  const goToMap = (): void => {
    showReturnBanner(app, BackToHomeworkBanner);
    if (isGuided) app.actions.openPlayground();
    else app.actions.openPanel(null);
  };
  return isGuided || count === 0 ? (
    <>
      <p>{text.solveFirst}</p>
      <Button onClick={goToMap}>{text.toMap}</Button>
    </>
  ) : (
    <>
      <p>
        {text.yourRun({ count })} <LinkButton onClick={goToMap}>{text.toMap}</LinkButton>
      </p>
      <TaskForm {...props} teacher={teacher} />
    </>
  );
}

function useTeacherReadings(teacher: TeacherRun) {
  const { openWorker } = useLessonController().grader;
  const [runner] = useState(() => createTaskRunner({ openWorker, maxWorkers: 1 }));
  const [measured, setMeasured] = useState<GoalMeasurements | null>(null);
  const [status, setStatus] = useState<OwnTaskProblem | 'checking' | null>(null);
  useEffect(() => {
    measureTeacherRun(runner, teacher).then(setMeasured, () => setStatus('failed'));
    return runner.stop;
  }, [runner, teacher]);
  return { runner, measured, status, setStatus };
}

function TaskForm(props: HomeworkTextProps & { readonly teacher: TeacherRun }) {
  const { teacher } = props;
  const { form: text } = props.text;
  const { app, language } = useShell();
  const homework = getHomeworkController(app);
  const draft = useStore(homework.store, (state) => state.draft);
  const { runner, measured, status, setStatus } = useTeacherReadings(teacher);
  const message =
    status && status !== 'checking' ? (
      <p role="alert">
        {status === 'tooLong'
          ? text.problems.tooLong({ limit: LINK_LENGTH_MAX })
          : text.problems[status]}
      </p>
    ) : (
      <output {...ANNOUNCED_PROPS}>{(status !== null || !measured) && text.checking}</output>
    );
  if (!measured) return message;

  // The draft may have been written for another scenario, so its goals can refer to phones or
  // replicas that this scenario lacks. In that case, use the suggested goal instead.
  const goals = draft.goals?.every(({ reading }) => measured.names.includes(reading))
    ? draft.goals
    : [suggestedGoal(measured)];
  const change = (fields: Partial<TaskDraft>): void => {
    runner.stop();
    setStatus(null);
    homework.store.setState({ draft: { ...draft, ...fields } });
  };
  const submit = async (): Promise<void> => {
    setStatus('checking');
    const title = panelTitle('homework', language);
    const task = await makeOwnTask(runner, teacher, { ...draft, goals }, { language, title });
    if (typeof task === 'string') setStatus(task);
    else homework.setTask(task, describeTask(props, task).title);
  };
  const textField = (field: 'instruction' | 'hint') => (
    <label className="field">
      {text[field]}
      <input
        type="text"
        maxLength={LESSON_LIMITS.text}
        value={draft[field]}
        onChange={({ target }) => change({ [field]: target.value })}
      />
    </label>
  );
  return (
    <form
      className="homework-form"
      onSubmit={(event) => {
        event.preventDefault();
        submit().catch(() => setStatus('failed'));
      }}
    >
      {textField('instruction')}
      <GoalFields
        {...props}
        goals={goals}
        measured={measured}
        onChange={(next) => change({ goals: next })}
      />
      <Permissions text={props.text} chosen={draft.permissions} onChange={change} />
      <div className="homework-fields">
        {textField('hint')}
        <label className="field">
          {text.maxActions}
          <NumberField
            value={draft.maxActions}
            min={1}
            max={LIMITS.interventions}
            isWhole
            onChange={(maxActions) => change({ maxActions })}
            onEmpty={() => change({ maxActions: null })}
          />
        </label>
      </div>
      <div className="panel-buttons">
        <Button type="submit">{text.submit}</Button>
        {message}
      </div>
    </form>
  );
}

function Permissions({
  text: { form: text },
  chosen,
  onChange,
}: Pick<HomeworkTextProps, 'text'> & {
  readonly chosen: TaskDraft['permissions'];
  readonly onChange: (fields: Partial<TaskDraft>) => void;
}) {
  return (
    <fieldset className="homework-permissions">
      <legend>{text.allowed}</legend>
      {TASK_PERMISSIONS.map((permission) => (
        <Checkbox
          key={permission}
          checked={chosen.includes(permission)}
          onChange={(isOn) =>
            onChange({
              permissions: TASK_PERMISSIONS.filter((candidate) =>
                candidate === permission ? isOn : chosen.includes(candidate),
              ),
            })
          }
        >
          {text.permissions[permission]}
        </Checkbox>
      ))}
      <p className="second">{text.alwaysAllowed}</p>
    </fieldset>
  );
}
