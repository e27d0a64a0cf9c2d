import { createElement } from 'react';
import type { ComponentType } from 'react';
import { focusDiagramOn } from '../../../store/jobs/diagram-store.ts';
import { useActions, useApp, useShell } from '../../base/context.ts';
import { usePanelChunk } from '../../base/lazy.ts';
import type { Load } from '../../base/lazy.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { ToggleButton } from '../../base/buttons.tsx';
import type { InternalsPanelProps } from '../internals-panel.tsx';
import { FeedView } from './feed-view.tsx';
import '../../base/panel/inside.css';

/** The space-time diagram is lazy-loaded, because its code is many times larger than the event log's. */
const loadPicture: Load<ComponentType> = async () =>
  (await import('../space-time/space-time-view.tsx')).SpaceTimeView;

const VIEWS = ['feed', 'space-time'] as const;

export function EventsPanel({ inside }: InternalsPanelProps) {
  const { feed: text } = inside;
  const { openPanel } = useActions();
  const { app } = useShell();
  const show = (view: (typeof VIEWS)[number]) => {
    // Make the space-time diagram follow the playhead again, in case it was last showing a violation.
    if (view === 'space-time') focusDiagramOn(app, null);
    openPanel(view);
  };
  const drawn = useApp(({ panel }) => panel === 'space-time');
  return (
    <Panel title={drawn ? text.views['space-time'] : text.title}>
      <fieldset className="panel-views">
        <legend className="sr-only">{text.views.label}</legend>
        {VIEWS.map((view) => (
          <ToggleButton
            key={view}
            aria-pressed={drawn === (view === 'space-time')}
            onClick={() => show(view)}
          >
            {text.views[view]}
          </ToggleButton>
        ))}
      </fieldset>
      {drawn ? <Picture /> : <FeedView inside={inside} />}
    </Panel>
  );
}

function Picture() {
  const picture = usePanelChunk(loadPicture);
  return picture && createElement(picture);
}
