import type { State } from '../../app/state/state.ts';
import type { ReplicaFrame, App, Frame } from '../../app/state/app.ts';
import type { FaultMessages } from '../../i18n/faults/en.ts';
import type { Messages } from '../../i18n/en.ts';
import type { DotModel } from '../../map/render/map-model.ts';
import { withMovedClients } from '../../map/render/moved-clients.ts';
import { personName } from '../../i18n/names.ts';
import type { MapLayers } from '../../map/components/map-stage.tsx';
import type { MapAction } from '../../map/components/picked-button.tsx';
import type { FaultSelection } from '../../kit/screen.ts';
import { CableMarks, FaultTags, linkFaultTexts, strainOf, hostFaultTexts } from './map-marks.tsx';
import { MessageTool } from './message-tool.tsx';
import { StormTool } from './storm-tool.tsx';
import { linkActions, clientMoveActions, replicaActions } from './tap-actions.ts';
import { faultTextContext } from '../../wording/fault-text-context.ts';
import { hostsNow } from './use-fault-panel-context.ts';

interface FaultLayers extends MapLayers {
  /** The host's faults, for its accessible label; '' if there are none. */
  readonly ofSign: (host: string) => string;
  readonly ofCable: (fibre: string) => string;
  readonly strainOf: (fibre: { id: string; a: string; b: string }) => string;
  readonly signDeeds: (host: string) => readonly MapAction[];
  readonly cableDeeds: (fibre: string) => readonly MapAction[];
  readonly personDeeds: (client: string) => readonly MapAction[];
  readonly menuOfPerson: (client: string) => string;
  readonly menuOfSign: (host: string) => string;
  readonly menuOfCable: (fibre: string) => string;
}

export function faultMapLayers(props: {
  readonly app: App;
  readonly words: Messages;
  readonly says: FaultMessages;
  readonly state: Pick<State, 'scenario' | 'slice' | 'panel'>;
  readonly replicas: readonly ReplicaFrame[];
  /** Duration of the storm (a draggable area of message loss) that the user is placing, or null. */
  readonly storm: number | null;
  readonly onStormGone: () => void;
  readonly onHold: (held: boolean) => void;
  readonly isOneOfSeveral: boolean;
  readonly dotsOf: (frame: Frame) => readonly DotModel[];
  readonly onAim: (aim: Partial<FaultSelection>) => void;
}): FaultLayers {
  const { app, words, says: text, state, storm } = props;
  const { slice, scenario } = state;
  const context = faultTextContext(words, text, scenario);
  const hosts = hostsNow(context, slice, props.replicas);
  const intervene = app.actions.intervene;
  const tapping = { tongue: context, slice, hosts, act: intervene, aim: props.onAim };
  return {
    onCables: (layout) => <CableMarks layout={layout} tongue={context} slice={slice} />,
    onSigns: (layout, occupied) => (
      <FaultTags layout={layout} occupied={occupied} tongue={context} slice={slice} />
    ),
    above: (layout) =>
      storm === null ? (
        <MessageTool layout={layout} {...{ tongue: context, app }} {...props} />
      ) : (
        <StormTool
          layout={layout}
          tongue={context}
          onHold={props.onHold}
          onBreak={(fibres) => {
            intervene({ kind: 'storm', fibres: [...fibres], duration: storm });
            props.onStormGone();
          }}
          onLeave={props.onStormGone}
        />
      ),
    roamed: withMovedClients,
    deafTo: (host) => slice.faults.blocked.filter(([from]) => from === host).map(([, to]) => to),
    ofSign: (host) => hostFaultTexts(context, slice, host, 'label').join(', '),
    ofCable: (fibre) => linkFaultTexts(context, slice, fibre).join(', '),
    strainOf: (fibre) => strainOf(slice, fibre),
    signDeeds: (host) => replicaActions(tapping, host),
    cableDeeds: (fibre) => linkActions(tapping, fibre),
    personDeeds: (client) => clientMoveActions(tapping, client),
    menuOfPerson: (client) => text.phone.menu({ who: personName(words, client) }),
    menuOfSign: (host) => text.menu({ thing: context.nameOf(host) }),
    menuOfCable: (fibre) => text.menu({ thing: context.cableOf(fibre) }),
  };
}
