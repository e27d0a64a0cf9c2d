/** What a client does by itself: goes elsewhere, looks, pays or is paid. */
import type { Intervention, ServiceSettings } from '../../../engine/index.ts';
import { withValue } from '../../../store/draft/edits.ts';
import { askedOf, asksOf, blankAct, fitted, ownActsOf } from '../../../store/draft/services.ts';
import type { EditorMessages } from '../../../words/load-editor.ts';
import { personName, placeName } from '../../../words/names.ts';
import { useWords } from '../../base/context.ts';
import { askedAs } from '../../told/phone-text.ts';
import { useDesk, useWordsAt } from './context.ts';
import { ChoiceField, NumberField, TextField, useSet } from './fields.tsx';

type Of<K extends Intervention['kind']> = Extract<Intervention, { kind: K }>;

/** `act`: what only its kind of data knows. */
export function askOf({ act }: Of<'invoke'>): 'check' | 'pay' | 'add' | 'set' | 'act' {
  if (act.kind === 'check') return 'check';
  return act.change.kind === 'act' ? 'act' : askedAs(act.change);
}

export function ClientAct({
  path,
  act,
}: {
  readonly path: string;
  readonly act: Of<'move' | 'invoke' | 'answer'>;
}) {
  const words = useWords();
  const { editor, draft, says } = useDesk();
  const client = draft.clients.find(({ id }) => id === act.client);
  const service = client && draft.services[client.service];
  const choose = (id: string) =>
    editor.edit(null, (now) => {
      const uses = now.clients.find((each) => each.id === id)?.service ?? '';
      // Another phone may use another service, with other wallets and machines.
      return fitted(withValue(now, [...path.split('.'), 'client'], id), uses);
    });
  return (
    <>
      <ChoiceField
        path={`${path}.client`}
        label={says.fields.client}
        options={draft.clients.map(({ id }) => ({ value: id, label: personName(words, id) }))}
        onChoose={choose}
      />
      {act.kind === 'move' && (
        <ChoiceField
          path={`${path}.host`}
          label={says.fields.host}
          options={(service?.hosts ?? []).map((value) => ({
            value,
            label: placeName(words, value),
          }))}
        />
      )}
      {act.kind === 'invoke' && service && (
        <Asked path={`${path}.act`} act={act} service={service} />
      )}
      {act.kind === 'answer' && (
        <NumberField optional path={`${path}.tells`} label={says.fields.tells} unit="none" />
      )}
    </>
  );
}

function Asked(props: {
  readonly path: string;
  readonly act: Of<'invoke'>;
  readonly service: ServiceSettings;
}) {
  const { path, act, service } = props;
  const says = useWordsAt(path);
  const set = useSet();
  const { key } = act.act;
  const change = act.act.kind === 'change' ? act.act.change : null;
  const amounts = change !== null && change.kind !== 'act';
  const forms = ownActsOf(service, key);
  const own = change?.kind === 'act' ? change.name : null;
  const asks = [...new Set([...asksOf(service, key), ...(own === null ? [askOf(act)] : [])])];
  const choose = (ask: string) => {
    const form = forms.find(({ name }) => ownAsk(name) === ask);
    const amount = amounts ? change.amount : 100;
    if (ask === 'check') set(path, { kind: ask, key });
    else
      set(path, {
        kind: 'change',
        key,
        change: form ? blankAct(form, service) : { kind: ask, amount },
      });
  };
  return (
    <>
      <ChoiceField
        path={`${path}.kind`}
        label={says.fields.change}
        value={own === null ? askOf(act) : ownAsk(own)}
        options={[
          ...asks.map((value) => ({ value, label: says.asks[value] })),
          ...forms.map(({ name }) => ({ value: ownAsk(name), label: ownName(says, name) })),
        ]}
        onChoose={choose}
      />
      <ChoiceField
        path={`${path}.key`}
        label={says.fields.key}
        options={Object.keys(service.initial).map((value) => ({ value, label: value }))}
        onChoose={(next) => set(path, askedOf(service, act.act, next))}
      />
      {amounts && (
        <NumberField path={`${path}.change.amount`} label={says.fields.amount} unit="none" />
      )}
      {forms
        .filter(({ name }) => name === own)
        .flatMap(({ fields }) => fields)
        .map(({ name, is }) => {
          const label = name === 'amount' ? says.fields.amount : says.ownFields[is];
          const field = { path: `${path}.change.fields.${name}`, label };
          if (is === 'key') {
            const options = Object.keys(service.initial).map((value) => ({ value, label: value }));
            return <ChoiceField key={name} {...field} options={options} />;
          }
          return is === 'text' ? (
            <TextField key={name} {...field} />
          ) : (
            <NumberField key={name} {...field} unit="none" />
          );
        })}
    </>
  );
}

/** Apart from what is asked of a wallet: money is added, too. */
const ownAsk = (name: string): string => `act:${name}`;

const ownName = ({ ownActs }: EditorMessages, name: string): string =>
  ownActs[name as keyof typeof ownActs] ?? name;
