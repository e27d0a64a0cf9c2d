import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { loadPuzzleText } from '../../whiteboard/model.ts';
import { loadHomeworkText } from './text/load.ts';
import { useShell } from '../../ui/kit/context.ts';
import { hideReturnBanner } from '../../ui/kit/detour.tsx';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { Page, PageSection } from '../../ui/kit/page.tsx';
import { panelTitle } from '../../ui/kit/registry.ts';
import { useLessonTextContext } from '../lesson/views/kit.ts';
import { SubmissionLinksForm } from './links-form.tsx';
import { HomeworkResults } from './results.tsx';
import { getHomeworkController } from './state.ts';
import { TaskCard } from './task-card.tsx';
import { TaskPicker } from './task-choice.tsx';
import '../../ui/kit/panel/inside.css';
import './homework.css';

export function HomeworkPage() {
  const { app, language } = useShell();
  const text = usePanelChunk(loadHomeworkText);
  const lessonText = useLessonTextContext();
  const puzzleText = usePanelChunk(loadPuzzleText);
  const { task, grading } = useStore(getHomeworkController(app).store);
  useEffect(() => hideReturnBanner(app), [app]);
  // Move the focus to the task's section when the task changes, because the focused button has just
  // been removed.
  const previousTask = useRef(task);
  useEffect(() => {
    if (previousTask.current !== task) document.getElementById('homework-task')?.focus();
    previousTask.current = task;
  }, [task]);
  useFileDrop();
  const isLoaded = Boolean(text && lessonText && puzzleText);
  // Load the Devanagari font, because students' names may need it in any language. The font is
  // large, so it is loaded only after the page's texts.
  useEffect(() => {
    if (isLoaded) import('../../ui/kit/hindi-font.css').catch(() => undefined);
  }, [isLoaded]);
  if (!text || !lessonText || !puzzleText) return null;
  const props = { text, lessonText, puzzleText };
  return (
    <Page title={panelTitle('homework', language)} introduction={text.lead}>
      <PageSection id="homework-task" title={text.task.title}>
        {task ? <TaskCard {...props} task={task} /> : <TaskPicker {...props} />}
      </PageSection>
      <PageSection id="homework-links" title={text.links.title}>
        {!task && <p className="second">{text.links.needsTask}</p>}
        {(task || grading.status !== 'idle') && <SubmissionLinksForm text={text} />}
      </PageSection>
      {grading.status === 'done' && <HomeworkResults {...props} {...grading} />}
    </Page>
  );
}

const NOT_A_LIST = /\.(?:json[cl5]?|ndjson|m?js|edn|log)$/i;

/**
 * When a file is dropped on this page, grades it as a class list. If the file's extension shows
 * that it is not a class list, the app's usual drop handler gets it instead.
 */
function useFileDrop(): void {
  const { app } = useShell();
  useEffect(() => {
    const take = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      const [file] = event.dataTransfer.files;
      if (file && NOT_A_LIST.test(file.name)) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      if (event.type !== 'drop' || !file) return;
      document.getElementById('homework-links')?.focus();
      void getHomeworkController(app).gradeFile(file);
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'drop'] as const)
      addEventListener(type, take, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [app]);
}
