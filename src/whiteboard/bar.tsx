/** The controls below the whiteboard's diagram. */
import { useEffect, useRef } from 'react';
import { isEqualIgnoringKeyOrder } from '../formats/lesson/exercise-rules.ts';
import { LinkButton, QuietButton } from '../ui/kit/buttons.tsx';
import { useApp, useMessages, useScreen, useShell } from '../ui/kit/context.ts';
import { TAKES_FOCUS_PROPS } from '../ui/kit/focus.ts';
import { ToolIcon } from '../ui/kit/icons/icons.tsx';
import { Checkbox } from '../ui/kit/inputs.tsx';
import { Dropdown } from '../ui/kit/popup/dropdown.tsx';
import { findFeatureService } from '../ui/kit/registry.ts';
import { cutsBetweenReplicas, mainRequests } from './choice.ts';
import type { PendingChoice } from './choice.ts';
import { useBoard, useBoardState } from './context.ts';
import { envelopesByLane } from './envelopes.tsx';
import { Hint } from './hint.tsx';
import { StoryAndPuzzleLists } from './lists.tsx';
import { MessageRow, MessageOverflowMenu } from './messages.tsx';
import { NewBoardMenu } from './new-menu.tsx';
import { PuzzleRequests } from './puzzles/task.tsx';
import { ElectionVotes } from './raft/outcome.tsx';
import { TitleField } from './rename.tsx';
import { SearchedRequests, ViolationSearch, useIsSearchOffered } from './search.tsx';
import { undoTargetOf } from './state.ts';
import { ChoiceTargetButtons } from './targets.tsx';

function Steps() {
  const { board, view, text } = useBoard();
  const { buttons } = useMessages();
  const { step, actions } = view;
  const label = text.step({ step, count: actions.length });
  return (
    <div className="board-steps">
      <input
        type="range"
        aria-label={text.steps}
        aria-valuetext={label}
        max={actions.length}
        value={step}
        disabled={actions.length === 0}
        onChange={({ target }) => board.showStep(target.valueAsNumber)}
      />
      <span aria-hidden="true">{label}</span>
      {step < actions.length && (
        <QuietButton {...TAKES_FOCUS_PROPS} onClick={() => board.stepBy(1)}>
          {buttons.next}
        </QuietButton>
      )}
    </div>
  );
}

function ChoiceButton({
  choice,
  label,
}: {
  readonly choice: PendingChoice;
  readonly label: string;
}) {
  const { board } = useBoard();
  const isChosen = useBoardState((state) =>
    isEqualIgnoringKeyOrder({ ...state.choice, client: '' }, { ...choice, client: '' }),
  );
  return (
    <QuietButton aria-pressed={isChosen} onClick={() => board.choose(isChosen ? null : choice)}>
      {label}
    </QuietButton>
  );
}

function CutButton() {
  const { board, view, text, isCompact } = useBoard();
  if (cutsBetweenReplicas(view).length > 0)
    return <ChoiceButton choice={{ kind: 'cut' }} label={text.cut} />;
  const heal = view.offers.actions.find(({ kind }) => kind === 'heal');
  const label = isCompact ? text.repair : text.actions.heal;
  return heal && <QuietButton onClick={() => board.act(heal)}>{label}</QuietButton>;
}

function BoardMenu() {
  const { board, view, text, isCompact } = useBoard();
  const shell = useShell();
  const { bar } = useMessages();
  const holdsReplies = useBoardState((state) => state.holdsReplies);
  const hidesResults = useBoardState((state) => state.hidesResults);
  const isPresenting = useScreen((state) => state.isPresenterView);
  const isEmbedded = useApp((state) => state.embedded);
  const present = findFeatureService('enterPresenterView');
  const entry = (label: string, onPress: () => void) => (
    <button type="button" onClick={onPress}>
      {label}
    </button>
  );
  const label = (
    <>
      <ToolIcon kind="more" />
      <span className="sr-only">{bar.others}</span>
    </>
  );
  return (
    <Dropdown className="board-menu" label={label} placement={{ preferredSides: ['top-end'] }}>
      {view.actions.length > 0 && entry(text.stepThrough, () => board.showStep(0))}
      {view.puzzle && view.actions.length > 0 && entry(text.restart, () => board.keepSteps(0))}
      {isCompact && (view.puzzle ? <StoryAndPuzzleLists /> : <TitleField />)}
      <Checkbox
        checked={holdsReplies}
        onChange={(on) => board.store.setState({ holdsReplies: on })}
      >
        {text.holdReplies}
      </Checkbox>
      <Checkbox
        checked={hidesResults}
        onChange={(on) => board.store.setState({ hidesResults: on })}
      >
        {text.hideResults}
      </Checkbox>
      {isEmbedded && entry(bar.share, () => shell.app.actions.openPanel('share'))}
      {isPresenting
        ? entry(text.stopPresenting, () => shell.screen.setState({ isPresenterView: false }))
        : present && !isCompact && entry(text.present, () => present(shell))}
    </Dropdown>
  );
}

/**
 * Returns whether "Deliver all" is available. It never is in a puzzle, where the task is to choose
 * the order of delivery.
 */
function useCanDeliver(): boolean {
  const { offers, puzzle } = useBoard().view;
  return !puzzle && offers.actions.some(({ kind }) => kind === 'deliver');
}

export function BoardToolbar() {
  const { board, view, text, isCompact } = useBoard();
  const { bar } = useMessages();
  const canUndo = useBoardState((state) => undoTargetOf(state) !== undefined);
  const canDeliver = useCanDeliver();
  return (
    <div className="board-bar" data-slide="omit">
      {!(isCompact && view.puzzle) && <NewBoardMenu />}
      <QuietButton disabled={!canUndo} onClick={board.undo}>
        {bar.undo}
      </QuietButton>
      {isCompact && view.puzzle ? (
        <PuzzleRequests id={view.puzzle} />
      ) : isCompact ? (
        mainRequests(view).map((request) => (
          <ChoiceButton
            key={request.kind}
            choice={{ kind: 'request', request }}
            label={text[request.kind]}
          />
        ))
      ) : (
        <>
          <Steps />
          {!view.puzzle && (
            <QuietButton disabled={!canDeliver} onClick={board.deliverAll}>
              {text.deliverAll}
            </QuietButton>
          )}
        </>
      )}
      <CutButton />
      <BoardMenu />
    </div>
  );
}

/**
 * Lists the waiting messages on a small screen, if the diagram's time axis is horizontal. With a
 * vertical time axis, the messages are drawn as envelopes instead.
 */
function MessageList() {
  const { view } = useBoard();
  const { messages } = view.offers;
  // Sort the newest messages first, so that they are visible without scrolling.
  const sentAt = new Map(view.diagram.messages.map((message) => [message.id, message.sentAt]));
  const current = messages
    .filter(({ isLate }) => !isLate)
    .sort((a, b) => (sentAt.get(b.id) ?? 0) - (sentAt.get(a.id) ?? 0));
  return (
    <>
      {current.map((message) => (
        <MessageRow key={message.id} message={message} />
      ))}
      <MessageOverflowMenu messages={messages.filter(({ isLate }) => isLate)} />
    </>
  );
}

/**
 * Lists the waiting messages below a diagram that also draws them as envelopes. Tapping an envelope
 * delivers its message but cannot drop it, so this list gives every message a Drop button. In a
 * puzzle, only the messages that have no envelope are listed.
 */
function MessagesBelowEnvelopes() {
  const { view, text } = useBoard();
  const { messages } = view.offers;
  if (!view.puzzle) return <MessageOverflowMenu messages={messages} label={text.allMessages} />;
  const drawn = envelopesByLane(view).flat();
  return <MessageOverflowMenu messages={messages.filter((message) => !drawn.includes(message))} />;
}

/**
 * The panel below the diagram on a small screen. It shows the hint, and then one of three things,
 * depending on what the user is doing: the targets for an unfinished action, the step slider, or
 * the waiting messages.
 */
export function CompactBoardPanel() {
  const { board, view, text, isDown } = useBoard();
  const { choice, candidate, isSearchOpen } = useBoardState((state) => state);
  const canDeliver = useCanDeliver();
  const { messages } = view.offers;
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (list.current && messages.length > 0) list.current.scrollTop = 0;
  }, [messages]);
  const offersSearch = useIsSearchOffered();
  const isStepping = view.step < view.actions.length;
  if (isSearchOpen && !choice) return <ViolationSearch />;
  if (candidate && !choice) return <ElectionVotes candidate={candidate} />;
  return (
    <div className="board-tray" data-envelopes={isDown || undefined}>
      <Hint>
        {canDeliver && !isStepping && (
          <LinkButton onClick={board.deliverAll}>{text.deliverAll}</LinkButton>
        )}
      </Hint>
      {choice && <ChoiceTargetButtons key={JSON.stringify(choice)} choice={choice} />}
      {!choice && isStepping && <Steps />}
      {!choice && !isStepping && (
        <div ref={list} className="board-list">
          <SearchedRequests />
          {isDown ? <MessagesBelowEnvelopes /> : <MessageList />}
          {offersSearch && (
            <LinkButton onClick={() => board.showSearch(true)}>{text.search.title}</LinkButton>
          )}
        </div>
      )}
    </div>
  );
}
