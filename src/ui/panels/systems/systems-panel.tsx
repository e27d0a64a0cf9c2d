import { BUILT_IN_SYSTEMS, TOPICS } from '../../../engine/internal.ts';
import type { SystemRecord, SystemText, Topic } from '../../../engine/internal.ts';
import { SCRIPTED } from '../../../store/run/systems.ts';
import { loadGallery } from '../../../i18n/catalogues.ts';
import type { GalleryMessages } from '../../../i18n/gallery/en.ts';
import { useApp, useShell } from '../../base/context.ts';
import { usePanelChunk } from '../../base/lazy.ts';
import type { Load } from '../../base/lazy.ts';
import { loadTexts } from '../../base/load-system.ts';
import type { Texts } from '../../base/load-system.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { fetchAtlas } from '../../map/use-atlas.ts';
import { ActionRow } from '../more/menu-rows.tsx';
import { openSystem } from './open-system.ts';
import { Picture } from './picture.tsx';
import './systems.css';

/** Loads the gallery's texts and map data together, so that no thumbnail first renders without its map. */
const loadWithMaps: Load<GalleryMessages & { readonly texts: Texts }> = async (language) => {
  const maps = BUILT_IN_SYSTEMS.map(({ scenario }) => fetchAtlas(scenario));
  const [says, texts] = await Promise.all([
    loadGallery(language),
    loadTexts(language),
    Promise.allSettled(maps),
  ]);
  return { ...says, texts };
};

const GROUPS = TOPICS.map((topic) => ({
  topic,
  systems: BUILT_IN_SYSTEMS.filter(({ teaches }) => teaches === topic),
})).filter(({ systems }) => systems.length > 0);

const headingId = (topic: Topic): string => `gallery-${topic}`;

/** Scrolls to a topic's heading. An anchor link would not do, because the URL fragment encodes the run. */
function goTo(topic: Topic): void {
  const heading = document.getElementById(headingId(topic));
  heading?.focus({ preventScroll: true });
  heading?.scrollIntoView();
}

export function SystemsPanel() {
  const says = usePanelChunk(loadWithMaps);
  return (
    says && (
      <Panel title={says.title}>
        <p className="second">{says.lead}</p>
        <nav className="gallery-topics" aria-label={says.goToTopic}>
          {GROUPS.map(({ topic }) => (
            <button key={topic} type="button" onClick={() => goTo(topic)}>
              {says.topics[topic].name}
            </button>
          ))}
        </nav>
        {GROUPS.map(({ topic, systems }) => (
          <div key={topic} className="gallery-group">
            <h3 id={headingId(topic)} tabIndex={-1}>
              {says.topics[topic].name} <small>{says.topics[topic].gloss}</small>
            </h3>
            <ul className="plain-list gallery" aria-labelledby={headingId(topic)}>
              {systems.map((system) => (
                <li key={system.scenario.name}>
                  <Card says={says} system={system} text={says.texts[system.scenario.name]!} />
                </li>
              ))}
            </ul>
          </div>
        ))}
        <h3>{says.scripted}</h3>
        {SCRIPTED.map((name) => (
          <Scripted key={name} name={name} text={says.texts[name]!} />
        ))}
      </Panel>
    )
  );
}

function Scripted({ name, text }: { readonly name: string; readonly text: SystemText }) {
  const { app } = useShell();
  return (
    <ActionRow name={text['name']} means={text['summary']!} onPress={() => openSystem(app, name)} />
  );
}

function Card(props: {
  readonly says: GalleryMessages;
  readonly system: SystemRecord;
  readonly text: SystemText;
}) {
  const { says, system, text } = props;
  const { app } = useShell();
  const { scenario } = system;
  const here = useApp(
    (state) => state.openingStep === null && state.run.scenario === scenario.name,
  );
  const { name, about } = text;
  return (
    <button
      type="button"
      className="gallery-card"
      data-system={scenario.name}
      aria-current={here ? 'true' : undefined}
      onClick={() => openSystem(app, scenario.name)}
    >
      <Picture system={system} />
      <span className="gallery-says">
        <b>
          {name}
          {here && <em> · {says.here}</em>}
        </b>
        <small>{about}</small>
      </span>
    </button>
  );
}
