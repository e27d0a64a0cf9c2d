/** The "Check a history" panel: checks an imported file without affecting the current run. */
import { useStore } from 'zustand';
import { openDroppedFile } from '../../../store/jobs/history-check.ts';
import { useShell } from '../../base/context.ts';
import { linkTerms } from '../../base/terms.tsx';
import { HistoryCheckPanel } from './history-check-panel.tsx';
import { useHistoryCheck } from './history-check-context.ts';
import { HistoryDetail } from './history.tsx';
import { HistoryList } from './history-list.tsx';
import { useLostFocus } from './use-lost-focus.ts';
import { ThisRun } from './this-run.tsx';

export function HistoriesPanel() {
  return (
    <HistoryCheckPanel title={({ title }) => title}>
      <Content />
    </HistoryCheckPanel>
  );
}

function Content() {
  const { judge, says: text } = useHistoryCheck();
  const { file, progress, failure, stopped, histories, chosen } = useStore(judge.store);
  const shown = histories.find(({ place }) => place === chosen);
  if (file === null) {
    return (
      <>
        <p>{linkTerms(text.lead)}</p>
        <Chooser />
        <ThisRun />
      </>
    );
  }
  return (
    <>
      <FileHead file={file} isOneOfMany={shown !== undefined && histories.length > 1} />
      {progress && <CheckProgress />}
      {stopped && <p className="second">{text.stopped}</p>}
      {failure && <p role="alert">{text.failures[failure]}</p>}
      {shown ? <HistoryDetail key={shown.place} history={shown} /> : <HistoryList />}
    </>
  );
}

function FileHead({ file, isOneOfMany }: { readonly file: File; readonly isOneOfMany: boolean }) {
  const { judge, says: text } = useHistoryCheck();
  const head = useLostFocus<HTMLParagraphElement>();
  return (
    <p className="judge-file" ref={head} tabIndex={-1}>
      <b>{file.name}</b>
      {isOneOfMany && (
        <button type="button" className="link" onClick={() => judge.choose(null)}>
          {text.all}
        </button>
      )}
      <button type="button" className="link" onClick={judge.putAway}>
        {text.another}
      </button>
    </p>
  );
}

function CheckProgress() {
  const { judge, says: text } = useHistoryCheck();
  const { file, progress } = useStore(judge.store);
  if (!file || !progress) return null;
  const reads = progress.read < 1;
  const label = reads ? text.reading({ name: file.name }) : text.explaining;
  return (
    <div className="judge-working">
      <label>
        {label}
        <progress value={reads ? progress.read : progress.explained || undefined} />
      </label>
      <button type="button" className="button quiet" onClick={judge.stop}>
        {text.stop}
      </button>
    </div>
  );
}

/** The file picker. A file can also be dropped anywhere on the page (file-drop-listener.ts). */
function Chooser() {
  const { app } = useShell();
  const { says: text } = useHistoryCheck();
  const field = useLostFocus<HTMLInputElement>();
  return (
    <div className="judge-chooser">
      {/* The label acts as the button, because the native button uses the browser's language. */}
      <label className="button file">
        {text.choose}
        <input
          ref={field}
          type="file"
          className="sr-only"
          accept=".jsonl,.json,.edn,.log,.txt"
          onChange={({ target }) => {
            const [file] = target.files ?? [];
            if (file) void openDroppedFile(app, file);
            // Reset the input, so that choosing the same file again fires a change event.
            target.value = '';
          }}
        />
      </label>
      <span className="judge-drop">{text.drop}</span>
      <p className="second">{text.formats}</p>
    </div>
  );
}
