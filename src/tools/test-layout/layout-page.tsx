/**
 * The shared frame of the page "Test a layout". Its tabs choose the input: a table of round-trip
 * times, the run that is open on the map, or a file that holds such a table or run.
 */
import { useEffect } from 'react';
import type { ReactNode } from 'react';
import { readFileText } from '../../app/persistence/documents.ts';
import type { App } from '../../app/state/app.ts';
import { loadPanelMessages } from '../../ui/text/panels/load.ts';
import { Banner } from '../../ui/kit/banner.tsx';
import { useApp, useShell } from '../../ui/kit/context.ts';
import { hideReturnBanner, showReturnBanner } from '../../ui/kit/detour.tsx';
import { usePanelChunk } from '../../ui/kit/lazy.ts';
import { Page } from '../../ui/kit/page.tsx';
import { panelTitle } from '../../ui/kit/registry.ts';
import { decisionWorkItemOpener } from './round-trips/work-form.ts';

async function openFile(app: App, file: File): Promise<void> {
  const text = await readFileText(file);
  if (typeof text === 'string' && !/"(services|scenario|hosts)"\s*:/.test(text))
    return void decisionWorkItemOpener.openInvalidFile?.(app, text);
  const { run } = app.store.getState();
  await app.actions.openTextFile(file);
  // Switch to the open run's tab only if the file was accepted. Otherwise the run is unchanged, and
  // a notice explains why.
  if (app.store.getState().run !== run) app.actions.openPanel('operate');
}

/**
 * The page's scroll position when the user left it for the map. The array has at most one entry,
 * which is removed when the position is restored.
 */
const savedScrollTop: number[] = [];
const scroller = () => document.querySelector('main.page')!;

export function LayoutPage({ children }: { readonly children: ReactNode }) {
  const { app, language } = useShell();
  const current = useApp(({ page }) => page);
  const text = usePanelChunk(loadPanelMessages)?.tested;
  useEffect(() => hideReturnBanner(app), [app]);
  useEffect(() => {
    if (text && savedScrollTop.length > 0) scroller().scrollTop = savedScrollTop.pop()!;
  }, [text]);
  const inputs = text && (
    <div className="page-tabs layout-inputs">
      {(['decide', 'operate'] as const).map((page) => (
        <button
          key={page}
          type="button"
          aria-current={page === current || undefined}
          onClick={() => app.actions.openPanel(page)}
        >
          {text[page]}
        </button>
      ))}
      <label className="file">
        {text.file}
        <input
          type="file"
          className="sr-only"
          onChange={({ target }) => {
            const [chosen] = target.files ?? [];
            if (chosen) void openFile(app, chosen).finally(() => (target.value = ''));
          }}
        />
      </label>
    </div>
  );
  return (
    <Page title={panelTitle(current ?? '', language)} navigation={inputs}>
      {children}
    </Page>
  );
}

/**
 * Prepares to leave the page for the map. It saves the scroll position, and shows a banner that
 * leads back to the page.
 */
export function leaveLayoutPage(app: App, message?: string): void {
  const { page } = app.store.getState();
  savedScrollTop[0] = scroller().scrollTop;
  app.actions.dismissNotice();
  showReturnBanner(app, function ReturnBanner() {
    const text = usePanelChunk(loadPanelMessages)?.tested;
    if (!text) return null;
    const action = { label: text.back, run: () => app.actions.openPanel(page) };
    return (
      <Banner
        message={message ?? text.onMap}
        action={action}
        onClose={() => hideReturnBanner(app)}
      />
    );
  });
}
