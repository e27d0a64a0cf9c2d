/** Which destination is on screen, for the header's mark and the document's title. */
import { useEffect } from 'react';
import { isPage, pageIn, playgroundOf } from '../../../store/state/destinations.ts';
import type { PagePanel } from '../../../store/state/destinations.ts';
import type { State } from '../../../store/state/state.ts';
import { useApp, useScreen, useWords } from '../../base/context.ts';

/** A panel that was opened over a page leaves that page in the address. */
function pageOf({ panel }: State): PagePanel | null {
  if (panel === null) return null;
  return isPage(panel) ? panel : pageIn(location.search);
}

export function useDestination(): PagePanel | 'playground' {
  const page = useApp(pageOf);
  const learning = useApp(({ lesson }) => lesson !== null);
  const system = useApp((state) => {
    const { scenario } = state.run;
    const isSystem = typeof scenario === 'string' || scenario.system !== undefined;
    return state.beat === null && isSystem && !playgroundOf(state);
  });
  return page ?? (learning ? 'learn' : system ? 'systems' : 'playground');
}

/** The most specific part comes first: tabs and the history list cut titles off. */
export function useTitle(): void {
  const { app, navigation: says } = useWords();
  const destination = useDestination();
  const page = useApp(pageOf);
  const opening = useApp(({ beat }) => beat !== null);
  const map = useApp(playgroundOf);
  const subject = useScreen((state) => state.subject);
  const what = page ? null : map ? says[map] : subject;
  const title =
    opening && !page ? app.title : [what, says[destination], app.name].filter(Boolean).join(' · ');
  useEffect(() => {
    document.title = title;
  }, [title]);
}
