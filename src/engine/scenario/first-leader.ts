/**
 * Applies the run setting `leader`, which makes one host's election timer fire first, so that this
 * host wins the first election.
 */
import { unknownReferenceFailure } from '../validation/checks.ts';
import type { ValidationFailure } from '../validation/checks.ts';
import { LIMITS } from '../validation/limits.ts';
import { idsAbsentFromLayout } from './layout/absent.ts';
import { FIRST_LEADER_SETTING_PATH } from './layout/maps.ts';
import type { Run, Scenario } from './types.ts';

export function applyFirstLeader(draft: Scenario, run: Run): ValidationFailure | null {
  const value = run.settings.findLast(({ path }) => path === FIRST_LEADER_SETTING_PATH)?.value;
  const host = String(value);
  if (value === undefined || idsAbsentFromLayout(draft, run).includes(host)) return null;
  const services = Object.values(draft.services).filter(({ hosts }) => hosts.includes(host));
  if (services.length === 0)
    return unknownReferenceFailure('host', host, FIRST_LEADER_SETTING_PATH);
  for (const service of services) {
    const start = { ...service.raft?.start };
    start[host] = { ...start[host], elapsed: LIMITS.timer };
    service.raft = { ...service.raft, start };
  }
  return null;
}
