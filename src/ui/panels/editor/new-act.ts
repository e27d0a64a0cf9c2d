/** What a fault or an act of a kind begins as: about the first that can be meant. */
import { needsLog, ownActsOf } from '../../../store/draft/services.ts';
import type { Intervention, Scenario } from '../../../engine/index.ts';
import { setPath } from '../../../store/draft/draft.ts';
import { CHANGES, keptBy } from '../../../store/run/looked.ts';
import { ruleOf } from '../../../store/run/main-service.ts';

export const ACT_KINDS = [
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
  'switch',
  'invoke',
  'message',
  'answer',
] as const satisfies readonly Intervention['kind'][];
export type ActKind = (typeof ACT_KINDS)[number];

/** The cables that the timeline leaves cut. */
function leftCut({ timeline }: Scenario): string[] {
  const cut = new Set<string>();
  for (const act of timeline.toSorted((a, b) => a.at - b.at)) {
    if (act.kind === 'cut') for (const id of act.fibres) cut.add(id);
    if (act.kind === 'heal') for (const id of act.fibres) cut.delete(id);
  }
  return [...cut];
}

/** What comes next in a timeline: what was cut is repaired, then something is cut. */
export function nextAct(draft: Scenario, at: number): Intervention | null {
  if (draft.fibres.length === 0) return newAct(draft, 'crash', at);
  return newAct(draft, leftCut(draft).length > 0 ? 'heal' : 'cut', at);
}

/** Null where there is nothing of what it needs. */
export function newAct(draft: Scenario, kind: ActKind, at: number): Intervention | null {
  const fibre = draft.fibres[0]?.id;
  const host = draft.hosts[0]?.id;
  const other = draft.hosts[1]?.id;
  switch (kind) {
    case 'cut': {
      // One cable alone often parts nobody: a cut with a name does.
      const fibres = draft.cuts[0]?.fibres ?? [fibre ?? ''];
      return fibre === undefined ? null : { kind, at, fibres: [...fibres] };
    }
    case 'heal': {
      const cut = leftCut(draft);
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
      return { kind, at, path: setPath({ what: 'loss', id: fibre }), value: 0.05 };
    case 'members': {
      const [service] = Object.entries(draft.services);
      return service ? { kind, at, service: service[0], hosts: [...service[1].hosts] } : null;
    }
    case 'switch': {
      const service = Object.entries(draft.services).find(([, one]) => !needsLog(one));
      if (!service) return null;
      const [id, { mode }] = service;
      return { kind, at, service: id, mode: ruleOf(mode).numbers === 'fixed' ? 'cp' : 'ap' };
    }
    case 'move':
    case 'invoke':
    case 'message':
    case 'answer':
      return newClientAct(draft, kind, at);
  }
}

function newClientAct(
  draft: Scenario,
  kind: 'move' | 'invoke' | 'message' | 'answer',
  at: number,
): Intervention | null {
  const phone = draft.clients.find(({ key }) => key !== undefined) ?? draft.clients[0];
  const service = phone && draft.services[phone.service];
  if (!phone || !service) return null;
  if (kind === 'move') {
    const host = service.hosts.find((each) => each !== phone.host) ?? service.hosts[0];
    return host === undefined ? null : { kind, at, client: phone.id, host };
  }
  if (kind === 'answer') return { kind, at, client: phone.id };
  if (kind === 'message') {
    // The answer to its first request, whenever that comes.
    const answer = { class: 'answer' as const, serves: { client: phone.id, operation: 0 } };
    return { kind, at, deed: 'drop', message: answer };
  }
  const key = phone.key ?? Object.keys(service.initial)[0];
  if (key === undefined) return null;
  // What has acts of its own is looked at first.
  const change = ownActsOf(service, key).length === 0 && CHANGES[keptBy(service, key)];
  const act = change
    ? { kind: 'change' as const, key, change: { kind: change, amount: 100 } }
    : { kind: 'check' as const, key };
  return { kind, at, client: phone.id, act };
}
