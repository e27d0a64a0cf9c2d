import { useEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { displayedDataOf } from '../../../app/run/focus.ts';
import type { InspectedReplica } from '../../../app/state/state.ts';
import type { EventLogTextContext } from '../../../ui/wording/parts.ts';
import { createHostLookup } from '../../../ui/wording/places.ts';
import { placeName } from '../../../ui/text/names.ts';
import type { InspectorMessages } from '../../../ui/text/inspector/en/index.ts';
import { useApp, useMessages, useShell } from '../../../ui/kit/context.ts';
import { PROTOCOL_UI } from '../../protocols/index.ts';
import type { InspectorContext } from '../../protocols/inspector-context.ts';
import { ToggleButton } from '../../../ui/kit/buttons.tsx';
import { loadInspectorMessages } from '../../../ui/text/inspector/load.ts';
import { usePanelChunk } from '../../../ui/kit/lazy.ts';
import '../../../ui/kit/panel/inside.css';
import './replicas.css';

export function ReplicasView() {
  const inspectorText = usePanelChunk(loadInspectorMessages);
  return inspectorText && <Replicas inspectorText={inspectorText} />;
}

function Replicas({ inspectorText }: { readonly inspectorText: InspectorMessages }) {
  const words = useMessages();
  const [scenario, inspection, inspected] = useApp(
    useShallow((state) => [state.scenario, state.inspection, state.inspectedHost]),
  );
  // If no replica is selected yet, select the leader. The selection does not change when another
  // leader is elected.
  const { app } = useShell();
  useEffect(() => {
    const host = app.store.getState().summary.leader ?? displayedDataOf(scenario).settings.hosts[0];
    if (inspected === null && host !== undefined) app.actions.inspect(host);
  }, [app, inspected, scenario]);
  const places = useMemo(() => createHostLookup(words, scenario), [words, scenario]);
  const context = useMemo(
    (): EventLogTextContext => ({ words, inspectorText, scenario, places }),
    [words, inspectorText, scenario, places],
  );
  const [chosen, choose] = useState('');
  const services = Object.keys(scenario.services);
  // A host may run several services. Prefer the service that the user chose, then the service shown
  // on the map, then any other service of this host.
  const service =
    [chosen, displayedDataOf(scenario).service, ...services].find((id) =>
      scenario.services[id]?.hosts.includes(inspected ?? ''),
    ) ?? displayedDataOf(scenario).service;
  const replicas = inspection?.replicas.filter((replica) => replica.service === service) ?? [];
  const selectedReplica = Math.max(
    0,
    replicas.findIndex(({ host }) => host === inspected),
  );
  const seen = replicas[selectedReplica];
  const place = places.hostName(seen?.host ?? inspected);
  return (
    <>
      {services.length > 1 && (
        <Picker
          label={inspectorText.inspector.service}
          ids={services}
          selected={service}
          nameOf={(id) => placeName(words, id)}
          onChoose={(id) => {
            choose(id);
            app.actions.inspect(scenario.services[id]!.hosts[0]!);
          }}
        />
      )}
      <Picker
        label={inspectorText.inspector.which}
        ids={replicas.map(({ host }) => host)}
        selected={seen?.host}
        nameOf={places.hostName}
        onChoose={app.actions.inspect}
      />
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
            inspection: { ...inspection, replicas },
            selectedReplica,
            nameOf: (replica) => places.hostName(replicas[replica]?.host ?? null),
          }}
          replica={seen}
        />
      )}
    </>
  );
}

function Picker(props: {
  readonly label: string;
  readonly ids: readonly string[];
  readonly selected: string | undefined;
  readonly nameOf: (id: string) => string;
  readonly onChoose: (id: string) => void;
}) {
  return (
    <fieldset className="inside-which">
      <legend className="sr-only">{props.label}</legend>
      {props.ids.map((id) => (
        <ToggleButton
          key={id}
          aria-pressed={id === props.selected}
          onClick={() => props.onChoose(id)}
        >
          {props.nameOf(id)}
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
  const running = inspectorContext.inspection.replicas.find(
    (candidate) => candidate.inspection,
  )?.inspection;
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
