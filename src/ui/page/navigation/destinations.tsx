import { PAGES, PLAYGROUNDS, playgroundOf } from '../../../store/state/destinations.ts';
import { isModeless } from '../../../store/state/panels.ts';
import type { State } from '../../../store/state/state.ts';
import { useActions, useApp, useMessages } from '../../base/context.ts';
import { useBreakpoint } from '../../base/use-breakpoint.ts';
import { NavigationLink } from './link.tsx';
import { useDestination } from './use-destination.ts';

/** True if the map's Mumbai/India scenario toggle is reachable. On a small screen, any open panel covers it. */
const hasMapSwitch = (state: State, isWide: boolean): boolean =>
  playgroundOf(state) !== null &&
  state.lock === 'none' &&
  state.comparedRuns.length === 0 &&
  (state.panel === null || (isModeless(state.panel) && isWide));

export function Destinations() {
  const { navigation: text } = useMessages();
  const { openPanel, openPlayground } = useActions();
  const here = useDestination();
  const isWide = useBreakpoint('wide');
  const onMap = useApp((state) => hasMapSwitch(state, isWide));
  return (
    <nav className="destinations" aria-label={text.label}>
      <NavigationLink
        to={PLAYGROUNDS.mumbai}
        current={here === 'playground' && 'page'}
        go={() => openPlayground()}
      >
        <span className="sr-only">{text.playground}</span>
        <span className="only-wide" aria-hidden="true">
          {text.playground}
        </span>
        <span className="only-phone" aria-hidden="true">
          {text.playgroundShort}
        </span>
      </NavigationLink>
      {(['systems', 'learn', 'decide', 'operate'] as const).map((page) => (
        <NavigationLink
          key={page}
          to={PAGES[page]}
          current={here === page && 'page'}
          go={() => openPanel(page)}
        >
          {text[page]}
        </NavigationLink>
      ))}
      {/* This link is not always shown, so it comes last to keep the others from shifting. */}
      {!onMap && (
        <NavigationLink to={PLAYGROUNDS.india} current={false} go={() => openPlayground('india')}>
          {text.india}
        </NavigationLink>
      )}
    </nav>
  );
}
