/** The lists of the stories and the puzzles. Their words are fetched when one is opened. */
import { useEffect, useRef, useState } from 'react';
import { isFinished } from '../../app/lesson/course/marks.ts';
import type { App } from '../../app/state/app.ts';
import { hasPanel } from '../../app/state/panels.ts';
import { puzzleItem } from '../../content/chapters.ts';
import { PUZZLE_IDS } from '../../content/puzzles/index.ts';
import { loadPuzzleText } from '../../content/puzzles/text/load.ts';
import { useShell } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import type { Load } from '../../kit/lazy.ts';
import { useBoard } from './context.ts';
import { whiteboardOf } from './state.ts';

interface Entry {
  readonly title: string;
  readonly isDone: (app: App) => boolean;
  readonly open: (app: App) => void;
}

const loadStories: Load<Entry[]> = async (language) => {
  const [{ STORIES }, { lessonsOf }, { loadLearn }] = await Promise.all([
    import('../../content/stories/index.ts'),
    import('../../app/lesson/lessons.ts'),
    import('../../views/lessons/text/load.ts'),
  ]);
  const texts: Readonly<Record<string, { title: string }>> = (await loadLearn(language)).lessons;
  return STORIES.map((lesson) => ({
    title: texts[lesson.id]!.title,
    isDone: (app) => lessonsOf(app).finished.has(lesson),
    open: (app) => lessonsOf(app).start({ lesson, stepIndex: 0 }),
  }));
};

const loadPuzzles: Load<Entry[]> = async (language) => {
  const { puzzles } = await loadPuzzleText(language);
  return PUZZLE_IDS.map((id) => ({
    title: puzzles[id].title,
    isDone: (app) => isFinished(app.storage, puzzleItem(id)),
    open: (app) => whiteboardOf(app).openPuzzle(id),
  }));
};

function List({ label, load }: { readonly label: string; readonly load: Load<Entry[]> }) {
  const { app } = useShell();
  const { text } = useBoard();
  const [isOpen, setOpen] = useState(false);
  const entries = useLazy(isOpen ? load : null);
  const list = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (isOpen && entries) list.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen, entries]);
  return (
    <details ref={list} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{label}</summary>
      {entries?.map(({ title, isDone, open }) => (
        <button key={title} type="button" onClick={() => open(app)}>
          {title} {isDone(app) && <small>✓ {text.lists.done}</small>}
        </button>
      ))}
    </details>
  );
}

export function Lists() {
  const { text } = useBoard();
  return (
    <div className="board-lists" data-slide="omit">
      {hasPanel('learn') && <List label={text.lists.stories} load={loadStories} />}
      <List label={text.lists.puzzles} load={loadPuzzles} />
    </div>
  );
}
