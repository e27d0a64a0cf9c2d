import { useState } from 'react';
import type { Lesson, Problem } from '../../../engine/index.ts';
import { textOfFile } from '../../../store/persistence/documents.ts';
import { readLessonText } from '../../../store/lesson/links.ts';
import { BEGINNER_PATH, NUMBERED } from '../../../store/lesson/talks.ts';
import type { PanelId } from '../../../store/state/state.ts';
import { loadProblems } from '../../../i18n/catalogues.ts';
import { problemText } from '../../../i18n/problems.ts';
import { useActions, useShell } from '../../base/context.ts';
import { useLazy } from '../../base/lazy.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { lessonTextOf, titleOf } from '../../text/lesson-text.ts';
import { PANEL_LABELS } from '../../../i18n/panels/labels.ts';
import { RowButton } from '../../base/buttons.tsx';
import { FileButton } from '../../base/inputs.tsx';
import { ActionRow } from '../more/menu-rows.tsx';
import { useLessonTextContext, usePlayer } from './kit.ts';
import type { LessonTextProps } from './kit.ts';
import { Tick } from './tick.tsx';
import './learn.css';

export function LearnPanel() {
  const context = useLessonTextContext();
  const player = usePlayer();
  const actions = useActions();
  if (!context) return null;
  const { menu, card, interview, hall, maker } = context.says;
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
  const panelLink = (panel: PanelId, { title, means }: { title: string; means: string }) => (
    <RowButton data-panel={panel} onClick={() => actions.openPanel(panel)}>
      <b>{title}</b>
      <small>{means}</small>
    </RowButton>
  );
  return (
    <Panel title={menu.title}>
      <ActionRow
        name={ticked(menu.start, BEGINNER_PATH)}
        means={tally(BEGINNER_PATH) ?? menu.startMeans}
        onPress={() =>
          player.start({ lesson: unfinished(BEGINNER_PATH)[0] ?? NUMBERED[0]!, step: 0 })
        }
      />
      {panelLink('card', card)}
      {panelLink('glossary', PANEL_LABELS.glossary[context.language])}
      {panelLink('interview', interview)}
      <details className="panel-row learn-fold">
        <summary>
          <b>{menu.all}</b> <span className="second">{tally(NUMBERED)}</span>
        </summary>
        {NUMBERED.map((lesson, index) => (
          <ActionRow
            key={lesson.id}
            name={ticked(`${index + 1}. ${titleOf(context, lesson)}`, [lesson])}
            means={lessonTextOf(context, lesson, 'aim') ?? ''}
            onPress={() => player.start({ lesson, step: 0 })}
          />
        ))}
        <ActionRow
          name={menu.hops}
          onPress={() => {
            actions.openPanel(null);
            actions.learnOpening();
          }}
        />
      </details>
      {panelLink('hall', hall)}
      {panelLink('maker', maker)}
      <LessonFile tongue={context} />
    </Panel>
  );
}

function LessonFile({ tongue: context }: LessonTextProps) {
  const { menu } = context.says;
  const { store } = useShell().app;
  const player = usePlayer();
  const [problem, setProblem] = useState<Problem | null>(null);
  const problems = useLazy(problem && loadProblems);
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
      <FileButton onFile={open}>{menu.file}</FileButton>
      <p role="alert">
        {problem &&
          problems &&
          `${menu.notALesson} ${problemText(problems, { ...problem, field: problem.path })}`}
      </p>
    </>
  );
}
