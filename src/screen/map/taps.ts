import type { StoreApi } from 'zustand/vanilla';
import type { App } from '../../app/state/app.ts';
import type { State } from '../../app/state/state.ts';
import type { Messages } from '../../i18n/en.ts';
import { fibreName } from '../../i18n/names.ts';
import type { MapStageProps } from '../../map/components/map-stage.tsx';
import type { FaultSelection, Screen } from '../../kit/screen.ts';
import type { LoadedFaultLayers } from './use-fault-layers.ts';
import { hostAt } from '../../wording/client-location.ts';

type Taps = Required<
  Pick<
    MapStageProps,
    'signAction' | 'onSign' | 'cableAction' | 'onCable' | 'personAction' | 'onPerson' | 'onCarry'
  >
>;

export function tapsOn(props: {
  readonly app: App;
  readonly screen: StoreApi<Screen>;
  readonly words: Messages;
  readonly state: Pick<State, 'openingStep' | 'panel' | 'slice' | 'notice' | 'scenario'>;
  /** Null until the code that draws and injects faults on the map has been lazy-loaded. */
  readonly hands: LoadedFaultLayers | null;
  readonly want: () => void;
}): Taps {
  const { screen, words, hands: faultLayers } = props;
  const { actions } = props.app;
  const { panel, slice, notice } = props.state;
  const free = props.state.openingStep === null;
  const aimAt = (aim: Partial<FaultSelection>): void =>
    screen.setState((now) => ({ aim: { ...now.aim, ...aim } }));
  const reach = (): void => {
    props.want();
    // Dismiss the previous intervention's notice, which would cover the menu. Undo is still available in the bottom
    // bar.
    if (notice?.intervention) actions.dismissNotice();
  };
  return {
    signAction: (host) => {
      if (!free || panel === 'inspector' || panel === 'break') return null;
      const more = faultLayers && {
        more: faultLayers.signDeeds(host),
        menu: faultLayers.menuOfSign(host),
      };
      return { label: words.inside.look, act: () => actions.inspect(host), ...more };
    },
    personAction: (client) => {
      const [first, ...more] = (free && faultLayers?.personDeeds(client)) || [];
      return first ? { ...first, more, menu: faultLayers!.menuOfPerson(client) } : null;
    },
    onPerson: () => reach(),
    onCarry: free
      ? (client, host) => {
          const there = hostAt(props.state, client, host);
          if (there === null) return;
          reach();
          actions.intervene({ kind: 'move', client, host: there });
        }
      : undefined,
    onSign: (host) => {
      if (!free) return;
      reach();
      // If the inspector or the faults panel is open, select the tapped replica in it.
      if (panel === 'inspector') actions.inspect(host);
      if (panel === 'break') aimAt({ part: 'copy', host });
    },
    cableAction: (fibre) => {
      if (panel === 'break') return null;
      const cable = words.theFibre({ fibre: fibreName(words, fibre) });
      const more = faultLayers && {
        more: faultLayers.cableDeeds(fibre),
        menu: faultLayers.menuOfCable(fibre),
      };
      return slice.cuts[fibre] === undefined
        ? { label: words.map.cutCable({ cable }), act: () => actions.cut([fibre]), ...more }
        : { label: words.map.repairCable({ cable }), act: () => actions.heal([fibre]), ...more };
    },
    onCable: (fibre) => {
      if (!free) return;
      reach();
      if (panel === 'break') aimAt({ part: 'cable', fibre });
    },
  };
}
