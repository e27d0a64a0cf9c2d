import { Page } from '../../kit/page.tsx';
import { TOOL_PAGES } from '../../app/state/destinations.ts';
import { useMessages } from '../../kit/context.ts';
import { DescribedLink } from '../../screen/navigation/destinations.tsx';

/** Lists the tools where the header has no space for their menu. */
export function ToolsPage() {
  const { navigation } = useMessages();
  return (
    <Page title={navigation.tools}>
      <nav className="page-cards" aria-label={navigation.tools}>
        {TOOL_PAGES.map((page) => (
          <DescribedLink key={page} to={page} className="page-card" />
        ))}
      </nav>
    </Page>
  );
}
