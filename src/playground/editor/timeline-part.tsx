import { SWITCHABLE_MODES, SECOND } from '../../engine/internal.ts';
import type { Intervention } from '../../engine/internal.ts';
import { withValue } from './draft/edits.ts';
import type { Messages } from '../../ui/text/en.ts';
import { formatSimTime } from '../../ui/text/format.ts';
import type { EditorMessages } from '../../ui/text/editor/en.ts';
import { fibreName, personName, placeName } from '../../ui/text/names.ts';
import { useMessages } from '../../ui/kit/context.ts';
import { editorMessagesAt } from '../../ui/wording/words-at.ts';
import { LinkButton } from '../../ui/kit/buttons.tsx';
import { useEditor } from './context.ts';
import { FibresField } from './cuts-part.tsx';
import {
  ChoiceField,
  EditorNumberField,
  MultiChoiceField,
  optionsFromNames,
  useEntityOptions,
  useSetDraftValue,
} from './fields.tsx';
import { AddButton, CollapsibleItem, CollapsibleSection } from './folds.tsx';
import {
  EDITOR_INTERVENTION_KINDS,
  defaultIntervention,
  suggestIntervention,
} from './new-intervention.ts';
import type { EditorInterventionKind } from './new-intervention.ts';
import { useAppendItem } from './topology-sections.tsx';
import { ClientInterventionFields, requestKindOf } from './timeline-client.tsx';
import { FibreSettingFields } from './timeline-setting.tsx';

type Of<K extends Intervention['kind']> = Extract<Intervention, { kind: K }>;

export function TimelineSection() {
  const words = useMessages();
  const { draft, text } = useEditor();
  const append = useAppendItem();
  const last = Math.max(0, ...draft.timeline.map(({ at }) => (Number.isFinite(at) ? at : 0)));
  const next = suggestIntervention(draft, last + 2 * SECOND);
  return (
    <CollapsibleSection name="timeline" itemCount={draft.timeline.length}>
      {draft.timeline.length === 0 && <p>{text.empty}</p>}
      {draft.timeline.map((intervention, i) => (
        <CollapsibleItem
          key={i}
          path={`timeline.${i}`}
          title={text.moment({
            time: Number.isFinite(intervention.at) ? formatSimTime(intervention.at) : '?',
            actionText: text.acts[intervention.kind],
          })}
          detail={detailOf(words, editorMessagesAt(text, draft, `timeline.${i}`), intervention)}
          removeFrom={(now) => withValue(now, ['timeline', i], undefined)}
        >
          <InterventionFields index={i} intervention={intervention} />
        </CollapsibleItem>
      ))}
      <AddButton
        label={text.add.act}
        lacks={next === null && 'machine'}
        onAdd={() => next && append('timeline', next)}
      />
    </CollapsibleSection>
  );
}

function detailOf(words: Messages, text: EditorMessages, intervention: Intervention): string {
  if ('fibres' in intervention)
    return intervention.fibres.map((id) => fibreName(words, id)).join(', ');
  if ('pairs' in intervention) {
    const between = ([a, b]: readonly [string, string]) =>
      `${placeName(words, a)} → ${placeName(words, b)}`;
    return intervention.pairs.map(between).join(', ');
  }
  if (intervention.kind === 'set') return intervention.path;
  if (intervention.kind === 'members')
    return intervention.hosts.map((id) => placeName(words, id)).join(', ');
  if (intervention.kind === 'switch') return words.rules[intervention.mode].choiceLabel;
  const who = 'client' in intervention ? [personName(words, intervention.client)] : [];
  const where = 'host' in intervention ? [placeName(words, intervention.host)] : [];
  const what = intervention.kind === 'invoke' ? [text.asks[requestKindOf(intervention)]] : [];
  return [...who, ...where, ...what].join(', ');
}

function InterventionFields({
  index,
  intervention,
}: {
  readonly index: number;
  readonly intervention: Intervention;
}) {
  const { editor, draft, text } = useEditor();
  const path = `timeline.${index}`;
  const kinds = EDITOR_INTERVENTION_KINDS.filter(
    (kind) => kind === intervention.kind || defaultIntervention(draft, kind, intervention.at),
  );
  const choose = (kind: string) => {
    const next = defaultIntervention(draft, kind as EditorInterventionKind, intervention.at);
    if (!next) return;
    // Keep the event's id when its kind changes, because settings and presets may refer to the event by id.
    const { id, by, off } = draft.timeline[index]!;
    const entry = { ...next, ...(id && { id }), ...(by && { by }), ...(off && { off }) };
    editor.edit(null, (now) => withValue(now, ['timeline', index], entry));
  };
  return (
    <>
      <EditorNumberField path={`${path}.at`} label={text.fields.at} unit="s" />
      <ChoiceField
        path={`${path}.kind`}
        label={text.fields.act}
        options={kinds.map((value) => [value, text.acts[value]])}
        onChoose={choose}
      />
      <KindFields path={path} intervention={intervention} />
    </>
  );
}

function KindFields({
  path,
  intervention,
}: {
  readonly path: string;
  readonly intervention: Intervention;
}) {
  const { text } = useEditor();
  switch (intervention.kind) {
    case 'cut':
    case 'heal':
      return <FibresField path={path} cut={intervention} />;
    case 'storm':
      return (
        <>
          <FibresField path={path} cut={intervention} />
          <EditorNumberField path={`${path}.duration`} label={text.fields.stormFor} unit="s" />
        </>
      );
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return <HostField path={path} />;
    case 'timeout':
      return (
        <>
          <HostField path={path} />
          <ChoiceField
            path={`${path}.timer`}
            label={text.fields.timer}
            options={optionsFromNames([...new Set([...TIMERS, intervention.timer])])}
          />
        </>
      );
    case 'skew':
      return (
        <>
          <HostField path={path} />
          <EditorNumberField path={`${path}.offset`} label={text.fields.offset} unit="ms" />
        </>
      );
    case 'block':
    case 'unblock':
    case 'hold':
    case 'release':
      return <HostPairFields path={path} pairs={intervention.pairs} />;
    case 'set':
      return <FibreSettingFields path={path} intervention={intervention} />;
    case 'members':
      return <MembershipFields path={path} intervention={intervention} />;
    case 'transfer':
    case 'takeover':
      return <NewLeaderFields path={path} intervention={intervention} />;
    case 'switch':
      return <ModeSwitchFields path={path} />;
    case 'move':
    case 'invoke':
    case 'answer':
    case 'give-up':
    case 'resend':
      return <ClientInterventionFields path={path} intervention={intervention} />;
    case 'message':
      return (
        <ChoiceField
          path={`${path}.action`}
          label={text.messageActions.label}
          options={MESSAGE_ACTIONS.map((action) => [action, text.messageActions[action]])}
        />
      );
  }
}

const TIMERS = ['election', 'heartbeat', 'hints', 'anti-entropy'];
const MESSAGE_ACTIONS = ['drop', 'double', 'hold', 'release'] as const;

function HostField({ path }: { readonly path: string }) {
  const { draft, text } = useEditor();
  const hosts = useEntityOptions()(draft.hosts);
  return <ChoiceField path={`${path}.host`} label={text.fields.host} options={hosts} />;
}

function ServiceField(props: { readonly path: string; readonly onChoose?: (id: string) => void }) {
  const { draft, text } = useEditor();
  const options = optionsFromNames(Object.keys(draft.services));
  return (
    <ChoiceField
      {...props}
      path={`${props.path}.service`}
      label={text.fields.service}
      options={options}
    />
  );
}

function HostPairFields({
  path,
  pairs,
}: {
  readonly path: string;
  readonly pairs: readonly (readonly [string, string])[];
}) {
  const words = useMessages();
  const { draft, text } = useEditor();
  const set = useSetDraftValue();
  const hosts = useEntityOptions()(draft.hosts);
  const free = freePair(
    draft.hosts.map(({ id }) => id),
    pairs,
  );
  return (
    <fieldset className="edit-pairs">
      <legend>{text.fields.pairs}</legend>
      {pairs.map(([from, to], i) => (
        <div key={i} className="edit-row">
          <ChoiceField path={`${path}.pairs.${i}.0`} label={text.fields.from} options={hosts} />
          <ChoiceField path={`${path}.pairs.${i}.1`} label={text.fields.to} options={hosts} />
          {pairs.length > 1 && (
            <LinkButton onClick={() => set(`${path}.pairs`, pairs.toSpliced(i, 1))}>
              {text.remove({
                itemName: text.things.way({
                  name: `${placeName(words, from)} → ${placeName(words, to)}`,
                }),
              })}
            </LinkButton>
          )}
        </div>
      ))}
      <AddButton
        label={text.add.pair}
        lacks={free === null && 'direction'}
        onAdd={() => set(`${path}.pairs`, [...pairs, free])}
      />
    </fieldset>
  );
}

/**
 * Returns a pair of hosts that is not in `pairs`, preferably the last pair reversed. Returns null
 * if every pair is taken.
 */
function freePair(
  hosts: readonly string[],
  pairs: readonly (readonly [string, string])[],
): [string, string] | null {
  const taken = new Set(pairs.map(([a, b]) => `${a} ${b}`));
  const [a, b] = pairs.at(-1) ?? [];
  if (a !== undefined && b !== undefined && !taken.has(`${b} ${a}`)) return [b, a];
  for (const from of hosts) {
    const to = hosts.find((host) => host !== from && !taken.has(`${from} ${host}`));
    if (to !== undefined) return [from, to];
  }
  return null;
}

function MembershipFields({
  path,
  intervention,
}: {
  readonly path: string;
  readonly intervention: Of<'members'>;
}) {
  const { draft, text } = useEditor();
  const set = useSetDraftValue();
  const hosts = useEntityOptions()(draft.services[intervention.service]?.hosts ?? []);
  const choose = (service: string) =>
    set(path, { ...intervention, service, hosts: [...(draft.services[service]?.hosts ?? [])] });
  return (
    <>
      <ServiceField path={path} onChoose={choose} />
      <MultiChoiceField
        path={`${path}.hosts`}
        label={text.fields.deciders}
        options={hosts}
        chosen={intervention.hosts}
        onChoose={(chosen) => set(`${path}.hosts`, [...chosen])}
      />
    </>
  );
}

function NewLeaderFields({
  path,
  intervention,
}: {
  readonly path: string;
  readonly intervention: Of<'transfer' | 'takeover'>;
}) {
  const { draft, text } = useEditor();
  const set = useSetDraftValue();
  const { hosts: voters = [], ...rest } = intervention;
  const hostsOf = (service: string) => draft.services[service]?.hosts ?? [];
  const options = useEntityOptions()(hostsOf(intervention.service));
  return (
    <>
      <ServiceField
        path={path}
        onChoose={(service) => set(path, { ...rest, service, host: hostsOf(service)[0] })}
      />
      <ChoiceField path={`${path}.host`} label={text.fields.host} options={options} />
      <MultiChoiceField
        path={`${path}.hosts`}
        label={text.fields.deciders}
        options={options}
        chosen={voters}
        onChoose={(hosts) => set(path, hosts.length > 0 ? { ...rest, hosts: [...hosts] } : rest)}
      />
      {intervention.kind === 'takeover' && (
        <EditorNumberField
          optional
          path={`${path}.delay`}
          label={text.fields.opensAfter}
          unit="s"
        />
      )}
    </>
  );
}

function ModeSwitchFields({ path }: { readonly path: string }) {
  const words = useMessages();
  const { text } = useEditor();
  return (
    <>
      <ServiceField path={path} />
      <ChoiceField
        path={`${path}.mode`}
        label={text.fields.mode}
        options={SWITCHABLE_MODES.map((value) => [value, words.rules[value].choiceLabel])}
      />
    </>
  );
}
