import type { ReactNode } from 'react';
import { Page } from '../../kit/page.tsx';
import { addressOf } from '../../app/state/destinations.ts';
import { useActions, useApp, useShell } from '../../kit/context.ts';
import { NavigationLink } from '../../screen/navigation/link.tsx';
import { pagesUnder, panelTitle } from '../../kit/registry.ts';
import '../../views/lessons/learn.css';
import './learn-page.css';

const LESSONS = { id: 'learn', title: { en: 'Lessons', 'hi-Latn': 'Lessons', hi: 'पाठ' } };

/** The frame of Learn's pages, with the links between them. */
export function LearnPage(props: {
  readonly title: string;
  readonly introduction?: string;
  readonly children: ReactNode;
}) {
  const { language } = useShell();
  const { openPanel } = useActions();
  const current = useApp((state) => state.page);
  const links = (
    <nav className="page-tabs" aria-label={panelTitle('learn', language)}>
      {[LESSONS, ...pagesUnder('learn')].map(({ id: page, title }) => (
        <NavigationLink
          key={page}
          to={addressOf(page)}
          current={page === current && 'page'}
          onNavigate={() => openPanel(page)}
        >
          {title[language]}
        </NavigationLink>
      ))}
    </nav>
  );
  return <Page {...props} navigation={links} />;
}
