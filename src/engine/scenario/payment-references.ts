/** Services that carry out payments together: a log keeps them, and each address is that of an account. */
import { contradiction, unknown } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { refused } from '../format/problem.ts';
import { calleeOf } from '../data/flow/record.ts';
import { KINDS } from '../data/index.ts';
import { bankOf } from '../data/record.ts';
import type { Kind } from '../data/record.ts';
import { kindsAmong } from './kinds.ts';
import { ruleOf } from './presets.ts';
import type { Scenario, ServiceSettings } from './types.ts';

const kindsOf = kindsAmong(KINDS);

type KindAt = (service: string, key: string) => Kind | undefined;

/** Every call of every flow of a service reaches a key that takes it. */
function checkCallees(id: string, { initial, keys = {} }: ServiceSettings, kindAt: KindAt) {
  const payers = Object.keys(initial).filter((key) => kindAt(id, key)!.flow);
  // The named tables rely on a callee that remembers its answers.
  const homeless = payers.find((payer) => {
    const { name, flow } = kindAt(id, payer)!;
    const home = kindAt(bankOf(payer), payer);
    const acts = Object.values(flow!.calls).map(({ act }) => act);
    return name !== 'flow' && !(home?.told && acts.every((act) => home.serves?.includes(act)));
  });
  if (homeless !== undefined) return unknown('key', homeless, `services.${id}.initial.${homeless}`);
  for (const [group, { flow }] of Object.entries(keys)) {
    const own = payers.filter((key) => kindAt(id, key)!.flow === flow);
    for (const [name, call] of Object.entries(flow?.calls ?? {})) {
      const path = `services.${id}.keys.${group}.flow.calls.${name}`;
      for (const party of call.party === 'payee' ? payers : own) {
        const { service, key } = calleeOf(call, party);
        if (!call.service && !key.includes(':')) return refused('missing', `${path}.service`);
        const callee = kindAt(service, key);
        if (!callee?.serves?.includes(call.act))
          return refused('not-served', path, { service, key, act: call.act });
      }
    }
  }
  return null;
}

export function checkPayments({ services }: Pick<Scenario, 'services'>): Refused | null {
  const kinds = new Map(Object.entries(services).map(([id, one]) => [id, kindsOf(one)]));
  const kindAt: KindAt = (id, key) =>
    kinds.has(id) && Object.hasOwn(services[id]!.initial, key) ? kinds.get(id)!(key) : undefined;
  for (const [id, service] of Object.entries(services)) {
    const remembers = Object.keys(service.initial).filter((key) => kindAt(id, key)?.told);
    if (remembers.length === 0) continue;
    const path = `services.${id}`;
    // Only a log has one order in which each change is made once.
    if (ruleOf(service.mode).agreesBy !== 'log' || service.switchable) {
      return contradiction(
        `${path}.${service.switchable ? 'switchable' : 'mode'}`,
        'either',
        `${path}.keys`,
      );
    }
    const intervals = remembers.flatMap((key) => kindAt(id, key)?.batches?.every ?? []);
    const other = intervals.find((every) => every !== intervals[0]);
    if (other !== undefined)
      return refused('out-of-range', `${path}.keys`, {
        expected: `${intervals[0]} µs`,
        received: other,
      });
    const homeless = checkCallees(id, service, kindAt);
    if (homeless) return homeless;
    const stranger = Object.keys(service.raft?.limits ?? {}).find(
      (callee) => !Object.hasOwn(services, callee),
    );
    if (stranger !== undefined)
      return unknown('service', stranger, `${path}.raft.limits.${stranger}`);
    // A terminal would take an issuer that has no time for one that says no.
    const hurried = remembers
      .filter((key) => kindAt(id, key)!.name === KINDS.terminal.name)
      .map(bankOf)
      .find((issuer) => services[issuer]!.raft?.capacity !== undefined);
    if (hurried !== undefined)
      return contradiction(`services.${hurried}.raft.capacity`, 'either', `${path}.keys`);
  }
  return null;
}
