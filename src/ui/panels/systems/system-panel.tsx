/** The system on screen: what there is to try, what this run came to, and what is often said of it. */
import type { Try } from '../../../engine/index.ts';
import type { System } from '../../../store/run/gallery.ts';
import { GALLERY } from '../../../store/run/gallery.ts';
import { SYSTEM_WORDS } from '../../../words/all-systems.ts';
import { loadGallery } from '../../../words/load-gallery.ts';
import type { GalleryMessages } from '../../../words/load-gallery.ts';
import type { GallerySays } from '../../../words/system.ts';
import { useActions, useApp, useScreen, useShell, useWords } from '../../base/context.ts';
import { usePanelPart } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { linkTerms } from '../../base/terms.tsx';
import { enterRoom } from '../room/room.ts';
import { show } from './show.ts';
import { useNumbers } from './use-said.ts';
import './systems.css';

type Numbers = ReturnType<System['told']>;

export function SystemPanel() {
  const says = usePanelPart(loadGallery);
  const words = useWords();
  const shell = useShell();
  const { language } = shell;
  const { openPanel } = useActions();
  const isRoom = useScreen(({ room }) => room);
  const shown = useApp(({ scenario }) => scenario.name);
  const system = GALLERY.find(({ scenario }) => scenario.name === shown);
  if (!says) return null;
  const toRoom = () => {
    openPanel(null);
    enterRoom(shell);
  };
  const all = (
    <button type="button" className="link" onClick={() => openPanel('systems')}>
      {says.all}
    </button>
  );
  const { name, means, gallery } = SYSTEM_WORDS[shown]?.[language] ?? { name: says.title };
  return (
    <Panel title={name}>
      <p>{means}</p>
      <p className="system-ways">
        {all}
        {!isRoom && (
          <button type="button" className="link" onClick={toRoom}>
            {words.doors.room}
          </button>
        )}
      </p>
      {system && gallery && <Told says={says} system={system} gallery={gallery} />}
    </Panel>
  );
}

interface Place {
  readonly says: GalleryMessages;
  readonly system: System;
  readonly gallery: GallerySays<Numbers>;
}

function Told({ says, system, gallery }: Place) {
  const { own } = useShell();
  const numbers = useNumbers();
  const shown = useScreen(({ showing }) => showing);
  const told = (shown?.over ? gallery.tries[shown.id]?.came : undefined) ?? gallery.end;
  return (
    <>
      <h3>{says.soFar}</h3>
      <p className="panel-lead system-end">{numbers && linkTerms(told(numbers))}</p>
      <h3>{says.tries}</h3>
      <ol className="plain-list system-tries">
        {system.oldTries.map((one) => (
          <TryRow key={one.id} says={says} gallery={gallery} one={one} />
        ))}
      </ol>
      {own?.Section && <own.Section />}
      <details className="system-often">
        <summary>{`${says.episode} / ${says.measured}`}</summary>
        <table>
          <thead>
            <tr>
              <th scope="col">{says.episode}</th>
              <th scope="col">{says.measured}</th>
            </tr>
          </thead>
          <tbody>
            {gallery.beside.map(({ episode, run }) => (
              <tr key={episode}>
                <td>{linkTerms(episode)}</td>
                <td>{numbers && linkTerms(run(numbers))}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </>
  );
}

function TryRow({ says, gallery, one }: Omit<Place, 'system'> & { readonly one: Try }) {
  const shell = useShell();
  const { title, see } = gallery.tries[one.id]!;
  return (
    <li>
      <span>
        <b>{title}</b>
        <small>{linkTerms(see)}</small>
      </span>
      <button
        type="button"
        className="button quiet"
        aria-label={says.showThis({ title })}
        onClick={() => show(shell, one)}
      >
        {says.show}
      </button>
    </li>
  );
}
