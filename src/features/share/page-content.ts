import type { Load } from '../../kit/lazy.ts';
import { runFileText } from '../../app/persistence/documents.ts';
import type { App } from '../../app/state/app.ts';
import { PAGES } from '../../app/state/destinations.ts';
import type { PagePanel } from '../../app/state/destinations.ts';

/** What the user has put on a page, as a link and a file. */
export interface PageContent {
  readonly kind: 'plain' | 'decision' | 'topology' | 'tested' | 'invalid';
  /** Null if the content is invalid, or too large for a link. */
  readonly link: { readonly query: string; readonly fragment: string } | null;
  readonly file?: { readonly name: string; readonly text: string };
}

type Reader = (app: App) => PageContent;

const runLink = (query: string, fragment: string) => (fragment === '' ? null : { query, fragment });

const plain: Load<Reader> = async () => (app) => {
  const name = PAGES[app.store.getState().page ?? 'tools'];
  // A value, as in `glossary=quorum`, is part of the page's address.
  const value = new URLSearchParams(location.search).get(name);
  const query = value ? `?${name}=${encodeURIComponent(value)}` : `?${name}`;
  return { kind: 'plain', link: { query, fragment: '' } };
};

/** Each page's code is imported on demand, so that sharing a run does not load it. */
const READERS: Partial<Record<PagePanel, Load<Reader>>> = {
  decide: async () => {
    const { draft } = await import('../decide/jobs.ts');
    const { decisionText, encodeDecision } = await import('../decide/state/decision-draft.ts');
    return () => {
      const { file } = draft.store.getState();
      return {
        kind: 'decision',
        link: { query: `?${PAGES.decide}=${encodeDecision(file)}`, fragment: '' },
        file: { name: 'decision.json', text: decisionText(file) },
      };
    };
  },
  editor: async () => {
    const { editorOf, editorProblems } = await import('../editor/state/editing.ts');
    const { draftLink, draftText } = await import('../../app/editor/draft.ts');
    return (app) => {
      const editing = editorOf(app).store.getState();
      const file = { name: 'scenario.json', text: draftText(editing.draft) };
      return editorProblems(editing).length > 0
        ? { kind: 'invalid', link: null, file }
        : { kind: 'topology', link: runLink('', draftLink(editing.draft)), file };
    };
  },
  operate: async () => (app) => {
    const { run, playhead } = app.store.getState();
    return {
      kind: 'tested',
      link: runLink(`?${PAGES.operate}`, app.actions.link({}).fragment),
      file: { name: 'run.json', text: runFileText(run, playhead) },
    };
  },
};

export const contentReaderOf = (page: PagePanel): Load<Reader> => READERS[page] ?? plain;
