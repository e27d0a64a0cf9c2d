/** Check a history: somebody's file, judged beside the run on screen, which goes on untouched. */
import { useStore } from 'zustand';
import { bringFile } from '../../../store/jobs/judging.ts';
import { useShell } from '../../base/context.ts';
import { linkTerms } from '../../base/terms.tsx';
import { DeskPanel } from './desk-panel.tsx';
import { useDesk } from './desk.ts';
import { History } from './history.tsx';
import { HistoryList } from './history-list.tsx';
import { useLostFocus } from './use-lost-focus.ts';
import { ThisRun } from './this-run.tsx';

export function HistoriesPanel() {
  return (
    <DeskPanel title={({ title }) => title}>
      <Inside />
    </DeskPanel>
  );
}

function Inside() {
  const { judge, says } = useDesk();
  const { file, progress, failure, stopped, histories, chosen } = useStore(judge.store);
  const shown = histories.find(({ place }) => place === chosen);
  if (file === null) {
    return (
      <>
        <p>{linkTerms(says.lead)}</p>
        <Chooser />
        <ThisRun />
      </>
    );
  }
  return (
    <>
      <FileHead file={file} isOneOfMany={shown !== undefined && histories.length > 1} />
      {progress && <Working />}
      {stopped && <p className="second">{says.stopped}</p>}
      {failure && <p role="alert">{says.failures[failure]}</p>}
      {shown ? <History key={shown.place} history={shown} /> : <HistoryList />}
    </>
  );
}

/** Whose histories these are, and the ways back: to all of them, to another file. */
function FileHead({ file, isOneOfMany }: { readonly file: File; readonly isOneOfMany: boolean }) {
  const { judge, says } = useDesk();
  const head = useLostFocus<HTMLParagraphElement>();
  return (
    <p className="judge-file" ref={head} tabIndex={-1}>
      <b>{file.name}</b>
      {isOneOfMany && (
        <button type="button" className="link" onClick={() => judge.choose(null)}>
          {says.all}
        </button>
      )}
      <button type="button" className="link" onClick={judge.putAway}>
        {says.another}
      </button>
    </p>
  );
}

/** How far it is: the file first, then the history in hand. */
function Working() {
  const { judge, says } = useDesk();
  const { file, progress } = useStore(judge.store);
  if (!file || !progress) return null;
  const reads = progress.read < 1;
  const label = reads ? says.reading({ name: file.name }) : says.explaining;
  return (
    <div className="judge-working">
      <label>
        {label}
        <progress value={reads ? progress.read : progress.explained || undefined} />
      </label>
      <button type="button" className="button quiet" onClick={judge.stop}>
        {says.stop}
      </button>
    </div>
  );
}

/** Where a file is put; anywhere else on the page does as well (drop.ts). */
function Chooser() {
  const { app } = useShell();
  const { says } = useDesk();
  const field = useLostFocus<HTMLInputElement>();
  return (
    <div className="judge-chooser">
      {/* The browser's own button speaks the browser's language: the label is the button. */}
      <label className="button file">
        {says.choose}
        <input
          ref={field}
          type="file"
          className="sr-only"
          accept=".jsonl,.json,.edn,.log,.txt"
          onChange={({ target }) => {
            const [file] = target.files ?? [];
            if (file) void bringFile(app, file);
            // The same file again is a change, too.
            target.value = '';
          }}
        />
      </label>
      <span className="judge-drop">{says.drop}</span>
      <p className="second">{says.formats}</p>
    </div>
  );
}
