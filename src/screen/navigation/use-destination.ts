import { useEffect } from 'react';
import { LEARN_PAGES, playgroundOf } from '../../app/state/destinations.ts';
import type { PagePanel } from '../../app/state/destinations.ts';
import { useApp, useScreen, useMessages } from '../../kit/context.ts';

type Destination = 'playground' | 'learn' | 'systems' | 'teach' | 'tools';

function destinationOf(page: PagePanel): Destination {
  if (page === 'systems' || page === 'teach') return page;
  return LEARN_PAGES.some((one) => one === page) ? 'learn' : 'tools';
}

export function useDestination(): Destination {
  const page = useApp((state) => state.page);
  const learning = useApp(({ lesson }) => lesson !== null);
  const system = useApp((state) => {
    const { scenario } = state.run;
    const isSystem = typeof scenario === 'string' || scenario.system !== undefined;
    return state.openingStep === null && isSystem && !playgroundOf(state);
  });
  if (page) return destinationOf(page);
  return learning ? 'learn' : system ? 'systems' : 'playground';
}

/** Sets the document title, most specific part first, because tabs and the history list truncate titles. */
export function useTitle(): void {
  const { app, navigation: text } = useMessages();
  const destination = useDestination();
  const page = useApp((state) => state.page);
  const opening = useApp(({ openingStep }) => openingStep !== null);
  const map = useApp(playgroundOf);
  const subject = useScreen((state) => state.subject);
  const what = page ? null : map ? text[map] : subject;
  const title =
    opening && !page
      ? app.title
      : [what, text[page ?? destination], app.name].filter(Boolean).join(' · ');
  useEffect(() => {
    document.title = title;
  }, [title]);
}
