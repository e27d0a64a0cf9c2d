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

/**
 * Shows the service and key of the `first` demo while the system's opening question is on screen.
 */
export function focusOnOpeningQuestion({ actions }: App, system: SystemRecord, first: Demo): void {
  // Some strategies switch to another service. The question shows the default run, in which that
  // service is idle. So if the demo has such a strategy, leave the shown service unchanged.
  const { strategies } = system.scenario;
  const isIdle = strategies?.[first.strategy ?? '']?.some(({ path }) => path === 'shown.service');
  if (first.view && !isIdle) actions.setFocus(first.view);
}
