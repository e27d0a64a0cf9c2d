import { useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import type { InspectedReplica } from '../../../store/state/state.ts';
import type { TextContext } from '../../text/parts.ts';
import { placesOf } from '../../text/places.ts';
import type { InternalsPanelProps } from '../internals-panel.tsx';
import { Panel } from '../../base/panel/panel.tsx';
import { useActions, useApp, useMessages } from '../../base/context.ts';
import { PROTOCOL_UI } from '../../protocols/index.ts';
import type { InspectorContext } from '../../protocols/inspector-context.ts';
import { ToggleButton } from '../../base/buttons.tsx';
import '../../base/panel/inside.css';
import './inspector.css';

export function InspectorPanel({ inside }: InternalsPanelProps) {
  const words = useMessages();
  const [scenario, inspection, inspected] = useApp(
    useShallow((state) => [state.scenario, state.inside, state.inspected]),
  );
  const places = useMemo(() => placesOf(words, scenario), [words, scenario]);
  const context = useMemo(
    (): TextContext => ({ words, inside, scenario, places }),
    [words, inside, scenario, places],
  );
  const replicas = inspection?.replicas ?? [];
  const self = Math.max(
    0,
    replicas.findIndex(({ host }) => host === inspected),
  );
  const seen = replicas[self];
  const place = places.nameOf(seen?.host ?? inspected);
  return (
    <Panel title={inside.inspector.title({ place })}>
      {inspection && (
        <p className="second inside-means">{inside.inspector.means({ at: inspection.time })}</p>
      )}
      <ReplicaPicker tongue={context} replicas={replicas} self={self} />
      {inspection && seen && (
        <Parts
          seen={{
            tongue: context,
            inspection,
            self,
            nameOf: (replica) => places.nameOf(replicas[replica]?.host ?? null),
          }}
          replica={seen}
        />
      )}
    </Panel>
  );
}

function ReplicaPicker({
  tongue: context,
  replicas,
  self,
}: {
  readonly tongue: TextContext;
  readonly replicas: readonly InspectedReplica[];
  readonly self: number;
}) {
  const actions = useActions();
  return (
    <fieldset className="inside-which">
      <legend className="sr-only">{context.inside.inspector.which}</legend>
      {replicas.map(({ host }, index) => (
        <ToggleButton
          key={host}
          aria-pressed={index === self}
          onClick={() => actions.inspect(host)}
        >
          {context.places.nameOf(host)}
        </ToggleButton>
      ))}
    </fieldset>
  );
}

function Parts({
  seen,
  replica,
}: {
  readonly seen: InspectorContext;
  readonly replica: InspectedReplica;
}) {
  const { inside } = replica;
  const { inspector } = seen.tongue.inside;
  const running = seen.inspection.replicas.find((one) => one.inside)?.inside;
  const OnScreen = running && PROTOCOL_UI[running.protocol];
  return (
    <>
      {!inside && (
        <p className="panel-lead">
          {inspector.down({ place: seen.nameOf(seen.self), records: replica.synced })}
        </p>
      )}
      {OnScreen && <OnScreen.Parts seen={seen} inside={inside} />}
    </>
  );
}
