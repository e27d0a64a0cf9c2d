/** Services that carry out payments together: a log keeps them, and each address is that of an account. */
import { contradiction, unknown } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { refused } from '../format/problem.ts';
import { KINDS } from '../data/index.ts';
import { bankOf } from '../data/record.ts';
import type { Kind } from '../data/record.ts';
import { kindsAmong } from './kinds.ts';
import { ruleOf } from './presets.ts';
import type { Scenario } from './types.ts';

const kindsOf = kindsAmong(KINDS);

export function checkPayments({ services }: Pick<Scenario, 'services'>): Refused | null {
  const kindAt = (id: string, key: string): Kind | undefined => {
    const service = Object.hasOwn(services, id) ? services[id] : undefined;
    return service && Object.hasOwn(service.initial, key) ? kindsOf(service)(key) : undefined;
  };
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
    const homeless = remembers.find((key) => {
      const { calls, home = KINDS.account.name } = kindAt(id, key)!;
      return calls && kindAt(bankOf(key), key)?.name !== home;
    });
    if (homeless !== undefined) return unknown('key', homeless, `${path}.initial.${homeless}`);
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
