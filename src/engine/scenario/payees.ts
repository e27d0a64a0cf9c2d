/** Whom a crowd pays: each of `payees` is an address, or the beginning that several share. */
import type { Key } from '../model.ts';
import { payeesOf } from './acts.ts';
import type { Scenario } from './types.ts';

/** The addresses among `known` that one of `payees` stands for, in their order. */
export const payeesNamed = (known: readonly Key[], payee: Key): readonly Key[] =>
  known.includes(payee) ? [payee] : known.filter((key) => key.startsWith(payee));

/** The scenario with every address written out; people who pay the same others share one list. */
export function expandPayees(scenario: Scenario): Scenario {
  if (scenario.clients.every(({ workload }) => !workload?.payees)) return scenario;
  const lists = new Map<string, Key[]>();
  const clients = scenario.clients.map((client) => {
    const { service, workload } = client;
    if (!workload?.payees) return client;
    const name = JSON.stringify([service, workload.payees]);
    if (!lists.has(name)) {
      const known = payeesOf(scenario.services[service]!);
      lists.set(
        name,
        workload.payees.flatMap((payee) => payeesNamed(known, payee)),
      );
    }
    return { ...client, workload: { ...workload, payees: lists.get(name)! } };
  });
  return { ...scenario, clients };
}
