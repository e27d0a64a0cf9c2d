/** The run in two views: the event log and the space-time diagram. */
import { createElement } from 'react';
import type { ComponentType } from 'react';
import { pointAt } from '../../../store/jobs/weaving.ts';
import { useActions, useApp, useShell } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import type { InsideView } from '../inside.tsx';
import { FeedView } from './feed-view.tsx';
import '../../base/panel/inside.css';

/** The picture is many times larger than the lines. */
const loadPicture: Load<ComponentType> = async () =>
  (await import('../space-time/space-time-view.tsx')).SpaceTimeView;

const VIEWS = ['feed', 'space-time'] as const;

export function HappenedPanel({ inside }: InsideView) {
  const { feed: says } = inside;
  const { openPanel } = useActions();
  const { app } = useShell();
  const show = (view: (typeof VIEWS)[number]) => {
    // Whatever it was opened for before: it begins with the moment on screen.
    if (view === 'space-time') pointAt(app, null);
    openPanel(view);
  };
  const drawn = useApp(({ panel }) => panel === 'space-time');
  return (
    <Panel title={drawn ? says.views['space-time'] : says.title}>
      <fieldset className="panel-views">
        <legend className="sr-only">{says.views.label}</legend>
        {VIEWS.map((view) => (
          <button
            key={view}
            type="button"
            className="toggle"
            aria-pressed={drawn === (view === 'space-time')}
            onClick={() => show(view)}
          >
            {says.views[view]}
          </button>
        ))}
      </fieldset>
      {drawn ? <Picture /> : <FeedView inside={inside} />}
    </Panel>
  );
}

function Picture() {
  const picture = usePanelPart(loadPicture);
  return picture && createElement(picture);
}
