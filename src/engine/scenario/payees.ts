/** Whom a crowd pays: each of `payees` is an address, or the beginning that several share. */
import type { Key } from '../model.ts';
import { payeesOf } from './acts.ts';
import type { Scenario } from './types.ts';

/** The addresses of a service that a payee stands for, in their order; none: it names nobody. */
export type PayeesNamed = (service: string, payee: Key) => readonly Key[];

/** Each is looked up once: a crowd names the same few. */
export function payeesIn({ services }: Scenario): PayeesNamed {
  const known = new Map<string, readonly Key[]>();
  const once = (name: string, find: () => readonly Key[]): readonly Key[] =>
    known.get(name) ?? known.set(name, find()).get(name)!;
  return (service, payee) =>
    once(`${service} ${payee}`, () => {
      const all = once(service, () => payeesOf(services[service]!));
      return all.includes(payee) ? [payee] : all.filter((key) => key.startsWith(payee));
    });
}

/** The scenario with every address written out; people who pay the same others share one list. */
export function expandPayees(scenario: Scenario): Scenario {
  if (scenario.clients.every(({ workload }) => !workload?.payees)) return scenario;
  const named = payeesIn(scenario);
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
