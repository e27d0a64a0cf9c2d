/**
 * The description of a puzzle in the side column, and the buttons for its requests on a small
 * screen.
 */
import { returnToPreviousPage } from '../../app/state/origin.ts';
import { PUZZLES, PUZZLE_IDS } from './index.ts';
import type { PuzzleId } from './index.ts';
import { loadPuzzleText } from './text/load.ts';
import type { ActionOf } from '../model.ts';
import { announcementProps } from '../../ui/kit/announced.ts';
import { LinkButton } from '../../ui/kit/buttons.tsx';
import { ToolIcon } from '../../ui/kit/icons/icons.tsx';
import { useLazy } from '../../ui/kit/lazy.ts';
import { useBoard, useBoardState } from '../context.ts';
import { BoardVerdictsPanel } from '../verdicts.tsx';
import { PuzzleResult } from './result.tsx';
import './puzzles.css';

export function PuzzleTask({ id }: { readonly id: PuzzleId }) {
  const { board, view, isCompact } = useBoard();
  const isClaimed = useBoardState((state) => state.isSearchOpen);
  const text = useLazy(loadPuzzleText);
  if (!text) return null;
  const { title, task } = text.puzzles[id];
  return (
    <>
      <section className="puzzle-task" aria-labelledby="puzzle-title">
        <h3 id="puzzle-title">
          <small>{text.name({ number: PUZZLE_IDS.indexOf(id) + 1 })}</small> {title}
        </h3>
        <button
          type="button"
          data-slide="omit"
          aria-label={text.leave}
          onClick={() => returnToPreviousPage(board.resume)}
        >
          <ToolIcon kind="close" />
        </button>
        <p {...announcementProps({ order: 'caption' })}>{task}</p>
        <div data-slide="omit">
          {text.steps({ steps: view.solvedAfter ?? view.step })}
          {view.solvedAfter === null && !isClaimed && (
            <LinkButton onClick={() => board.showSearch(true)}>{text.claim}</LinkButton>
          )}
        </div>
      </section>
      {!isCompact && (
        <PuzzleResult id={id}>
          <BoardVerdictsPanel />
        </PuzzleResult>
      )}
    </>
  );
}

/**
 * Renders one request button per client. A button is disabled instead of removed when its client
 * has no request left, so that the buttons do not shift under the user's finger.
 */
export function PuzzleRequests({ id }: { readonly id: PuzzleId }) {
  const { board, view, nameOf } = useBoard();
  const asks = useLazy(loadPuzzleText)?.asks;
  const requests: readonly ActionOf<'request'>[] = PUZZLES[id].requests;
  const byClient = new Map(requests.map(({ client, request }) => [client, request]));
  return [...byClient].map(([client, { kind, key }]) => {
    const next = view.offers.actions.find(
      (action) => action.kind === 'request' && action.client === client,
    );
    const verb = kind === 'check' ? 'read' : key === 'wallet' ? 'pay' : 'set';
    return (
      <button
        key={client}
        type="button"
        className="button puzzle-request"
        disabled={!next}
        onClick={() => next && board.act(next)}
      >
        {nameOf(client)}: {asks?.[verb]}
      </button>
    );
  });
}
