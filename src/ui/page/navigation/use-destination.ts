import { useEffect } from 'react';
import { isPage, pageIn, playgroundOf } from '../../../store/state/destinations.ts';
import type { PagePanel } from '../../../store/state/destinations.ts';
import type { State } from '../../../store/state/state.ts';
import { useApp, useScreen, useMessages } from '../../base/context.ts';

/** The open full-page panel, such as Learn, even if a smaller panel is on top of it. Null if none. */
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
    return state.openingStep === null && isSystem && !playgroundOf(state);
  });
  return page ?? (learning ? 'learn' : system ? 'systems' : 'playground');
}

/** Sets the document title, most specific part first, because tabs and the history list truncate titles. */
export function useTitle(): void {
  const { app, navigation: text } = useMessages();
  const destination = useDestination();
  const page = useApp(pageOf);
  const opening = useApp(({ openingStep }) => openingStep !== null);
  const map = useApp(playgroundOf);
  const subject = useScreen((state) => state.subject);
  const what = page ? null : map ? text[map] : subject;
  const title =
    opening && !page ? app.title : [what, text[destination], app.name].filter(Boolean).join(' · ');
  useEffect(() => {
    document.title = title;
  }, [title]);
}
