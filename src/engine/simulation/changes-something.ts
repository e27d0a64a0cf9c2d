/** Tests whether an intervention would have any effect, so that no-ops can be refused. */
import type { Kernel } from '../kernel/kernel.ts';
import type { PairFault } from '../kernel/pairs.ts';
import type { ResolvedIntervention } from '../kernel/spec.ts';
import type { SimulatedClients } from '../workload/clients.ts';
import type { Mode } from '../scenario/types.ts';

type Of<K extends ResolvedIntervention['kind']> = Extract<ResolvedIntervention, { kind: K }>;

export function wouldHaveEffect(
  intervention: ResolvedIntervention,
  kernel: Kernel,
  clients: SimulatedClients,
  modeOf: (service: number) => Mode,
): boolean {
  switch (intervention.kind) {
    case 'cut':
      return intervention.fibres.some((fibre) => kernel.cuts[fibre]! < 0);
    case 'heal':
      return intervention.fibres.some((fibre) => kernel.cuts[fibre]! >= 0);
    case 'block':
    case 'unblock':
      return changesPairs(kernel, intervention, 'block', intervention.kind === 'block');
    case 'hold':
    case 'release':
      return changesPairs(kernel, intervention, 'hold', intervention.kind === 'hold');
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'skew':
      return changesHost(intervention, kernel);
    case 'set':
      return intervention.value !== settingOf(kernel, clients, intervention);
    case 'storm':
      return intervention.fibres.some((fibre) => {
        const { stormUntil } = kernel.fibre(fibre);
        return stormUntil === null || stormUntil < intervention.at + intervention.duration;
      });
    case 'move':
      return clients.slotOf(intervention.client) !== intervention.slot;
    case 'members':
      return kernel.replicas.some(
        ({ service, protocol, state }) =>
          service === intervention.service &&
          protocol.wanted !== undefined &&
          state !== undefined &&
          String(protocol.wanted(state)) !== String(intervention.members),
      );
    case 'takeover':
    case 'transfer':
      return changesLeader(intervention, kernel);
    case 'switch':
      return intervention.mode !== modeOf(intervention.service);
    case 'message':
    case 'answer':
    case 'timeout':
    case 'give-up':
    case 'resend':
      return kernel.touched?.changes(intervention) ?? false;
    case 'invoke':
      return clients.acceptsRequest(intervention.client);
  }
}

/**
 * True if the intervention can change the leader. A takeover requires its target replica to be running. A transfer
 * requires a running leader that is not already the target.
 */
function changesLeader(
  { kind, service, to }: Of<'takeover' | 'transfer'>,
  kernel: Kernel,
): boolean {
  return kernel.replicas.some((replica) => {
    const { id, protocol, state, paused } = replica;
    if (replica.service !== service || !state || paused || !protocol.wanted) return false;
    return kind === 'takeover' ? id === to : id !== to && protocol.facts(state).role === 'leader';
  });
}

function changesPairs(
  kernel: Kernel,
  { pairs }: Of<'block' | 'unblock' | 'hold' | 'release'>,
  fault: PairFault,
  on: boolean,
): boolean {
  const known = new Set(kernel.pairs(fault).map(String));
  return pairs.some((pair) => known.has(String(pair)) !== on);
}

function changesHost(
  intervention: Of<'crash' | 'restart' | 'pause' | 'resume' | 'skew'>,
  kernel: Kernel,
): boolean {
  const replicas = kernel.replicas.filter(({ host }) => host === intervention.host);
  const up = replicas.some((replica) => replica.up);
  const paused = replicas.some((replica) => replica.paused);
  switch (intervention.kind) {
    case 'crash':
      return up;
    case 'restart':
      return !up;
    case 'pause':
      return up && !paused;
    case 'resume':
      return paused;
    case 'skew':
      return replicas.some(({ clockOffset }) => clockOffset !== intervention.offset);
  }
}

function settingOf(kernel: Kernel, clients: SimulatedClients, { what, index }: Of<'set'>): number {
  if (what === 'rate') return clients.waitingRoom.rate;
  if (what === 'disk') return kernel.host(index).diskExtra;
  return kernel.fibre(index)[what];
}
