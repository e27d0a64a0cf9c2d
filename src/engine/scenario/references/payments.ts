import { fieldConflictFailure, unknownReferenceFailure } from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { validationFailure } from '../../validation/problem.ts';
import { calleeOf } from '../../datatypes/flow/record.ts';
import { DATA_KINDS } from '../../datatypes/index.ts';
import { bankOf } from '../../datatypes/record.ts';
import type { DataKind } from '../../datatypes/record.ts';
import { modePreset } from '../presets.ts';
import type { Scenario, ServiceSettings } from '../types.ts';
import { dataKindLookupFor } from '../built-in-kinds.ts';

type KindAt = (service: string, key: string) => DataKind | undefined;

function checkCallees(id: string, { initial, keys = {} }: ServiceSettings, kindAt: KindAt) {
  const payers = Object.keys(initial).filter((key) => kindAt(id, key)!.flow);
  // Find a payer whose account at its bank (`home`) cannot take part in multi-step payments. The
  // account's data type must store each operation's result, and must serve every action that the
  // payer's flow calls.
  const invalid = payers.find((payer) => {
    const { name, flow } = kindAt(id, payer)!;
    const home = kindAt(bankOf(payer), payer);
    const acts = Object.values(flow!.calls).map(({ act }) => act);
    return (
      name !== 'flow' && !(home?.storedResult && acts.every((act) => home.serves?.includes(act)))
    );
  });
  if (invalid !== undefined)
    return unknownReferenceFailure('key', invalid, `services.${id}.initial.${invalid}`);
  for (const [group, { flow }] of Object.entries(keys)) {
    const own = payers.filter((key) => kindAt(id, key)!.flow === flow);
    for (const [name, call] of Object.entries(flow?.calls ?? {})) {
      const path = `services.${id}.keys.${group}.flow.calls.${name}`;
      for (const party of call.party === 'payee' ? payers : own) {
        const { service, key } = calleeOf(call, party);
        if (!call.service && !key.includes(':'))
          return validationFailure('missing', `${path}.service`);
        const callee = kindAt(service, key);
        if (!callee?.serves?.includes(call.act))
          return validationFailure('not-served', path, { service, key, act: call.act });
      }
    }
  }
  return null;
}

export function checkPayments({ services }: Pick<Scenario, 'services'>): ValidationFailure | null {
  const kinds = new Map(
    Object.entries(services).map(([id, service]) => [id, dataKindLookupFor(service)]),
  );
  const kindAt: KindAt = (id, key) =>
    kinds.has(id) && Object.hasOwn(services[id]!.initial, key) ? kinds.get(id)!(key) : undefined;
  for (const [id, service] of Object.entries(services)) {
    const remembers = Object.keys(service.initial).filter((key) => kindAt(id, key)?.storedResult);
    if (remembers.length === 0) continue;
    const path = `services.${id}`;
    // The keys in `remembers` store each operation's result, so that a change is applied exactly
    // once. That requires a replicated log. So reject a mode that has no log, and a service whose
    // mode can be switched.
    if (modePreset(service.mode).agreesBy !== 'log' || service.switchable) {
      return fieldConflictFailure(
        `${path}.${service.switchable ? 'switchable' : 'mode'}`,
        'either',
        `${path}.keys`,
      );
    }
    const intervals = remembers.flatMap((key) => kindAt(id, key)?.batches?.every ?? []);
    const other = intervals.find((every) => every !== intervals[0]);
    if (other !== undefined)
      return validationFailure('out-of-range', `${path}.keys`, {
        expected: `${intervals[0]} µs`,
        received: other,
      });
    const invalid = checkCallees(id, service, kindAt);
    if (invalid) return invalid;
    const unknownCallee = Object.keys(service.raft?.limits ?? {}).find(
      (callee) => !Object.hasOwn(services, callee),
    );
    if (unknownCallee !== undefined)
      return unknownReferenceFailure(
        'service',
        unknownCallee,
        `${path}.raft.limits.${unknownCallee}`,
      );
    // Reject a rate limit (`capacity`) on a service that issues cards. A card terminal would
    // mistake a throttled request for a declined payment.
    const limitedIssuer = remembers
      .filter((key) => kindAt(id, key)!.name === DATA_KINDS.terminal.name)
      .map(bankOf)
      .find((issuer) => services[issuer]!.raft?.capacity !== undefined);
    if (limitedIssuer !== undefined)
      return fieldConflictFailure(
        `services.${limitedIssuer}.raft.capacity`,
        'either',
        `${path}.keys`,
      );
  }
  return null;
}
