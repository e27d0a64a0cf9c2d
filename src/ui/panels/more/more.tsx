import type { ReactNode } from 'react';
import { PANELS } from '../../../store/state/panels.ts';
import type { PanelId } from '../../../store/state/state.ts';
import { useActions, useApp, useScreen, useShell, useMessages } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { PanelRow } from '../panel-row.tsx';
import { usePanelWords } from '../panel-words.tsx';
import { enterPresenterView } from '../presenter/presenter.ts';
import { isRemembered } from '../recent-panels.ts';
import { ActionRow, MenuRows } from './menu-rows.tsx';
import { PageSettings } from './settings.tsx';
import './more.css';

const GROUPS = ['change', 'look', 'test'] as const;

/** Parses the stored recently-used list, dropping panels that no longer exist in this version. */
const usedNow = (stored: string): readonly PanelId[] =>
  (stored.split(' ') as PanelId[]).filter(
    (panel) => Object.hasOwn(PANELS, panel) && isRemembered(panel),
  );

export function MorePanel() {
  const words = useMessages();
  const { menu, room: roomSays } = usePanelWords();
  const { openPanel, startAgain, startOpening } = useActions();
  const shell = useShell();
  const used = usedNow(useApp((state) => state.used));
  const room = useScreen((state) => state.room);
  const headless = useApp((state) => state.embedded) || room;
  const leaveFor = (act: () => void) => () => {
    openPanel(null);
    act();
  };
  return (
    <Panel title={words.bar.more}>
      {/* When the page has no header, its navigation links are listed here. */}
      {headless && (
        <div className="menu-rows">
          <MenuRows place="destination" />
        </div>
      )}
      {used.length > 0 && (
        <Group id="used" title={menu.used}>
          {used.map((panel) => (
            <PanelRow key={panel} panel={panel} />
          ))}
        </Group>
      )}
      {GROUPS.map((group) => (
        <Group key={group} id={group} title={menu[group]}>
          <MenuRows place={group} without={used} />
        </Group>
      ))}
      <Group id="page" title={menu.page}>
        <ActionRow name={words.bar.again} onPress={leaveFor(startAgain)} />
        <ActionRow name={menu.replay} onPress={leaveFor(startOpening)} />
        {!room && (
          <ActionRow
            name={words.doors.room}
            means={roomSays.means}
            onPress={leaveFor(() => enterPresenterView(shell))}
          />
        )}
        <MenuRows place="page" />
      </Group>
      <PageSettings />
    </Panel>
  );
}

function Group(props: {
  readonly id: string;
  readonly title: string;
  readonly children: ReactNode;
}) {
  return (
    <section aria-labelledby={`menu-${props.id}`}>
      <h3 className="panel-group" id={`menu-${props.id}`}>
        {props.title}
      </h3>
      <div className="menu-rows">{props.children}</div>
    </section>
  );
}
