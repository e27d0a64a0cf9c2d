import { useEffect } from 'react';
import { Panel } from '../../base/panel/panel.tsx';
import { useActions, useScreen, useShell } from '../../base/context.ts';
import type { FaultSelection } from '../../base/screen.ts';
import type { FaultMessages } from '../../../i18n/faults/en.ts';
import { ActiveFaults } from './active-faults.tsx';
import { LinkFaultsSection } from './link-section.tsx';
import { ReplicaFaultsSection } from './replica-section.tsx';
import { MessageFaultsSection } from './message-section.tsx';
import { PairFaultsSection } from './pair-section.tsx';
import { PhoneFaultsSection } from './phone-section.tsx';
import { useFaultPanelContext } from './use-fault-panel-context.ts';
import type { FaultPanelContext } from './use-fault-panel-context.ts';
import { useFaultKit } from './use-fault-kit.ts';
import { StormFaultsSection } from './storm-section.tsx';
import '../../base/panel/inside.css';
import './faults-panel.css';

const PARTS: readonly FaultSelection['part'][] = [
  'copy',
  'cable',
  'pair',
  'weather',
  'phone',
  'message',
];

export function FaultsPanel() {
  const actions = useActions();
  const kit = useFaultKit(true);
  useEffect(() => {
    if (kit === 'missing') actions.cannotOpen();
  }, [kit, actions]);
  return kit !== null && kit !== 'missing' && <LoadedFaultsPanel says={kit.says} />;
}

function LoadedFaultsPanel({ says: text }: { readonly says: FaultMessages }) {
  const { screen } = useShell();
  const aim = useScreen((state) => state.aim);
  const breaking = useFaultPanelContext(text);
  return (
    <Panel title={text.title}>
      <fieldset className="break-parts">
        <legend className="sr-only">{text.partsLabel}</legend>
        {PARTS.map((part) => (
          <button
            key={part}
            type="button"
            className="toggle"
            aria-pressed={part === aim.part}
            onClick={() => screen.setState({ aim: { ...aim, part } })}
          >
            {text.parts[part]}
          </button>
        ))}
      </fieldset>
      <Section breaking={breaking} aim={aim} />
      <ActiveFaults breaking={breaking} />
      <p className="second">{text.means}</p>
    </Panel>
  );
}

function Section({
  breaking,
  aim,
}: {
  readonly breaking: FaultPanelContext;
  readonly aim: FaultSelection;
}) {
  switch (aim.part) {
    case 'copy':
      return <ReplicaFaultsSection breaking={breaking} />;
    case 'cable':
      return <LinkFaultsSection breaking={breaking} />;
    case 'pair':
      return <PairFaultsSection breaking={breaking} />;
    case 'weather':
      return <StormFaultsSection breaking={breaking} />;
    case 'phone':
      return <PhoneFaultsSection breaking={breaking} />;
    case 'message':
      return <MessageFaultsSection breaking={breaking} />;
  }
}
