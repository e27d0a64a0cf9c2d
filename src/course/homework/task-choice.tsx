import { useState } from 'react';
import { WHITEBOARD_PANEL_ID } from '../../app/state/board.ts';
import { SELF_STUDY_LESSONS } from '../lesson/talks.ts';
import { readFileText } from '../../app/persistence/documents.ts';
import { hasPanel } from '../../app/state/panels.ts';
import { taskProblemText } from './formats/results.ts';
import { challengeTasks, exerciseTasksOfLesson, puzzleTasks, readTask } from './formats/task.ts';
import { LINK_LENGTH_MAX } from '../../formats/link/link.ts';
import { loadProblemMessages } from '../../ui/text/problems/load.ts';
import { Button, ToggleButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { FileButton } from '../../ui/kit/inputs.tsx';
import { useLazy } from '../../ui/kit/lazy.ts';
import { CardButton } from '../../ui/kit/page.tsx';
import { OwnTaskForm } from './own-task-form.tsx';
import type { HomeworkTextProps } from './props.ts';
import { getHomeworkController } from './state.ts';
import { describeTask } from './task-text.ts';

const SOURCES = ['own', 'builtIn', 'earlier'] as const;

export function TaskPicker(props: HomeworkTextProps) {
  const [source, setSource] = useState<(typeof SOURCES)[number]>('own');
  return (
    <>
      <div className="panel-views">
        {SOURCES.map((option) => (
          <ToggleButton
            key={option}
            aria-pressed={option === source}
            onClick={() => setSource(option)}
          >
            {props.text.task[option]}
          </ToggleButton>
        ))}
      </div>
      {source === 'own' && <OwnTaskForm {...props} />}
      {source === 'builtIn' && <BuiltInTasks {...props} />}
      {source === 'earlier' && <EarlierTask {...props} />}
    </>
  );
}

function BuiltInTasks(props: HomeworkTextProps) {
  const homework = getHomeworkController(useShell().app);
  const tasks = [
    ...(hasPanel('learn') ? SELF_STUDY_LESSONS.flatMap(({ id }) => exerciseTasksOfLesson(id)) : []),
    ...(hasPanel(WHITEBOARD_PANEL_ID) ? puzzleTasks() : []),
    ...(hasPanel('code') ? challengeTasks() : []),
  ];
  return (
    <>
      <p className="second">{props.text.task.builtInNote}</p>
      <div className="page-cards">
        {tasks.map((task, at) => {
          const { title, goal, origin } = describeTask(props, task);
          return (
            <CardButton
              key={at}
              title={title}
              hint={
                goal === title
                  ? origin
                  : `${origin} · ${props.lessonText.text.task.goal({ targetValue: goal })}`
              }
              onPress={() => homework.setTask(task, title)}
            />
          );
        })}
      </div>
    </>
  );
}

function EarlierTask(props: HomeworkTextProps) {
  const { text } = props;
  const { app } = useShell();
  const homework = getHomeworkController(app);
  const problems = useLazy(loadProblemMessages);
  const [link, setLink] = useState('');
  const [error, setError] = useState('');
  if (!problems) return null;
  const choose = (given: unknown): void => {
    if (typeof given !== 'string') return setError(text.problems.unreadable);
    const read = readTask(given);
    if (!read.ok) setError(taskProblemText(text, problems, read.problem));
    else if (!homework.setTask(read.task, describeTask(props, read.task).title))
      setError(text.form.problems.tooLong({ limit: LINK_LENGTH_MAX }));
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        choose(link);
      }}
    >
      <div className="page-cards">
        {app.work
          .list()
          .filter(({ kind }) => kind === 'task')
          .map((item) => (
            <CardButton
              key={item.id}
              title={item.name || item.title}
              onPress={() => homework.open(item)}
            />
          ))}
      </div>
      <label className="field">
        {text.task.link}
        <input type="text" value={link} onChange={({ target }) => setLink(target.value)} />
      </label>
      <div className="panel-buttons">
        <Button type="submit">{text.task.use}</Button>
        <FileButton onFile={(file) => readFileText(file).then(choose)}>{text.task.file}</FileButton>
      </div>
      {error && <p role="alert">{error}</p>}
    </form>
  );
}
