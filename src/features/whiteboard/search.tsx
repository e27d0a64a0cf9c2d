/** "Find a violation": searches the orders of the board's requests in a worker, and draws a shortest violation. */
import { useEffect, useState } from 'react';
import type { Allowances, BoardSearchProgress } from '../../engine/internal.ts';
import { announced } from '../../kit/announced.ts';
import { QuietButton } from '../../kit/buttons.tsx';
import { useMessages } from '../../kit/context.ts';
import { Checkbox } from '../../kit/inputs.tsx';
import { list } from '../../i18n/format.ts';
import { createTaskRunner } from '../../worker/tasks/client.ts';
import { useBoard, useBoardState } from './context.ts';

const ALLOWANCES = ['loss', 'crash', 'timeout'] as const;

/** While results are hidden, it is offered in any case, or its absence would tell them. */
export function useOffersSearch(): boolean {
  const { actions, verdicts, puzzle } = useBoard().view;
  const { hidesResults } = useBoardState((state) => state);
  const hasRequests = actions.some(({ kind }) => kind === 'request');
  return !puzzle && hasRequests && (hidesResults || verdicts.consistency.isLinearizable);
}

/** Searches for as long as it is mounted. */
function Progress({ allows }: { readonly allows: Allowances }) {
  const { board, view, text } = useBoard();
  const { run } = view.whole;
  const [runner] = useState(() => createTaskRunner({ maxWorkers: 1 }));
  const [progress, setProgress] = useState<BoardSearchProgress>({
    kind: 'searching',
    anyDelay: true,
    states: 0,
    depth: 0,
  });
  const [end, setEnd] = useState<'stopped' | 'failed' | null>(null);
  useEffect(() => {
    runner.start('searchBoard', [{ run, allows }], {
      onResult(result) {
        if (result.kind === 'found')
          board.startOver(result.actions, { kind: 'found', states: result.states });
        else if (result.kind === 'error')
          board.startOver(result.actions.slice(0, -1), {
            kind: 'foundProblem',
            problem: result.problem,
          });
        else setProgress(result);
      },
      onError: () => setEnd('failed'),
    });
    return runner.stop;
  }, [runner, board, run, allows]);
  const { search } = text;
  const isSearching = progress.kind === 'searching' && end === null;
  const faults = ALLOWANCES.flatMap((name) => (allows[name] ? search.allowances[name] : []));
  const scope = [
    faults.length > 0
      ? search.withFaults({ faults: list(faults, text.and) })
      : search.withoutFaults,
    allows.loss ? search.retry : '',
    progress.anyDelay ? '' : search.ownPace,
  ].join(' ');
  const result = search[progress.kind === 'none' ? 'none' : 'unfinished'](progress);
  const stop = (): void => {
    runner.stop();
    setEnd('stopped');
  };
  return (
    <div className="board-progress">
      <p {...announced({ order: 'details', topic: String(isSearching) })}>
        {isSearching
          ? search.searching(progress)
          : end === 'failed'
            ? search.failed
            : `${result} ${scope}`}
      </p>
      {isSearching && <QuietButton onClick={stop}>{search.stop}</QuietButton>}
    </div>
  );
}

export function Search() {
  const { board, text, isCompact } = useBoard();
  const { buttons } = useMessages();
  const { allows, isSearchOpen } = useBoardState((state) => state);
  const isOffered = useOffersSearch();
  if (!isOffered) return null;
  if (!isSearchOpen)
    return (
      <QuietButton
        className="board-search"
        data-slide="omit"
        onClick={() => board.showSearch(true)}
      >
        {text.search.title}
      </QuietButton>
    );
  return (
    <section className="board-search" data-slide="omit" aria-label={text.search.title}>
      <Progress key={JSON.stringify(allows)} allows={allows} />
      <fieldset>
        <legend>{text.search.allow}</legend>
        {ALLOWANCES.map((name) => (
          <Checkbox
            key={name}
            checked={allows[name] === true}
            onChange={(on) => board.store.setState({ allows: { ...allows, [name]: on } })}
          >
            {text.search.allowances[name]}
          </Checkbox>
        ))}
      </fieldset>
      {isCompact && (
        <QuietButton onClick={() => board.showSearch(false)}>{buttons.close}</QuietButton>
      )}
    </section>
  );
}
