import { WHITEBOARD_PANEL_ID } from '../../app/state/board.ts';
import type { Language } from '../../ui/text/load.ts';
import { panelTitle } from '../../ui/kit/registry.ts';
import type { SearchEntry } from '../../ui/kit/search-entry.ts';
import { loadHistoryMessages } from './text/load.ts';

const HISTORY_PAGE = 'typed-history';

/**
 * Returns the whiteboard's entries for the app's search. The search page loads this file, and
 * should not have to load the whiteboard too. The whiteboard's code is therefore imported only when
 * a result is opened.
 */
export async function loadSearchEntries(language: Language): Promise<SearchEntry[]> {
  const { search } = await loadHistoryMessages(language);
  return [
    {
      kind: 'page',
      id: HISTORY_PAGE,
      title: panelTitle(HISTORY_PAGE, language),
      summary: search.history,
      aliases: ['type a history', 'textbook notation', 'W(x)1 R(x)1', 'exam exercise'],
      open: ({ app }) => app.actions.openPanel(HISTORY_PAGE),
    },
    {
      kind: 'page',
      id: 'typed-logs',
      title: search.logsTitle,
      summary: search.logs,
      aliases: ['type Raft logs', 'Raft figure 7', 'election restriction exercise'],
      open({ app }) {
        app.actions.openPanel(WHITEBOARD_PANEL_ID);
        import('../state.ts').then(
          ({ whiteboardOf }) => whiteboardOf(app).showLogsForm(true),
          app.actions.reportPanelLoadFailure,
        );
      },
    },
  ];
}
