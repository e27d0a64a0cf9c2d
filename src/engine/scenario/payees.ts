import type { Key } from '../model.ts';
import { payeesOf } from './key-operations.ts';
import type { Scenario } from './types.ts';

/** Finds a service's payee keys: the exact match for `payee` if there is one, or else all keys with that prefix. */
export type PayeeLookup = (service: string, payee: Key) => readonly Key[];

/** Returns a function that looks up payees. It caches results, since many clients share a few payees. */
export function createPayeeLookup({ services }: Scenario): PayeeLookup {
  const known = new Map<string, readonly Key[]>();
  const once = (name: string, find: () => readonly Key[]): readonly Key[] =>
    known.get(name) ?? known.set(name, find()).get(name)!;
  return (service, payee) =>
    once(`${service} ${payee}`, () => {
      const all = once(service, () => payeesOf(services[service]!));
      return all.includes(payee) ? [payee] : all.filter((key) => key.startsWith(payee));
    });
}

/** Expands each key prefix in a workload's `payees` into the keys that match it. */
export function expandPayees(scenario: Scenario): Scenario {
  if (scenario.clients.every(({ workload }) => !workload?.payees)) return scenario;
  const named = createPayeeLookup(scenario);
  const lists = new Map<string, Key[]>();
  const clients = scenario.clients.map((client) => {
    const { service, workload } = client;
    if (!workload?.payees) return client;
    const name = JSON.stringify([service, workload.payees]);
    const payees = lists.get(name) ?? workload.payees.flatMap((payee) => named(service, payee));
    lists.set(name, payees);
    return { ...client, workload: { ...workload, payees } };
  });
  return { ...scenario, clients };
}
