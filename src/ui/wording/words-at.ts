/** Adapts the editor's labels to a key's data type, such as a counter rather than a wallet. */
import type { Scenario } from '../../engine/internal.ts';
import { valueKindOfKey } from '../../app/run/focus.ts';
import type { StoredValueKind } from '../../app/run/focus.ts';
import type { EditorMessages } from '../text/editor/en.ts';

function valueKindAt({ services, clients, timeline }: Scenario, path: string): StoredValueKind {
  const [list, item = '', , named] = path.split('.');
  const intervention = list === 'timeline' ? timeline[Number(item)] : undefined;
  const client =
    list === 'clients'
      ? clients[Number(item)]
      : clients.find(({ id }) => intervention?.kind === 'invoke' && id === intervention.client);
  const service = services[client?.service ?? item];
  const asked =
    intervention?.kind === 'invoke'
      ? intervention.request.key
      : (client?.workload?.keys[0] ?? client?.key);
  const key = client ? asked : (named ?? Object.keys(service?.initial ?? {})[0]);
  return service && key !== undefined ? valueKindOfKey(service, key) : 'rupees';
}

/**
 * Returns the editor's labels, worded for the kind of value (such as rupees or seats) at `path` in
 * the scenario.
 */
export function editorMessagesAt(
  messages: EditorMessages,
  draft: Scenario,
  path: string,
): EditorMessages {
  const valueKind = valueKindAt(draft, path);
  if (valueKind === 'rupees') return messages;
  const { fields, asks, things, wallets } = messages.forValueKind(valueKind);
  return {
    ...messages,
    fields: { ...messages.fields, ...fields },
    asks: { ...messages.asks, ...asks },
    things: { ...messages.things, ...things },
    wallets,
  };
}
