import { useId, useState } from 'react';
import type { ReactNode } from 'react';
import { useApp, useMessages } from '../../kit/context.ts';
import { useLazy } from '../../kit/lazy.ts';
import { Tabs } from '../../kit/tabs.tsx';
import { useBreakpoint } from '../../kit/use-breakpoint.ts';
import { showsWrites } from './shows-writes.ts';
import './charts-or-writes.css';

const loadTab = () => import('./writes-tab.tsx');

/** A phone has no room under its map, so the writes share the place of the charts, which are `children`. */
export function ChartsOrWrites({ children }: { readonly children: ReactNode }) {
  const { tabs } = useMessages().app;
  const id = useId();
  const [selected, select] = useState(0);
  const isCompact = useBreakpoint('compact');
  const hasTabs = useApp(showsWrites) && isCompact;
  const isMany = useApp(({ summary }) => summary.replicaHosts.length > 5);
  const tab = useLazy(hasTabs ? loadTab : null);
  if (!hasTabs) return children;
  const names = [tabs.charts, tabs.writes];
  return (
    <>
      <Tabs
        className="place-tabs"
        label={tabs.label}
        panelId={id}
        names={names}
        selectedIndex={selected}
        onSelect={select}
        takesFocus={false}
      />
      <div
        id={id}
        role="tabpanel"
        aria-label={names[selected]}
        className={selected === 0 ? 'charts-tab' : 'writes-tab'}
        data-many={isMany || undefined}
      >
        {selected === 0 ? children : tab && <tab.WritesTab />}
      </div>
    </>
  );
}
