import { useState } from 'react';
import { WHITEBOARD } from '../../app/state/board.ts';
import { NUMBERED } from '../lesson/talks.ts';
import { textOfFile } from '../../app/persistence/documents.ts';
import { hasPanel } from '../../app/state/panels.ts';
import { taskProblemText } from './formats/results.ts';
import { challengeTasks, exercisesIn, puzzleTasks, readTask } from './formats/task.ts';
import { LINK_LENGTH_MAX } from '../../formats/link/link.ts';
import { loadProblems } from '../../ui/text/problems/load.ts';
import { Button, ToggleButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { FileButton } from '../../ui/kit/inputs.tsx';
import { useLazy } from '../../ui/kit/lazy.ts';
import { CardButton } from '../../ui/kit/page.tsx';
import { OwnTask } from './own-task-form.tsx';
import type { TextProps } from './props.ts';
import { homeworkOf } from './state.ts';
import { describeTask } from './task-text.ts';

const SOURCES = ['own', 'builtIn', 'earlier'] as const;

export function TaskChoice(props: TextProps) {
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
      {source === 'own' && <OwnTask {...props} />}
      {source === 'builtIn' && <BuiltInTasks {...props} />}
      {source === 'earlier' && <EarlierTask {...props} />}
    </>
  );
}

function BuiltInTasks(props: TextProps) {
  const homework = homeworkOf(useShell().app);
  const tasks = [
    ...(hasPanel('learn') ? NUMBERED.flatMap(({ id }) => exercisesIn(id)) : []),
    ...(hasPanel(WHITEBOARD) ? puzzleTasks() : []),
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

function EarlierTask(props: TextProps) {
  const { text } = props;
  const { app } = useShell();
  const homework = homeworkOf(app);
  const problems = useLazy(loadProblems);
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
        <FileButton onFile={(file) => textOfFile(file).then(choose)}>{text.task.file}</FileButton>
      </div>
      {error && <p role="alert">{error}</p>}
    </form>
  );
}
