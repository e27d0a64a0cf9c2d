import {
  CONSISTENCY_LEVEL_NAMES,
  modePreset,
  ALL_MODES,
  raftTiming,
} from '../../engine/internal.ts';
import type { ServiceSettings } from '../../engine/internal.ts';
import { newService } from './draft/defaults.ts';
import { freshId, withValue } from './draft/edits.ts';
import { withServiceHosts, withoutService, withoutWallet } from './state/services.ts';
import { hasConsistencyLevels } from '../../app/run/main-service.ts';
import { useMessages } from '../../ui/kit/context.ts';
import { LinkButton } from '../../ui/kit/buttons.tsx';
import type { SelectOption } from '../../ui/kit/inputs.tsx';
import { useEditor, useMessagesAt } from './context.ts';
import {
  CheckboxField,
  ChoiceField,
  NameField,
  EditorNumberField,
  MultiChoiceField,
  useEntityOptions,
} from './fields.tsx';
import { AddButton, CollapsibleItem, CollapsibleSection } from './folds.tsx';

export function ServicesSection() {
  const { editor, draft, text } = useEditor();
  const all = Object.entries(draft.services);
  const add = () => {
    const id = freshId(
      all.map(([serviceId]) => ({ id: serviceId })),
      'service',
    );
    const hosts = draft.hosts.map((host) => host.id);
    editor.edit(null, (now) => withValue(now, ['services', id], newService(hosts)));
    editor.revealNewItem(`services.${id}`);
  };
  const { rules } = useMessages();
  return (
    <CollapsibleSection name="services" itemCount={all.length}>
      {all.map(([id, settings], i) => (
        <CollapsibleItem
          key={i}
          path={`services.${id}`}
          detail={`${rules[settings.mode]?.choiceLabel ?? settings.mode}, ${text.holds({ replicaCount: settings.hosts.length })}`}
          {...(all.length > 1 && {
            removeFrom: (now) => withoutService(now, id),
          })}
        >
          <Service id={id} settings={settings} />
        </CollapsibleItem>
      ))}
      <AddButton
        label={text.add.service}
        lacks={draft.hosts.length === 0 && 'machine'}
        onAdd={add}
      />
    </CollapsibleSection>
  );
}

function Service({ id, settings }: { readonly id: string; readonly settings: ServiceSettings }) {
  const words = useMessages();
  const { editor, draft, text } = useEditor();
  const places = useEntityOptions();
  const path = `services.${id}`;
  // Offer the `custom` mode only if the service already uses it or has code for it, because this
  // form has no field for a protocol's code.
  const modes = ALL_MODES.filter(
    (mode) => mode !== 'custom' || mode === settings.mode || 'custom' in settings,
  );
  return (
    <>
      <NameField entity={{ kind: 'service', id }} />
      <ChoiceField
        wide
        path={`${path}.mode`}
        label={text.fields.mode}
        options={modes.map((value) => [value, words.rules[value].choiceLabel])}
      />
      <CheckboxField path={`${path}.switchable`} label={text.fields.switchable} />
      <MultiChoiceField
        path={`${path}.hosts`}
        label={text.fields.hosts}
        options={places(draft.hosts)}
        chosen={settings.hosts}
        onChoose={(hosts) => editor.edit(null, (now) => withServiceHosts(now, id, hosts))}
      />
      {!hasConsistencyLevels(settings.mode) && settings.switchable === true && (
        <p className="second">{text.noLevels}</p>
      )}
      {(hasConsistencyLevels(settings.mode) || settings.switchable === true) && (
        <QuorumFields path={path} settings={settings} />
      )}
      {(modePreset(settings.mode).agreesBy === 'log' || settings.switchable === true) && (
        <RaftTimers path={path} />
      )}
      <Wallets id={id} settings={settings} />
    </>
  );
}

function RaftTimers({ path }: { readonly path: string }) {
  const { text } = useEditor();
  return (['electionTimeoutMin', 'electionTimeoutMax', 'heartbeat'] as const).map((name) => (
    <EditorNumberField
      key={name}
      path={`${path}.raft.${name}`}
      label={text.raftTimers[name]}
      unit="ms"
      optional
      fallback={raftTiming()[name]}
    />
  ));
}

function QuorumFields({
  path,
  settings,
}: {
  readonly path: string;
  readonly settings: ServiceSettings;
}) {
  const text = useMessagesAt(path);
  const named = <T extends string>(
    names: readonly T[],
    labels: Record<T, string>,
  ): SelectOption[] => [
    ['', text.levels.usual],
    ...names.map((name): SelectOption => [name, labels[name]]),
  ];
  const levels = [
    ...named(CONSISTENCY_LEVEL_NAMES, text.levels),
    ...settings.hosts.map((_, i): SelectOption => [
      String(i + 1),
      text.levels.exactly({ replicaCount: i + 1 }),
    ]),
  ];
  const read = (value: string) => (/^\d+$/.test(value) ? Number(value) : value);
  const replicaField = settings.dynamo?.perRegion === undefined ? 'n' : 'perRegion';
  return (
    <>
      <EditorNumberField
        path={`${path}.dynamo.${replicaField}`}
        label={text.fields[replicaField]}
        unit="none"
        optional
      />
      {(['write', 'read'] as const).map((operation) => (
        <ChoiceField
          key={operation}
          path={`${path}.${operation}`}
          label={text.fields[operation]}
          options={levels}
          parse={read}
        />
      ))}
      <ChoiceField
        path={`${path}.quorum`}
        label={text.fields.quorum}
        options={named(['strict', 'sloppy'], text.quorums)}
      />
      <ChoiceField
        path={`${path}.readRepair`}
        label={text.fields.readRepair}
        options={named(['off', 'async', 'blocking'], text.repairs)}
      />
    </>
  );
}

function Wallets({ id, settings }: { readonly id: string; readonly settings: ServiceSettings }) {
  const { editor } = useEditor();
  const text = useMessagesAt(`services.${id}`);
  const keys = Object.keys(settings.initial);
  const add = () => {
    const key = freshId(
      keys.map((existing) => ({ id: existing })),
      'wallet',
    );
    editor.edit(null, (now) => withValue(now, ['services', id, 'initial', key], 600));
  };
  return (
    <fieldset className="edit-wallets">
      <legend>{text.wallets}</legend>
      {keys.map((key, i) => (
        <Wallet key={i} id={id} name={key} />
      ))}
      <AddButton label={text.add.key} onAdd={add} />
    </fieldset>
  );
}

function Wallet({ id, name }: { readonly id: string; readonly name: string }) {
  const { editor } = useEditor();
  const path = `services.${id}.initial.${name}`;
  const text = useMessagesAt(path);
  return (
    <div className="edit-row">
      <NameField entity={{ kind: 'wallet', id: name, serviceId: id }} label={text.fields.key} />
      <EditorNumberField path={path} label={text.fields.initial} unit="none" />
      <LinkButton onClick={() => editor.edit(null, (now) => withoutWallet(now, id, name))}>
        {text.remove({ itemName: text.things.wallet({ name }) })}
      </LinkButton>
    </div>
  );
}
