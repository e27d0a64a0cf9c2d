/** Learn: where to start, the card, the interview corner; below them all lessons, and what a teacher needs. */
import { useState } from 'react';
import type { Lesson, Problem } from '../../../engine/index.ts';
import { textOfFile } from '../../../store/files/documents.ts';
import { readLessonText } from '../../../store/lesson/links.ts';
import { BEGINNER_PATH, NUMBERED } from '../../../store/lesson/talks.ts';
import type { Panel as PanelId } from '../../../store/state/state.ts';
import { loadProblems } from '../../../words/load-problems.ts';
import { problemText } from '../../../words/problems.ts';
import { useActions, useShell } from '../../base/context.ts';
import { useLate } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { textOf, titleOf } from '../../told/lesson-text.ts';
import { rows } from '../glossary/rows.ts';
import { DeedRow } from '../more/menu-rows.tsx';
import { useLessonTongue, usePlayer } from './kit.ts';
import type { Spoken } from './kit.ts';
import { Tick } from './tick.tsx';
import './learn.css';

export function LearnPanel() {
  const tongue = useLessonTongue();
  const player = usePlayer();
  const actions = useActions();
  if (!tongue) return null;
  const { menu, card, interview, hall, maker } = tongue.says;
  const unfinished = (lessons: readonly Lesson[]) =>
    lessons.filter((one) => !player.finished.has(one));
  const tally = (lessons: readonly Lesson[]): string | undefined => {
    const n = lessons.length - unfinished(lessons).length;
    return n > 0 ? menu.finishedOf({ n, of: lessons.length }) : undefined;
  };
  const ticked = (name: string, lessons: readonly Lesson[]) => (
    <>
      {unfinished(lessons).length === 0 && <Tick is="met" label={menu.finished} />} {name}
    </>
  );
  const door = (panel: PanelId, { title, means }: { title: string; means: string }) => (
    <button
      type="button"
      className="panel-row"
      data-panel={panel}
      onClick={() => actions.openPanel(panel)}
    >
      <b>{title}</b>
      <small>{means}</small>
    </button>
  );
  return (
    <Panel title={menu.title}>
      <DeedRow
        name={ticked(menu.start, BEGINNER_PATH)}
        means={tally(BEGINNER_PATH) ?? menu.startMeans}
        onPress={() =>
          player.start({ lesson: unfinished(BEGINNER_PATH)[0] ?? NUMBERED[0]!, step: 0 })
        }
      />
      {door('card', card)}
      {door('glossary', rows.glossary.label[tongue.language])}
      {door('interview', interview)}
      <details className="panel-row learn-fold">
        <summary>
          <b>{menu.all}</b> <span className="second">{tally(NUMBERED)}</span>
        </summary>
        {NUMBERED.map((lesson, index) => (
          <DeedRow
            key={lesson.id}
            name={ticked(`${index + 1}. ${titleOf(tongue, lesson)}`, [lesson])}
            means={textOf(tongue, lesson, 'aim') ?? ''}
            onPress={() => player.start({ lesson, step: 0 })}
          />
        ))}
        <DeedRow
          name={menu.hops}
          onPress={() => {
            actions.openPanel(null);
            actions.learnOpening();
          }}
        />
      </details>
      {door('hall', hall)}
      {door('maker', maker)}
      <LessonFile tongue={tongue} />
    </Panel>
  );
}

function LessonFile({ tongue }: Spoken) {
  const { menu } = tongue.says;
  const { store } = useShell().app;
  const player = usePlayer();
  const [problem, setProblem] = useState<Problem | null>(null);
  const problems = useLate(problem && loadProblems);
  const open = async (file: File): Promise<void> => {
    const text = await textOfFile(file);
    if (typeof text !== 'string') {
      store.setState({ panel: null, notice: text.notice });
      return;
    }
    const read = readLessonText(text);
    if (read.ok) player.start({ lesson: read.value, step: 0 });
    else setProblem(read.problem);
  };
  return (
    <>
      <label className="button quiet file">
        {menu.file}
        <input
          type="file"
          className="sr-only"
          accept=".json,.jsonc,application/json"
          onChange={({ target }) => {
            const file = target.files?.[0];
            if (file) void open(file);
            // The same file may be chosen again once it is mended.
            target.value = '';
          }}
        />
      </label>
      <p role="alert">
        {problem &&
          problems &&
          `${menu.notALesson} ${problemText(problems, { ...problem, field: problem.path })}`}
      </p>
    </>
  );
}
