import { useCallback, useEffect, useState } from 'react';
import type { State } from '../../app/state/state.ts';
import type { ReplicaFrame } from '../../app/state/app.ts';
import { useFaultKit } from '../../views/faults/use-fault-kit.ts';
import type { FaultKit } from '../../views/faults/use-fault-kit.ts';
import { dotsOf } from './dots.ts';
import { useApp, useScreen, useShell } from '../../kit/context.ts';

const NO_OPERATIONS: Parameters<typeof dotsOf>[0]['operations'] = new Map();

export type LoadedFaultLayers = ReturnType<FaultKit['tools']['faultMapLayers']>;

const anyFault = ({
  blocked,
  held,
  fibres,
  hosts,
  moved,
  messages,
}: State['slice']['faults']): boolean =>
  blocked.length + held.length > 0 ||
  messages !== undefined ||
  [fibres, hosts, moved].some((faults) => Object.keys(faults).length > 0);

/** True if messages on the map can be tapped: the run is paused and a user's request awaits its reply. */
const isTouchable = ({ playing, slice }: Pick<State, 'slice' | 'playing'>): boolean =>
  !playing && slice.phones.some(({ last }) => last?.outcome === null);

/**
 * Lazy-loads the map layers that show and inject faults. In the result, `hands` holds the layers (null until loaded),
 * and `want` starts or retries the load.
 */
export function useFaultLayers(
  state: Pick<State, 'scenario' | 'slice' | 'panel' | 'openingStep'>,
  replicas: readonly ReplicaFrame[],
  onHold: (held: boolean) => void,
  /** True if several runs are shown side by side. Each map then labels the faults that only its run has. */
  isOneOfSeveral: boolean,
): { readonly hands: LoadedFaultLayers | null; readonly want: () => void } {
  const { app, words, screen } = useShell();
  const [reached, setReached] = useState(0);
  const storm = useScreen((all) => all.storm);
  const free = state.openingStep === null;
  // Subscribe to the store for this value, because the `state` argument can be out of date.
  const touchable = useApp(isTouchable);
  const wanted = reached > 0 || storm !== null || touchable || anyFault(state.slice.faults);
  const onMissing = useCallback(
    () => app.store.setState({ notice: { key: 'notFetched', parameters: {} } }),
    [app],
  );
  const kit = useFaultKit(free && wanted, reached, onMissing);
  useEffect(() => {
    // Stop placing a message-loss area (`storm`) on the map when a panel opens or the guided intro restarts.
    if (storm !== null && (!free || state.panel !== null)) screen.setState({ storm: null });
  }, [free, state.panel, storm, screen]);
  const want = () => setReached((times) => times + 1);
  if (!free || kit === null || kit === 'missing') return { hands: null, want };
  const layers = kit.tools.faultMapLayers({
    app,
    words,
    says: kit.says,
    state,
    replicas,
    storm,
    onStormGone: () => screen.setState({ storm: null }),
    onHold,
    isOneOfSeveral,
    dotsOf: (frame) =>
      dotsOf({
        frame,
        scenario: state.scenario,
        operations: NO_OPERATIONS,
        words,
        factor: app.store.getState().speed.factor,
      }),
    onAim: (aim) => {
      screen.setState({ aim: { ...screen.getState().aim, ...aim } });
      app.actions.openPanel('break');
    },
  });
  return { hands: layers, want };
}
