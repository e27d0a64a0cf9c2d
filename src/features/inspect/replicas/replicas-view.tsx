import { useEffect, useMemo } from 'react';
import { useShallow } from 'zustand/shallow';
import type { InspectedReplica } from '../../../app/state/state.ts';
import type { TextContext } from '../../../wording/parts.ts';
import { placesOf } from '../../../wording/places.ts';
import type { InsideMessages } from '../../../i18n/inspector/en/index.ts';
import { useActions, useApp, useMessages, useShell } from '../../../kit/context.ts';
import { PROTOCOL_UI } from '../../../views/protocols/index.ts';
import type { InspectorContext } from '../../../views/protocols/inspector-context.ts';
import { ToggleButton } from '../../../kit/buttons.tsx';
import { loadInside } from '../../../i18n/inspector/load.ts';
import { usePanelChunk } from '../../../kit/lazy.ts';
import '../../../kit/panel/inside.css';
import './replicas.css';

export function ReplicasView() {
  const inside = usePanelChunk(loadInside);
  return inside && <Replicas inside={inside} />;
}

function Replicas({ inside }: { readonly inside: InsideMessages }) {
  const words = useMessages();
  const [scenario, inspection, inspected] = useApp(
    useShallow((state) => [state.scenario, state.inside, state.inspected]),
  );
  // Without a choice, begin with the leader, and stay with that replica if another is elected.
  const { app } = useShell();
  useEffect(() => {
    const host = app.store.getState().slice.leader ?? scenario.hosts[0]?.id;
    if (inspected === null && host !== undefined) app.actions.inspect(host);
  }, [app, inspected, scenario]);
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
    <>
      <ReplicaPicker tongue={context} replicas={replicas} self={self} />
      <h3 className="sr-only">{inside.inspector.title({ place })}</h3>
      {inspection && (
        <p className="second inside-means">{inside.inspector.means({ at: inspection.time })}</p>
      )}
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
    </>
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
