/** An address is a bank's name, a colon, and a customer's: a key of the bank and of the switch, and whom others pay. */
import type { Intervention, Scenario } from '../../engine/index.ts';

/** The services that keep a key of the service `id`: more than that one where it is an address. */
export function keepersOf({ services }: Scenario, id: string, key: string): readonly string[] {
  const keep = Object.keys(services).filter((one) => Object.hasOwn(services[one]!.initial, key));
  return keep.some((bank) => key.startsWith(`${bank}:`)) ? keep : [id];
}

/** With other payees, in workloads and in the timeline. */
export function withPayees(draft: Scenario, now: (payee: string) => string): Scenario {
  const clients = draft.clients.map((client) => {
    const { workload } = client;
    if (!workload?.payees) return client;
    return { ...client, workload: { ...workload, payees: workload.payees.map(now) } };
  });
  const timeline = draft.timeline.map((step): Intervention => {
    if (step.kind !== 'invoke' || step.act.kind !== 'change') return step;
    const { change } = step.act;
    if (change.kind !== 'act' || change.name !== 'pay-to') return step;
    const fields = { ...change.fields, to: now(String(change.fields['to'])) };
    return { ...step, act: { ...step.act, change: { ...change, fields } } };
  });
  return { ...draft, clients, timeline };
}

/** With the limits that a switch has for a bank under that bank's new name. */
export function limitsNaming(
  services: Scenario['services'],
  from: string,
  to: string,
): Scenario['services'] {
  const entries = Object.entries(services).map(([id, service]) => {
    const { [from]: limit, ...others } = service.raft?.limits ?? {};
    if (limit === undefined) return [id, service] as const;
    return [
      id,
      { ...service, raft: { ...service.raft, limits: { ...others, [to]: limit } } },
    ] as const;
  });
  return Object.fromEntries(entries);
}
