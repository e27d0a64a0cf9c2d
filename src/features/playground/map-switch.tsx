import { PLAYGROUNDS, playgroundOf } from '../../app/state/destinations.ts';
import { useActions, useApp, useMessages } from '../../kit/context.ts';
import { NavigationLink } from '../../screen/navigation/link.tsx';
import './map-switch.css';

export function MapSwitch() {
  const { navigation: text } = useMessages();
  const { openPlayground } = useActions();
  const shown = useApp(playgroundOf);
  const locked = useApp(({ lock }) => lock !== 'none');
  if (shown === null || locked) return null;
  return (
    <nav className="map-switch" aria-label={text.map} data-map-overlay="">
      {(['mumbai', 'india'] as const).map((map) => (
        <NavigationLink
          key={map}
          to={PLAYGROUNDS[map]}
          current={map === shown && 'true'}
          onNavigate={() => openPlayground(map)}
        >
          {text[map]}
        </NavigationLink>
      ))}
    </nav>
  );
}
