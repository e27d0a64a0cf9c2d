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
  const inspectorText = usePanelChunk(loadInside);
  return inspectorText && <Replicas inspectorText={inspectorText} />;
}

function Replicas({ inspectorText }: { readonly inspectorText: InsideMessages }) {
  const words = useMessages();
  const [scenario, inspection, inspected] = useApp(
    useShallow((state) => [state.scenario, state.inspection, state.inspectedHost]),
  );
  // Without a choice, begin with the leader, and stay with that replica if another is elected.
  const { app } = useShell();
  useEffect(() => {
    const host = app.store.getState().summary.leader ?? scenario.hosts[0]?.id;
    if (inspected === null && host !== undefined) app.actions.inspect(host);
  }, [app, inspected, scenario]);
  const places = useMemo(() => placesOf(words, scenario), [words, scenario]);
  const context = useMemo(
    (): TextContext => ({ words, inspectorText, scenario, places }),
    [words, inspectorText, scenario, places],
  );
  const replicas = inspection?.replicas ?? [];
  const selectedReplica = Math.max(
    0,
    replicas.findIndex(({ host }) => host === inspected),
  );
  const seen = replicas[selectedReplica];
  const place = places.hostName(seen?.host ?? inspected);
  return (
    <>
      <ReplicaPicker textContext={context} replicas={replicas} selectedReplica={selectedReplica} />
      <h3 className="sr-only">{inspectorText.inspector.title({ place })}</h3>
      {inspection && (
        <p className="second inside-means">
          {inspectorText.inspector.means({ snapshotTime: inspection.time })}
        </p>
      )}
      {inspection && seen && (
        <Parts
          inspectorContext={{
            textContext: context,
            inspection,
            selectedReplica,
            nameOf: (replica) => places.hostName(replicas[replica]?.host ?? null),
          }}
          replica={seen}
        />
      )}
    </>
  );
}

function ReplicaPicker({
  textContext,
  replicas,
  selectedReplica,
}: {
  readonly textContext: TextContext;
  readonly replicas: readonly InspectedReplica[];
  readonly selectedReplica: number;
}) {
  const actions = useActions();
  return (
    <fieldset className="inside-which">
      <legend className="sr-only">{textContext.inspectorText.inspector.which}</legend>
      {replicas.map(({ host }, index) => (
        <ToggleButton
          key={host}
          aria-pressed={index === selectedReplica}
          onClick={() => actions.inspect(host)}
        >
          {textContext.places.hostName(host)}
        </ToggleButton>
      ))}
    </fieldset>
  );
}

function Parts({
  inspectorContext,
  replica,
}: {
  readonly inspectorContext: InspectorContext;
  readonly replica: InspectedReplica;
}) {
  const { inspection } = replica;
  const { inspector } = inspectorContext.textContext.inspectorText;
  const running = inspectorContext.inspection.replicas.find((one) => one.inspection)?.inspection;
  const OnScreen = running && PROTOCOL_UI[running.protocol];
  return (
    <>
      {!inspection && (
        <p className="panel-lead">
          {inspector.down({
            place: inspectorContext.nameOf(inspectorContext.selectedReplica),
            diskRecordCount: replica.syncedRecords,
          })}
        </p>
      )}
      {OnScreen && (
        <OnScreen.Inspector inspectorContext={inspectorContext} inspection={inspection} />
      )}
    </>
  );
}
