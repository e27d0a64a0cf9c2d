/**
 * Applies India's data residency rule to a layout. It warns if payment data would be stored abroad,
 * and removes the replicas abroad if the user asks for that.
 */
import { sum } from 'd3-array';
import { isInIndia } from '../../model.ts';
import type { DecisionInput } from '../../model.ts';
import { decisionErrorResult } from './decision-notes.ts';
import type { DecisionNote, ResultWithNotes } from './decision-notes.ts';

/**
 * Returns the layout with a warning about any replicas outside India. If `keepInIndia` is set,
 * those replicas are removed. A site abroad that has no clients is then removed too.
 */
export function applyDataResidency(decision: DecisionInput): ResultWithNotes<{
  readonly decision: DecisionInput;
  readonly warnings: readonly DecisionNote[];
}> {
  const { sites: all, data, levels, keepInIndia } = decision;
  const abroad = all.filter((site) => site.replicas > 0 && !isInIndia(site));
  const parameters = { names: abroad.map(({ id }) => id).join(', ') };
  const isMixed = abroad.length > 0 && all.some(isInIndia);
  if (!keepInIndia || abroad.length === 0) {
    const warnings =
      data === 'money' && isMixed ? [{ kind: 'residency' as const, parameters }] : [];
    return { ok: true, value: { decision, warnings } };
  }
  const stays = (_: unknown, i: number): boolean => all[i]!.rate > 0 || !abroad.includes(all[i]!);
  const sites = all
    .filter(stays)
    .map((site) => (abroad.includes(site) ? { ...site, replicas: 0 } : site));
  if (!isMixed || sites.length < 2) return decisionErrorResult('too-few-in-india', parameters);
  if (levels.includes('THREE') && sum(sites, ({ replicas }) => replicas) < 3)
    return decisionErrorResult('too-few-replicas');
  if (sum(sites, ({ replicas }) => replicas) < 2)
    return decisionErrorResult('too-few-in-india', parameters);
  const roundTripsMs = decision.roundTripsMs.filter(stays).map((row) => row.filter(stays));
  const warnings = [{ kind: 'replicas-in-india' as const, parameters }];
  return { ok: true, value: { decision: { ...decision, sites, roundTripsMs }, warnings } };
}
