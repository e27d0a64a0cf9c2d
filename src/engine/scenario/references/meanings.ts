import { fieldConflictFailure, unknownReferenceFailure } from '../../validation/checks.ts';
import type { ValidationFailure } from '../../validation/checks.ts';
import { validationFailure } from '../../validation/problem.ts';
import type { Intervention, Scenario } from '../types.ts';

/**
 * Validates the `meant` field of a run's interventions, which names a target by role, such as "the
 * leader". The field may also name a machine in `absent`, which exists only if the user adds
 * replicas to the map.
 */
export function checkSymbolicTargets(
  interventions: readonly Intervention[],
  { services, clients, hosts }: Scenario,
  absent: readonly string[],
): ValidationFailure | null {
  for (const [index, { kind, at, meant = {} }] of interventions.entries()) {
    const path = `interventions.${index}.meant`;
    const { leaderOf, follows, ledBy, stop } = meant;
    if (leaderOf !== undefined && kind !== 'crash' && kind !== 'pause')
      return validationFailure('unknown-field', `${path}.leaderOf`);
    if (follows !== undefined && kind !== 'restart' && kind !== 'resume')
      return validationFailure('unknown-field', `${path}.follows`);
    if (leaderOf !== undefined && !Object.hasOwn(services, leaderOf))
      return unknownReferenceFailure('service', leaderOf, `${path}.leaderOf`);
    if (ledBy && !Object.hasOwn(services, ledBy.service))
      return unknownReferenceFailure('service', ledBy.service, `${path}.ledBy.service`);
    if (ledBy && ![...hosts.map(({ id }) => id), ...absent].includes(ledBy.host))
      return unknownReferenceFailure('host', ledBy.host, `${path}.ledBy.host`);
    if (stop && !clients.some(({ id }) => id === stop.client))
      return unknownReferenceFailure('client', stop.client, `${path}.stop.client`);
    if (stop && stop.paidAt > at)
      return fieldConflictFailure(`${path}.stop.paidAt`, 'above', `interventions.${index}.at`);
  }
  return null;
}
