/** The gallery: each system as a small map, what it is about, and the mode that was chosen for it. */
import type { System } from '../../../store/run/gallery.ts';
import { GALLERY } from '../../../store/run/gallery.ts';
import { mainService } from '../../../store/run/groups.ts';
import { SCRIPTED } from '../../../store/run/systems.ts';
import { SYSTEM_WORDS } from '../../../words/all-systems.ts';
import { loadGallery } from '../../../words/load-gallery.ts';
import type { GalleryMessages } from '../../../words/load-gallery.ts';
import { rulesIn } from '../../../words/protocols/index.ts';
import { useApp, useShell } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import type { Load } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { fetchAtlas } from '../../map/use-atlas.ts';
import { DeedRow } from '../more/menu-rows.tsx';
import { openSystem } from './open-system.ts';
import { Picture } from './picture.tsx';
import './systems.css';

/** With the cards' maps, so that no card is drawn empty first. */
const loadWithMaps: Load<GalleryMessages> = async (language) => {
  const maps = GALLERY.map(({ scenario }) => fetchAtlas(scenario));
  const [says] = await Promise.all([loadGallery(language), Promise.allSettled(maps)]);
  return says;
};

export function SystemsPanel() {
  const says = usePanelPart(loadWithMaps);
  return (
    says && (
      <Panel title={says.title}>
        <p className="second">{says.lead}</p>
        <ul className="plain-list gallery">
          {GALLERY.map((system) => (
            <li key={system.scenario.name}>
              <Card says={says} system={system} />
            </li>
          ))}
        </ul>
        <h3>{says.scripted}</h3>
        {SCRIPTED.map((name) => (
          <Scripted key={name} name={name} />
        ))}
      </Panel>
    )
  );
}

function Scripted({ name }: { readonly name: string }) {
  const { app, language } = useShell();
  const { name: title, means } = SYSTEM_WORDS[name]![language];
  return <DeedRow name={title} means={means} onPress={() => openSystem(app, name)} />;
}

function Card({ says, system }: { readonly says: GalleryMessages; readonly system: System }) {
  const { app, language } = useShell();
  const { scenario } = system;
  const here = useApp((state) => state.beat === null && state.scenario.name === scenario.name);
  const { name, gallery } = SYSTEM_WORDS[scenario.name]![language];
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
        <span>{gallery?.about}</span>
        <small>
          <strong>{rulesIn(language)[mainService(scenario).mode].term}.</strong> {gallery?.why}
        </small>
      </span>
    </button>
  );
}
