import type { Intervention, ServiceSettings } from '../../engine/internal.ts';
import { withValue } from './draft/edits.ts';
import {
  retargetRequest,
  supportedRequests,
  blankAction,
  repairServiceReferences,
  datatypeActions,
} from './state/services.ts';
import type { EditorMessages } from '../../ui/text/editor/en.ts';
import { personName } from '../../ui/text/names.ts';
import { requestVerb } from '../../ui/wording/phone-text.ts';
import type { SelectOption } from '../../ui/kit/inputs.tsx';
import { useEditor, useMessagesAt } from './context.ts';
import {
  ChoiceField,
  EditorTextField,
  EditorNumberField,
  optionsFromNames,
  useEntityOptions,
  useSetDraftValue,
} from './fields.tsx';

type Of<K extends Intervention['kind']> = Extract<Intervention, { kind: K }>;

/**
 * Returns the kind of an intervention's request. 'act' is an operation specific to the key's data
 * type.
 */
export function requestKindOf({ request }: Of<'invoke'>): 'check' | 'pay' | 'add' | 'set' | 'act' {
  if (request.kind === 'check') return 'check';
  return request.change.kind === 'act' ? 'act' : requestVerb(request.change);
}

export function ClientInterventionFields({
  path,
  intervention,
}: {
  readonly path: string;
  readonly intervention: Extract<Intervention, { client: string }>;
}) {
  const people = useEntityOptions(personName);
  const places = useEntityOptions();
  const { editor, draft, text } = useEditor();
  const client = draft.clients.find(({ id }) => id === intervention.client);
  const service = client && draft.services[client.service];
  const choose = (id: string) =>
    editor.edit(null, (now) => {
      const uses = now.clients.find((candidate) => candidate.id === id)?.service ?? '';
      // The newly chosen client may use another service, so adjust the key and host to match.
      return repairServiceReferences(withValue(now, [...path.split('.'), 'client'], id), uses);
    });
  return (
    <>
      <ChoiceField
        path={`${path}.client`}
        label={text.fields.client}
        options={people(draft.clients)}
        onChoose={choose}
      />
      {intervention.kind === 'move' && (
        <ChoiceField
          path={`${path}.host`}
          label={text.fields.host}
          options={places(service?.hosts ?? [])}
        />
      )}
      {intervention.kind === 'invoke' && service && (
        <RequestFields path={`${path}.request`} intervention={intervention} service={service} />
      )}
      {intervention.kind === 'answer' && (
        <EditorNumberField
          optional
          path={`${path}.replyValue`}
          label={text.fields.tells}
          unit="none"
        />
      )}
    </>
  );
}

function RequestFields(props: {
  readonly path: string;
  readonly intervention: Of<'invoke'>;
  readonly service: ServiceSettings;
}) {
  const { path, intervention, service } = props;
  const text = useMessagesAt(path);
  const set = useSetDraftValue();
  const { key } = intervention.request;
  const change = intervention.request.kind === 'change' ? intervention.request.change : null;
  const amounts = change !== null && change.kind !== 'act';
  const keys = optionsFromNames(Object.keys(service.initial));
  const forms = datatypeActions(service, key);
  const own = change?.kind === 'act' ? change.name : null;
  const requestKinds = [
    ...new Set([
      ...supportedRequests(service, key),
      ...(own === null ? [requestKindOf(intervention)] : []),
    ]),
  ];
  const choose = (requestKind: string) => {
    const form = forms.find(({ name }) => customOptionValue(name) === requestKind);
    const amount = amounts ? change.amount : 100;
    if (requestKind === 'check') set(path, { kind: requestKind, key });
    else
      set(path, {
        kind: 'change',
        key,
        change: form ? blankAction(form, service) : { kind: requestKind, amount },
      });
  };
  return (
    <>
      <ChoiceField
        path={`${path}.kind`}
        label={text.fields.change}
        value={own === null ? requestKindOf(intervention) : customOptionValue(own)}
        options={[
          ...requestKinds.map((value): SelectOption => [value, text.asks[value]]),
          ...forms.map(({ name }): SelectOption => [customOptionValue(name), ownName(text, name)]),
        ]}
        onChoose={choose}
      />
      <ChoiceField
        path={`${path}.key`}
        label={text.fields.key}
        options={keys}
        onChoose={(next) => set(path, retargetRequest(service, intervention.request, next))}
      />
      {amounts && (
        <EditorNumberField path={`${path}.change.amount`} label={text.fields.amount} unit="none" />
      )}
      {forms
        .filter(({ name }) => name === own)
        .flatMap(({ fields }) => fields)
        .map(({ name, is }) => {
          const label = name === 'amount' ? text.fields.amount : text.ownFields[is];
          const field = { path: `${path}.change.fields.${name}`, label };
          if (is === 'key') return <ChoiceField key={name} {...field} options={keys} />;
          return is === 'text' ? (
            <EditorTextField key={name} {...field} />
          ) : (
            <EditorNumberField key={name} {...field} unit="none" />
          );
        })}
    </>
  );
}

/**
 * Returns the dropdown value for a data type's own operation. The prefix avoids clashes with
 * built-in names such as `add`.
 */
const customOptionValue = (name: string): string => `act:${name}`;

const ownName = ({ ownActs }: EditorMessages, name: string): string =>
  ownActs[name as keyof typeof ownActs] ?? name;
