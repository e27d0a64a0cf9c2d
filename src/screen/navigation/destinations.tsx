import { PAGES, PLAYGROUNDS, TOOL_PAGES, type PagePanel } from '../../app/state/destinations.ts';
import type { Messages } from '../../i18n/en.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { Dropdown } from '../../kit/popup/dropdown.tsx';
import { ToolIcon } from '../../kit/icons/icons.tsx';
import { NavigationLink } from './link.tsx';
import { useDestination } from './use-destination.ts';

const LINKED = ['playground', 'learn', 'systems', 'teach'] as const;

type Target = PagePanel | 'playground';

function useLinkTo(target: Target) {
  const { openPanel, openPlayground } = useActions();
  const destination = useDestination();
  const isOpen = useApp(({ page }) => page === target);
  const current = (isOpen || destination === target) && ('page' as const);
  return target === 'playground'
    ? { current, to: PLAYGROUNDS.mumbai, go: () => openPlayground() }
    : { current, to: PAGES[target], go: () => openPanel(target) };
}

function PlainLink({ to }: { readonly to: Target }) {
  const { navigation } = useMessages();
  return (
    <NavigationLink {...useLinkTo(to)} className="only-wide">
      {navigation[to]}
    </NavigationLink>
  );
}

/** A link to a page, with a line about what one can do there. */
export function DescribedLink(props: {
  readonly to: Target & keyof Messages['navigation']['hints'];
  readonly className?: string;
}) {
  const { to, className } = props;
  const { navigation } = useMessages();
  return (
    <NavigationLink {...useLinkTo(to)} className={className}>
      <b>{navigation[to]}</b> <small>{navigation.hints[to]}</small>
    </NavigationLink>
  );
}

/** The five destinations behind one button, for where a row of links does not fit. */
export function DestinationMenu({ className = '' }: { readonly className?: string }) {
  const { navigation } = useMessages();
  const destination = useDestination();
  return (
    <Dropdown
      className={`link-menu destination-menu ${className}`}
      placement={{ sides: ['bottom-end'], margin: 12 }}
      label={
        <>
          <span className="sr-only">{navigation.menu}:</span> {navigation[destination]}
          <ToolIcon kind="down" />
        </>
      }
    >
      {[...LINKED, 'tools' as const].map((to) => (
        <DescribedLink key={to} to={to} />
      ))}
    </Dropdown>
  );
}

/** Both layouts are rendered, because the first frame is prerendered without knowing the screen's size. */
export function Destinations() {
  const { navigation } = useMessages();
  const isTool = useDestination() === 'tools';
  return (
    <nav className="destinations" aria-label={navigation.label}>
      {LINKED.map((to) => (
        <PlainLink key={to} to={to} />
      ))}
      <Dropdown
        className={`link-menu only-wide ${isTool ? 'current' : ''}`}
        label={
          <>
            {navigation.tools}
            <ToolIcon kind="down" />
          </>
        }
      >
        {TOOL_PAGES.map((to) => (
          <DescribedLink key={to} to={to} />
        ))}
      </Dropdown>
      <DestinationMenu className="only-phone" />
    </nav>
  );
}
