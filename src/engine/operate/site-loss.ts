/** Plans the runs that ask whether the rest keeps working when one data centre is lost. */
import { SECOND } from '../model.ts';
import { builtIn } from '../run/built-in.ts';
import { cutOff } from '../scenario/failures.ts';
import type { FailureDomain, FailureSpan } from '../scenario/failures.ts';
import type { ClientSettings, Intervention, Scenario } from '../scenario/types.ts';
import { phoneRequestOf, withFields } from './calm.ts';
import type { Calm } from './calm.ts';

/** What a probe of this service asks: the writes of a workload if it has one, since not every key takes a payment. */
function probeModelOf(own: readonly ClientSettings[], { from, to }: FailureSpan) {
  const writer = own.find(({ workload }) => workload && workload.readShare < 1);
  const model = writer ?? own.find(({ onlyReads }) => !onlyReads) ?? own[0];
  if (!model) return null;
  const { service, access, deadline, onlyReads, workload, key } = model;
  const pace = { start: from, end: to, gapMin: 0.9 * SECOND, gapMax: 1.1 * SECOND };
  if (workload)
    return {
      service,
      access,
      deadline,
      workload: { ...workload, ...pace, readShare: writer ? 0 : 1 },
    };
  return key === undefined
    ? null
    : { service, access, deadline, key, ...(onlyReads && { onlyReads }) };
}

/** For each service that has clients: one more in each other data centre that hosts the service. */
function probesOf(
  scenario: Scenario,
  others: readonly FailureDomain[],
  span: FailureSpan,
): ClientSettings[] {
  return Object.entries(scenario.services).flatMap(([service, { hosts }], nth) => {
    const own = scenario.clients.filter((one) => one.service === service && !one.follows);
    const model = probeModelOf(own, span);
    return others.flatMap((place, at) => {
      const host = scenario.hosts.find(({ id }) => place.hosts.includes(id) && hosts.includes(id));
      return model && host
        ? { ...model, id: `probe-${nth}-${at}`, site: host.site, host: host.id }
        : [];
    });
  });
}

/** Adds clients that write each second in the other data centres, which may have none that would notice. */
export function withProbes(calm: Calm, others: readonly FailureDomain[], span: FailureSpan): Calm {
  const { run, scenario } = calm;
  const probes = probesOf(scenario, others, span);
  const written = typeof run.scenario === 'string' ? builtIn(run.scenario)! : run.scenario;
  // A probe may use the wallets of background clients, which the written scenario does not list.
  const services = Object.fromEntries(
    Object.entries(written.services).map(([id, service]) => [
      id,
      { ...service, initial: scenario.services[id]?.initial ?? service.initial },
    ]),
  );
  const probed = withFields(run, { services, clients: [...written.clients, ...probes] });
  if (!probed) return calm;
  const phones = probes.filter(({ workload }) => !workload);
  const requests = Array.from({ length: (span.to - span.from) / SECOND }, (_, second) =>
    phones.map((phone, turn) => {
      const offset = Math.floor(((turn + 1) * SECOND) / (phones.length + 1));
      return phoneRequestOf(probed.scenario, phone, span.from + second * SECOND + offset, true);
    }),
  ).flat();
  return { ...probed, run: { ...probed.run, interventions: [...run.interventions, ...requests] } };
}

/** True if no client is left that has a replica to ask, or if a client elsewhere loses every replica of its service. */
function leavesNoReplica({ services, clients }: Scenario, lost: FailureDomain): boolean {
  const isGone = ({ service }: ClientSettings): boolean =>
    services[service]!.hosts.every((host) => lost.hosts.includes(host));
  return (
    clients.every(isGone) || clients.some((one) => isGone(one) && !lost.sites.includes(one.site))
  );
}

export function planSiteLoss(
  calm: Calm,
  lost: FailureDomain,
  all: readonly FailureDomain[],
  span: FailureSpan,
) {
  const others = all.filter((place) => place !== lost);
  const faults: Intervention[] = [
    ...cutOff(calm.scenario, [lost], span),
    ...lost.hosts.flatMap((host): Intervention[] => [
      { kind: 'crash', at: span.from, host },
      { kind: 'restart', at: span.to, host },
    ]),
  ];
  return {
    base: withProbes(calm, others, span),
    faults,
    siteLoss: {
      otherHosts: others.flatMap(({ hosts }) => hosts),
      leavesNoReplica: leavesNoReplica(calm.scenario, lost),
    },
  };
}
