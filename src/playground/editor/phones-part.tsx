import type { ClientSettings, Workload } from '../../engine/internal.ts';
import { freshId, removeEntity } from './draft/edits.ts';
import { withClientService } from './state/services.ts';
import { personName, placeName } from '../../ui/text/names.ts';
import { useMessages } from '../../ui/kit/context.ts';
import { Checkbox } from '../../ui/kit/inputs.tsx';
import { useEditor, useMessagesAt } from './context.ts';
import {
  ChoiceField,
  NameField,
  EditorNumberField,
  MultiChoiceField,
  optionsFromNames,
  useEntityOptions,
  useSetDraftValue,
} from './fields.tsx';
import { AddButton, CollapsibleItem, CollapsibleSection } from './folds.tsx';
import { LatencyField } from './latency-field.tsx';
import { useAppendItem } from './topology-sections.tsx';

export function ClientsSection() {
  const words = useMessages();
  const { draft, text } = useEditor();
  const append = useAppendItem();
  const [service] = Object.entries(draft.services);
  const host = service?.[1].hosts[0];
  const add = () => {
    if (!service || host === undefined) return;
    const [name, { initial }] = service;
    const [key] = Object.keys(initial);
    const site = draft.hosts.find(({ id }) => id === host)?.site ?? draft.sites[0]?.id ?? '';
    append('clients', {
      id: freshId(draft.clients, 'phone'),
      site,
      service: name,
      host,
      access: { kind: 'uniform', min: 1000, max: 2000 },
      deadline: 1_000_000,
      ...(key !== undefined && { key }),
    });
  };
  return (
    <CollapsibleSection
      name="clients"
      itemCount={draft.clients.length}
      fieldPaths={['clients', 'crowd']}
    >
      {draft.clients.length === 0 && <p>{text.empty}</p>}
      {draft.clients.map((client, i) => (
        <CollapsibleItem
          key={i}
          path={`clients.${i}`}
          title={personName(words, client.id)}
          detail={text.through({
            place: placeName(words, client.site),
            host: placeName(words, client.host),
          })}
          removeFrom={(now) => removeEntity(now, 'client', client.id)}
        >
          <Client index={i} client={client} />
        </CollapsibleItem>
      ))}
      <AddButton label={text.add.client} lacks={host === undefined && 'replica'} onAdd={add} />
      {draft.crowd && <CrowdFields />}
    </CollapsibleSection>
  );
}

function CrowdFields() {
  const { text } = useEditor();
  return (
    <fieldset className="edit-latency">
      <legend>{text.crowd.title}</legend>
      <p className="second">{text.crowdComes}</p>
      <EditorNumberField path="crowd.size" label={text.crowd.size} unit="none" />
      <EditorNumberField path="crowd.deadline" label={text.crowd.deadline} unit="ms" />
    </fieldset>
  );
}

function Client({ index, client }: { readonly index: number; readonly client: ClientSettings }) {
  const { editor, draft } = useEditor();
  const places = useEntityOptions();
  const path = `clients.${index}`;
  const text = useMessagesAt(path);
  const service = draft.services[client.service];
  const services = Object.keys(draft.services);
  const keys = Object.keys(service?.initial ?? {});
  return (
    <>
      <NameField entity={{ kind: 'client', id: client.id }} />
      <ChoiceField path={`${path}.site`} label={text.fields.site} options={places(draft.sites)} />
      {services.length > 1 && (
        <ChoiceField
          path={`${path}.service`}
          label={text.fields.service}
          options={optionsFromNames(services)}
          onChoose={(next) => editor.edit(null, (now) => withClientService(now, client.id, next))}
        />
      )}
      <ChoiceField
        path={`${path}.host`}
        label={text.fields.host}
        options={places(service?.hosts ?? [])}
      />
      <WorkloadFields path={path} client={client} keys={keys} />
      {!client.workload && (
        <ChoiceField
          path={`${path}.key`}
          label={text.fields.key}
          options={[['', text.noKey], ...optionsFromNames(keys)]}
        />
      )}
      <LatencyField path={`${path}.access`} label={text.fields.access} />
      <EditorNumberField path={`${path}.deadline`} label={text.fields.deadline} unit="ms" />
      <EditorNumberField
        path={`${path}.retries`}
        label={text.fields.retries}
        unit="none"
        optional
      />
    </>
  );
}

/**
 * Returns a new workload for a client: one request every 1.2 to 2 s, starting after the first
 * leader election.
 */
const defaultWorkload = (keys: string[]): Workload => ({
  kind: 'open-loop',
  gapMin: 1_200_000,
  gapMax: 2_000_000,
  start: 1_000_000,
  keys,
  readShare: 0.5,
  payMin: 1,
  payMax: 20,
});

function WorkloadFields(props: {
  readonly path: string;
  readonly client: ClientSettings;
  readonly keys: readonly string[];
}) {
  const text = useMessagesAt(props.path);
  const set = useSetDraftValue();
  const { client, keys } = props;
  const path = `${props.path}.workload`;
  const { key, workload } = client;
  const switched = (on: boolean) => {
    const { workload: _, ...rest } = client;
    set(props.path, on ? { ...rest, workload: defaultWorkload([key ?? keys[0] ?? '']) } : rest);
  };
  const choose = (chosen: readonly string[]) => {
    if (!workload) return;
    const { weights: _, ...rest } = workload;
    set(path, { ...rest, keys: chosen });
  };
  return (
    <>
      <Checkbox
        className="edit-choice"
        checked={workload !== undefined}
        disabled={keys.length === 0}
        onChange={switched}
      >
        {text.byItself}
      </Checkbox>
      {keys.length === 0 && <p className="second">{text.lacks.wallet}</p>}
      {workload && (
        <>
          <MultiChoiceField
            path={`${path}.keys`}
            label={text.fields.key}
            options={optionsFromNames(keys)}
            chosen={workload.keys}
            onChoose={choose}
          />
          {(['gapMin', 'gapMax'] as const).map((name) => (
            <EditorNumberField
              key={name}
              path={`${path}.${name}`}
              label={text.fields[name]}
              unit="ms"
            />
          ))}
          {(['payMin', 'payMax'] as const).map((name) => (
            <EditorNumberField
              key={name}
              path={`${path}.${name}`}
              label={text.fields[name]}
              unit="none"
            />
          ))}
          <EditorNumberField
            path={`${path}.readShare`}
            label={text.fields.readShare}
            unit="percent"
          />
        </>
      )}
    </>
  );
}
