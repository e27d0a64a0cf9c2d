import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { loadWorkMessages } from './text/load.ts';
import { EARLIER_RUNS_MAX } from '../../app/saved-runs/run-items.ts';
import type { WorkItem, WorkLibrary } from '../../app/state/work.ts';
import { LinkButton, QuietButton } from '../../ui/kit/buttons.tsx';
import { useShell } from '../../ui/kit/context.ts';
import { useLazy, usePanelChunk } from '../../ui/kit/lazy.ts';
import { Panel } from '../../ui/kit/panel/panel.tsx';
import { BackupControls } from './keeping.tsx';
import { useItemNamer } from './names.ts';
import { OpenLinkOrFileForm } from './open-other.tsx';
import { openerForKind, loadItemOpeners } from './open.ts';
import { WorkRow } from './row.tsx';
import { PROGRESS_RECORDS } from '../../entries/progress.ts';
import { ANNOUNCED_PROPS } from '../../ui/kit/announced.ts';
import './my-work.css';

function useItems(work: WorkLibrary): readonly WorkItem[] {
  const [items, setItems] = useState(work.list);
  useEffect(() => {
    const refresh = () => setItems(work.list());
    const unsubscribe = work.status.subscribe(refresh);
    addEventListener('storage', refresh);
    return () => {
      unsubscribe();
      removeEventListener('storage', refresh);
    };
  }, [work]);
  return items;
}

export function MyWork() {
  const text = usePanelChunk(loadWorkMessages);
  const { app, words } = useShell();
  const items = useItems(app.work);
  const ownText = useStore(app.work.status, ({ ownRunText }) => ownRunText);
  const [deleted, setDeleted] = useState<readonly WorkItem[]>([]);
  const status = useRef<HTMLOutputElement>(null);
  const nameOf = useItemNamer(text, [...items, ...deleted]);
  // `forms` holds the code that opens items, which is a large download. An empty list can be shown
  // without it, so in that case let the page's text load first.
  const isLoading = items.length === 0 && !(text && nameOf);
  const forms = useLazy(isLoading ? null : loadItemOpeners, app.actions.reportPanelLoadFailure);
  if (!text || !nameOf || (!forms && items.length > 0)) return null;
  const last = deleted.at(-1);
  const hasProgress = PROGRESS_RECORDS.some(
    ({ read }) => Object.keys(read(app.storage)).length > 0,
  );
  // `remove` and `restore` both move the focus to the status message, because the button that was
  // pressed is unmounted.
  const remove = (item: WorkItem): void => {
    app.work.remove(item.id);
    setDeleted([...deleted, item]);
    status.current?.focus();
  };
  const restore = (item: WorkItem): void => {
    app.work.restore([item]);
    setDeleted(deleted.slice(0, -1));
    status.current?.focus();
  };
  const runs = items.filter(({ kind }) => kind === 'run');
  const documents = items.filter(({ kind }) => kind !== 'run');
  const listOf = (label: string, listed: readonly WorkItem[]) =>
    listed.length > 0 && (
      <ul className="plain-list" aria-label={label}>
        {listed.map((item) => (
          <WorkRow
            key={item.id}
            text={text}
            item={item}
            name={nameOf(item)}
            isCurrent={item.kind === 'run' && item.text === ownText}
            form={openerForKind(forms ?? [], item.kind)}
            onDelete={() => remove(item)}
          />
        ))}
      </ul>
    );
  return (
    <Panel title={text.title}>
      <div className="my-work">
        <div>
          <p className="second">{text.lead}</p>
          <output {...ANNOUNCED_PROPS} ref={status} tabIndex={-1}>
            {last && (
              <>
                {text.deleted({ name: nameOf(last) })}{' '}
                <LinkButton onClick={() => restore(last)}>{words.bar.undo}</LinkButton>
              </>
            )}
          </output>
          {items.length === 0 && <p className="work-empty">{text.empty}</p>}
          {listOf(text.title, documents)}
          <div className="work-new">
            {(['topology', 'decision', 'targets'] as const).map((kind) => {
              const form = openerForKind(forms ?? [], kind);
              return (
                form && (
                  <QuietButton key={kind} onClick={() => form.open(app)}>
                    {text.create[kind]}
                  </QuietButton>
                )
              );
            })}
          </div>
          {runs.length > 0 && (
            <section className="work-runs">
              <h3>{text.runs}</h3>
              <p className="second">{text.runsLead({ limit: EARLIER_RUNS_MAX })}</p>
              {listOf(text.runs, runs)}
            </section>
          )}
          {(items.length > 0 || hasProgress) && <BackupControls text={text} />}
        </div>
        <OpenLinkOrFileForm text={text} forms={forms} />
      </div>
    </Panel>
  );
}
