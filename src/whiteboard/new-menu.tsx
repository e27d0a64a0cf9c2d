/** The whiteboard's "New" menu, which lists all the ways to start a board. */
import { useShell } from '../ui/kit/context.ts';
import { Dropdown } from '../ui/kit/popup/dropdown.tsx';
import { panelTitle } from '../ui/kit/registry.ts';
import { useBoard, useBoardState } from './context.ts';
import { StoryAndPuzzleLists } from './lists.tsx';
import { RaftLogsDialog } from './raft/form.tsx';

export function NewBoardMenu() {
  const { board, text } = useBoard();
  const { app, language } = useShell();
  const isTypingLogs = useBoardState((state) => state.isTypingLogs);
  return (
    <>
      <Dropdown
        className="board-new"
        label={text.newBoard.title}
        placement={{ preferredSides: ['top-start', 'top-end'] }}
      >
        <button type="button" onClick={board.openEmpty}>
          {text.newBoard.empty}
        </button>
        <button type="button" onClick={() => app.actions.openPanel('typed-history')}>
          {panelTitle('typed-history', language)}
        </button>
        <button type="button" onClick={() => board.showLogsForm(true)}>
          {text.newBoard.logs}
        </button>
        <StoryAndPuzzleLists />
        <button type="button" onClick={() => app.actions.openPanel('work')}>
          {text.earlierBoards({ name: panelTitle('work', language) })}
        </button>
      </Dropdown>
      {isTypingLogs && <RaftLogsDialog onClose={() => board.showLogsForm(false)} />}
    </>
  );
}
