import { BUILT_IN_SYSTEMS } from '../../../engine/internal.ts';
import type { SystemRecord, SystemText } from '../../../engine/internal.ts';
import { mainService } from '../../../worker/shared/groups.ts';
import { SCRIPTED } from '../../../store/run/systems.ts';
import { loadGallery } from '../../../i18n/catalogues.ts';
import type { GalleryMessages } from '../../../i18n/gallery/en.ts';
import { modeLabelsIn } from '../../../i18n/protocols/index.ts';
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

/** Also preloads the map thumbnails, so that no gallery card first renders without one. */
const loadWithMaps: Load<GalleryMessages & { readonly texts: Texts }> = async (language) => {
  const maps = BUILT_IN_SYSTEMS.map(({ scenario }) => fetchAtlas(scenario));
  const [says, texts] = await Promise.all([
    loadGallery(language),
    loadTexts(language),
    Promise.allSettled(maps),
  ]);
  return { ...says, texts };
};

export function SystemsPanel() {
  const says = usePanelChunk(loadWithMaps);
  return (
    says && (
      <Panel title={says.title}>
        <p className="second">{says.lead}</p>
        <ul className="plain-list gallery">
          {BUILT_IN_SYSTEMS.map((system) => (
            <li key={system.scenario.name}>
              <Card says={says} system={system} text={says.texts[system.scenario.name]!} />
            </li>
          ))}
        </ul>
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
  const { app, language } = useShell();
  const { scenario } = system;
  const here = useApp(
    (state) => state.openingStep === null && state.run.scenario === scenario.name,
  );
  const { name, about, why } = text;
  return (
    <button
      type="button"
      className="gallery-card"
      aria-current={here ? 'true' : undefined}
      onClick={() => openSystem(app, scenario.name)}
    >
      <Picture system={system} />
      <span className="gallery-says">
        <b>
          {name}
          {here && <em> · {says.here}</em>}
        </b>
        <span>{about}</span>
        <small>
          <strong>{modeLabelsIn(language)[mainService(scenario).mode].term}.</strong> {why}
        </small>
      </span>
    </button>
  );
}
