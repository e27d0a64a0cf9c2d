/** Services that carry out payments together: a log keeps them, and each address is that of an account. */
import { contradiction, unknown } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { refused } from '../format/problem.ts';
import { bankOf } from '../data/payments/record.ts';
import { KINDS } from '../data/index.ts';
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
  }
  return null;
}
