import {
  needsReplicatedLog,
  formatSetInterventionPath,
  modePreset,
  SECOND,
} from '../../engine/internal.ts';
import type { Intervention, Scenario } from '../../engine/internal.ts';
import { datatypeActions } from './state/services.ts';
import { WRITE_KIND_BY_VALUE_KIND, valueKindOfKey } from '../../app/run/focus.ts';

export const EDITOR_INTERVENTION_KINDS = [
  'cut',
  'heal',
  'storm',
  'crash',
  'restart',
  'pause',
  'resume',
  'skew',
  'block',
  'unblock',
  'hold',
  'release',
  'set',
  'move',
  'members',
  'transfer',
  'takeover',
  'switch',
  'invoke',
  'message',
  'answer',
  'timeout',
  'give-up',
  'resend',
] as const satisfies readonly Intervention['kind'][];
export type EditorInterventionKind = (typeof EDITOR_INTERVENTION_KINDS)[number];

/**
 * Returns the ids of the fibres (network connections) that are still cut at the end of the
 * timeline.
 */
function linksCutAtEnd({ timeline }: Scenario): string[] {
  const cut = new Set<string>();
  for (const intervention of timeline.toSorted((a, b) => a.at - b.at)) {
    if (intervention.kind === 'cut') for (const id of intervention.fibres) cut.add(id);
    if (intervention.kind === 'heal') for (const id of intervention.fibres) cut.delete(id);
  }
  return [...cut];
}

/**
 * Returns the hosts that run `service` under every strategy. A strategy (a named list of settings)
 * can move the service to other hosts, so only these hosts are safe targets for an intervention. If
 * there is no such host, returns all of the service's hosts.
 */
function hostsInEveryStrategy(draft: Scenario, service: string): string[] {
  const { hosts } = draft.services[service]!;
  const moves = Object.values(draft.strategies ?? {})
    .flat()
    .filter(({ path }) => path === `services.${service}.hosts`);
  const common = hosts.filter((host) =>
    moves.every(({ value }) => Array.isArray(value) && value.includes(host)),
  );
  return common.length > 0 ? common : [...hosts];
}

/**
 * Suggests the next intervention: a heal if any fibres are cut, and otherwise a cut. If the draft
 * has no fibres at all, suggests a crash. Its time is the first whole second at or after `earliest`.
 */
export function suggestIntervention(draft: Scenario, earliest: number): Intervention | null {
  const at = Math.ceil(earliest / SECOND) * SECOND;
  if (draft.fibres.length === 0) return defaultIntervention(draft, 'crash', at);
  return defaultIntervention(draft, linksCutAtEnd(draft).length > 0 ? 'heal' : 'cut', at);
}

/**
 * Returns a default intervention of `kind`, or null if the draft lacks the hosts, fibres or clients
 * that it needs.
 */
export function defaultIntervention(
  draft: Scenario,
  kind: EditorInterventionKind,
  at: number,
): Intervention | null {
  const fibre = draft.fibres[0]?.id;
  const host = draft.hosts[0]?.id;
  const other = draft.hosts[1]?.id;
  switch (kind) {
    case 'cut': {
      // Prefer the scenario's first predefined partition (`cuts[0]`), because cutting a single
      // fibre often partitions nothing.
      const fibres = draft.cuts[0]?.fibres ?? [fibre ?? ''];
      return fibre === undefined ? null : { kind, at, fibres: [...fibres] };
    }
    case 'heal': {
      const cut = linksCutAtEnd(draft);
      return fibre === undefined ? null : { kind, at, fibres: cut.length > 0 ? cut : [fibre] };
    }
    case 'storm':
      return fibre === undefined ? null : { kind, at, fibres: [fibre], duration: 2_000_000 };
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return host === undefined ? null : { kind, at, host };
    case 'skew':
      return host === undefined ? null : { kind, at, host, offset: 500_000 };
    case 'block':
    case 'unblock':
    case 'hold':
    case 'release':
      if (host === undefined || other === undefined) return null;
      return { kind, at, pairs: [[host, other]] };
    case 'set':
      if (fibre === undefined) return null;
      return {
        kind,
        at,
        path: formatSetInterventionPath({ what: 'loss', id: fibre }),
        value: 0.05,
      };
    case 'members': {
      const [service] = Object.keys(draft.services);
      if (service === undefined) return null;
      return { kind, at, service, hosts: hostsInEveryStrategy(draft, service) };
    }
    case 'transfer':
    case 'takeover': {
      const [service] = Object.keys(draft.services);
      const last = service && hostsInEveryStrategy(draft, service).at(-1);
      return service && last ? { kind, at, service, host: last } : null;
    }
    case 'switch': {
      // Find a service that can switch mode during a run. A service cannot switch if its data or
      // its policy depends on Raft.
      const service = Object.entries(draft.services).find(
        ([, settings]) =>
          !needsReplicatedLog(settings) &&
          !settings.policy?.rules.some((rule) => rule.takeover ?? rule.members),
      );
      if (!service) return null;
      const [id, { mode }] = service;
      return { kind, at, service: id, mode: modePreset(mode).numbers === 'fixed' ? 'cp' : 'ap' };
    }
    case 'move':
    case 'invoke':
    case 'message':
    case 'answer':
    case 'give-up':
    case 'resend':
      return defaultClientIntervention(draft, kind, at);
    case 'timeout':
      return host === undefined ? null : { kind, at, host, timer: 'election' };
  }
}

function defaultClientIntervention(
  draft: Scenario,
  kind: 'move' | 'invoke' | 'message' | 'answer' | 'give-up' | 'resend',
  at: number,
): Intervention | null {
  const phone = draft.clients.find(({ key }) => key !== undefined) ?? draft.clients[0];
  const service = phone && draft.services[phone.service];
  if (!phone || !service) return null;
  if (kind === 'move') {
    const hosts = hostsInEveryStrategy(draft, phone.service);
    const host = hosts.find((candidate) => candidate !== phone.host) ?? hosts[0];
    return host === undefined ? null : { kind, at, client: phone.id, host };
  }
  if (kind !== 'message' && kind !== 'invoke') return { kind, at, client: phone.id };
  if (kind === 'message') {
    // By default, drop the reply to the client's first request, whenever that request is sent.
    const answer = { class: 'answer' as const, serves: { client: phone.id, operation: 0 } };
    return { kind, at, action: 'drop', message: answer };
  }
  const key = phone.key ?? Object.keys(service.initial)[0];
  if (key === undefined) return null;
  // Default to a write, or to a read if the key is read-only or has custom operations.
  const change =
    datatypeActions(service, key).length === 0 &&
    WRITE_KIND_BY_VALUE_KIND[valueKindOfKey(service, key)];
  const intervention = change
    ? { kind: 'change' as const, key, change: { kind: change, amount: 100 } }
    : { kind: 'check' as const, key };
  return { kind, at, client: phone.id, request: intervention };
}
