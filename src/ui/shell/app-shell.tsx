import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { Header } from './header/header.tsx';
import { PageHost } from './page-host.tsx';
import { PanelHost } from '../panel-host.tsx';
import { useFocusedShell } from '../systems/about.ts';
import { Shell, type ShellContext } from '../kit/context.ts';
import { useWithSystem } from '../systems/with-system.ts';
import { AppAlerts } from './alerts.tsx';
import { DetourBanner } from '../kit/detour.tsx';
import { Guard } from '../kit/guard.tsx';
import { Slot } from '../kit/slot.tsx';
import { SummaryPlace } from '../summary/summary-place.tsx';
import { MainArea } from './main-area.tsx';

interface AppShellProps {
  readonly shell: ShellContext;
  /** The map. It is a prop so that the prerendered first frame can pass a static map. */
  readonly map: ReactNode;
}

export function AppShell(props: AppShellProps) {
  const lastResort = (
    <Shell value={props.shell}>
      <Guard>
        <Header />
      </Guard>
      <AppAlerts />
      <Guard>
        <PanelHost />
      </Guard>
    </Shell>
  );
  return (
    <Guard fallback={lastResort}>
      <Page {...props} />
    </Guard>
  );
}

function Page(props: AppShellProps) {
  const { map } = props;
  const shell = useFocusedShell(useWithSystem(props.shell));
  const showsRun = useStore(shell.app.store, ({ page }) => page === null);
  return (
    <Shell value={shell}>
      <SummaryPlace part="SkipLinks" />
      {showsRun && <Slot name="aboveHeader" />}
      <Header />
      <AppAlerts />
      {showsRun && <Slot name="belowHeader" />}
      {showsRun && <DetourBanner />}
      <MainArea map={map} hidden={!showsRun} />
      <PageHost />
      <PanelHost />
      <Slot name="dialog" />
    </Shell>
  );
}
