/** More: what most people look for next. All else has a door here. */
import { useActions, useScreen, useShell, useWords } from '../../base/context.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { PanelRow, ROWS } from '../panel-row.tsx';
import { usePanelWords } from '../panel-words.tsx';
import { enterRoom } from '../room/room.ts';
import { DeedRow, MenuRows } from './menu-rows.tsx';

export function MorePanel() {
  const words = useWords();
  const says = usePanelWords();
  const { openPanel } = useActions();
  const shell = useShell();
  const leaveFor = (act: () => void) => () => {
    openPanel(null);
    act();
  };
  const isShown = useScreen(({ room }) => room);
  const room = isShown ? (
    <PanelRow panel="cap" row={ROWS.cap!} />
  ) : (
    <DeedRow
      name={words.doors.room}
      means={says.room.means}
      onPress={leaveFor(() => enterRoom(shell))}
    />
  );
  return (
    <Panel title={words.bar.more}>
      <MenuRows place="first" below={{ break: room }} />
    </Panel>
  );
}
