import type { ReactNode } from 'react';
import { Page } from '../../kit/page.tsx';
import { LEARN_PAGES, PAGES } from '../../app/state/destinations.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { NavigationLink } from '../../screen/navigation/link.tsx';
import '../../views/lessons/learn.css';
import './learn-page.css';

/** The frame of Learn's pages, with the links between them. */
export function LearnPage(props: {
  readonly title: string;
  readonly lead?: string;
  readonly children: ReactNode;
}) {
  const { navigation } = useMessages();
  const { openPanel } = useActions();
  const current = useApp((state) => state.page);
  const links = (
    <nav className="page-tabs" aria-label={navigation.learn}>
      {LEARN_PAGES.map((page) => (
        <NavigationLink
          key={page}
          to={PAGES[page]}
          current={page === current && 'page'}
          go={() => openPanel(page)}
        >
          {navigation[page === 'learn' ? 'lessons' : page]}
        </NavigationLink>
      ))}
    </nav>
  );
  return <Page {...props} navigation={links} />;
}
