/** The React context that gives every component of the whiteboard page its state and texts. */
import { createContext, use } from 'react';
import { useStore } from 'zustand';
import type { BoardView } from './model/viewer.ts';
import { actionsCompletingChoice } from './choice.ts';
import type { PendingChoice } from './choice.ts';
import type { BoardState, Whiteboard } from './state.ts';
import type { BoardMessages } from './text/en.ts';

export interface BoardContext {
  readonly board: Whiteboard;
  readonly view: BoardView;
  readonly text: BoardMessages;
  /** Returns the display name of a client or a replica, given its id. */
  readonly nameOf: (lane: string) => string;
  /**
   * True on a small screen, where the controls are below the diagram instead of at the ends of its
   * lanes.
   */
  readonly isCompact: boolean;
  /**
   * True on a phone, where time runs down the diagram and waiting messages are drawn as envelopes.
   */
  readonly isDown: boolean;
  /** True while the page is laid out as a picture for a slide. */
  readonly isSlide: boolean;
}

export const BoardReactContext = createContext<BoardContext | null>(null);

export const useBoard = (): BoardContext => use(BoardReactContext)!;

export const useBoardState = <T>(select: (state: BoardState) => T): T =>
  useStore(useBoard().board.store, select);

/**
 * Starts an action that the user must complete with another click, usually by picking a replica. If
 * there is no replica to pick, performs the action at once. That is so if the client contacts all
 * replicas itself, or if a puzzle fixes the replica.
 */
export function beginChoice({ board, view }: BoardContext, choice: PendingChoice): void {
  const [first] = 'client' in choice ? actionsCompletingChoice(view, choice) : [];
  if (first && (first.replica === undefined || view.puzzle)) board.act(first);
  else board.choose(choice);
}
