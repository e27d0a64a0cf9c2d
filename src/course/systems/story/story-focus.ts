/** Chooses the service, key, host and clients that a system's page shows for a demo. */
import type { App } from '../../../app/state/app.ts';
import type { SystemRecord, Demo } from '../../../engine/internal.ts';
import type { ShellContext } from '../../../ui/kit/context.ts';
import { demoClientIds } from './story-order.ts';

/** Shows the data, host and clients that `demo` is about. */
export function focusOnDemo(
  app: App,
  screen: ShellContext['screen'],
  system: SystemRecord,
  demo: Demo,
): void {
  const view = demo.view ?? system.scenario.shown ?? system.views?.[0];
  if (view) app.actions.setFocus({ service: view.service, key: view.key });
  const [first = '', second = ''] = demoClientIds(demo);
  screen.setState({ highlightedHost: demo.host ?? null, shownClients: [first, second] });
}

/** Shows the `first` demo's data during the opening question. */
export function focusOnQuestion({ actions }: App, system: SystemRecord, first: Demo): void {
  // Skip the focus if the demo's strategy changes the shown service. The question shows the default
  // run, without that strategy, and the service is idle in that run.
  const { strategies } = system.scenario;
  const isIdle = strategies?.[first.strategy ?? '']?.some(({ path }) => path === 'shown.service');
  if (first.view && !isIdle) actions.setFocus(first.view);
}
