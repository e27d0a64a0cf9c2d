/**
 * The whiteboard's collapsible lists of stories (short lessons) and puzzles. A list's titles are
 * loaded when the user expands it.
 */
import { useEffect, useRef, useState } from 'react';
import { PUZZLE_IDS } from './puzzles/index.ts';
import { loadPuzzleText } from './puzzles/text/load.ts';
import { useShell } from '../ui/kit/context.ts';
import { useLazy } from '../ui/kit/lazy.ts';
import type { ChunkLoader } from '../ui/kit/lazy.ts';
import type { ChecklistItem } from '../ui/kit/feature.ts';
import { findFeatureService } from '../ui/kit/registry.ts';
import { isPuzzleSolved } from './puzzles/solved.ts';
import { useBoard } from './context.ts';
import { whiteboardOf } from './state.ts';

const loadPuzzles: ChunkLoader<readonly ChecklistItem[]> = async (language) => {
  const { puzzles } = await loadPuzzleText(language);
  return PUZZLE_IDS.map((id) => ({
    title: puzzles[id].title,
    isDone: (app) => isPuzzleSolved(app.storage, id),
    open: (app) => whiteboardOf(app).openPuzzle(id),
  }));
};

function List({
  label,
  load,
}: {
  readonly label: string;
  readonly load: ChunkLoader<readonly ChecklistItem[]>;
}) {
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

export function StoryAndPuzzleLists() {
  const { text } = useBoard();
  const loadStories = findFeatureService('loadBoardStories');
  return (
    <div className="board-lists" data-slide="omit">
      {loadStories && <List label={text.lists.stories} load={loadStories} />}
      <List label={text.lists.puzzles} load={loadPuzzles} />
    </div>
  );
}
