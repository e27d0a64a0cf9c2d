/**
 * Wraps any protocol with a policy, which is a list of rules that react to load, late replies or
 * unresponsive peers. A rule can change the consistency levels, refuse requests, change the voters
 * or force a takeover.
 *
 * Each replica evaluates the rules periodically and independently, and applies the first rule that
 * matches. The wrapper is part of the replica's state machine, so it knows no more than the
 * protocol does. Its state is not persisted, so a restarted replica has no active rule.
 */
import type {
  ReplicaInput,
  Micros,
  StepEffects,
  Protocol,
  ProtocolTypes,
  ReplicaId,
} from '../../model.ts';
import { createDelegatingEffects } from '../delegate-out.ts';
import type { ProtocolRecord } from '../record.ts';
import { policyConfig } from './config.ts';
import type { PolicyConfig } from './config.ts';
import { chooseRule, clonePolicyMonitor, createPolicyMonitor } from './monitor.ts';
import { countClientRequest, recordPeerReply, recordPeerRequest } from './monitor.ts';
import type { PolicyMonitor } from './monitor.ts';
import type { HealthCheck, PolicyNote, ActivePolicyRule } from './notes.ts';
import type { PolicySettings } from './settings.ts';

type Message = ProtocolTypes['Message'];
type Effects = StepEffects<ProtocolTypes>;

interface PolicyState {
  readonly self: ReplicaId;
  monitor: PolicyMonitor;
  rule: ActivePolicyRule | null;
  changedAt: Micros;
  /** The peers that have been sent a message since the last health check. */
  readonly contacted: Set<ReplicaId>;
}

type State = object & { readonly policy: PolicyState };

const HEALTH_CHECK: HealthCheck = { kind: 'health-check' };
const HEALTH_CHECK_BYTES = 24;
const REFUSAL = { outcome: 'failed', why: 'policy', answeredBy: [] } as const;

const isHealthCheck = ({ kind }: Message): boolean => kind === HEALTH_CHECK.kind;

/** Wraps a protocol so that it recognises health checks. Like heartbeats, they bypass the host's queue. */
function withHealthChecks(inner: Protocol<ProtocolTypes>): Protocol<ProtocolTypes> {
  return {
    ...inner,
    bytes: (message) => (isHealthCheck(message) ? HEALTH_CHECK_BYTES : inner.bytes(message)),
    messageClass: (message) => (isHealthCheck(message) ? 'beat' : inner.messageClass(message)),
    serviceMicros: (message, unit) =>
      isHealthCheck(message) ? 0 : (inner.serviceMicros?.(message, unit) ?? unit),
    carries: (message) => (isHealthCheck(message) ? [] : inner.carries(message)),
    serves: (message) => (isHealthCheck(message) ? 0 : inner.serves(message)),
  };
}

function sendHealthChecks({ contacted }: PolicyState, config: PolicyConfig, out: Effects): void {
  for (const peer of config.peers) if (!contacted.has(peer)) out.send(peer, HEALTH_CHECK);
  contacted.clear();
  out.setTimer('health-check', config.healthCheckInterval, config.healthCheckInterval);
}

/** Evaluates the policy rules. Returns true if the active rule changed. */
function evaluate(policy: PolicyState, config: PolicyConfig, now: Micros, out: Effects): boolean {
  out.setTimer('policy', config.evaluationInterval, config.evaluationInterval);
  const chosen = chooseRule(policy.monitor, config, now);
  const rule = chosen.rule?.actions ?? null;
  if (rule?.id === policy.rule?.id || now - policy.changedAt < config.minTimeBetweenChanges)
    return false;
  policy.rule = rule;
  policy.changedAt = now;
  const note: PolicyNote = { kind: 'policy-changed', rule, seen: chosen.seen };
  out.note(note);
  return true;
}

/**
 * Returns the input that makes the protocol carry out the membership change or forced takeover that
 * a newly active rule asks for. Returns undefined if there is nothing to carry out.
 */
function commandFor(
  protocol: Protocol<ProtocolTypes>,
  state: State,
  now: Micros,
  steady: Micros,
): ReplicaInput<ProtocolTypes> | undefined {
  const { self, rule } = state.policy;
  if (!rule?.takeover)
    return rule?.members && { kind: 'configure', now, steady, members: rule.members };
  const members = [...new Set([self, ...(rule.members ?? [])])].sort((a, b) => a - b);
  if (protocol.facts(state).role !== 'leader')
    return { kind: 'takeover', now, steady, members, delay: rule.delay ?? 0 };
  if (protocol.deciders(state, '').groups.join(' ') === members.join()) return undefined;
  // This replica is already the leader, so the forced takeover only changes the voters. `yields`
  // makes it lose to any takeover that another replica starts at the same time.
  return { kind: 'takeover', now, steady, members, delay: 0, yields: true };
}

/** Wraps the protocol `inner` so that each replica applies the policy rules in `settings`. */
export function createPolicyWrapper(
  inner: Protocol<ProtocolTypes>,
  settings: PolicySettings,
  hosts: readonly string[],
  withLevels: ProtocolRecord['withLevels'],
): Protocol<ProtocolTypes> {
  const configs = hosts.map((_, self) => policyConfig(settings, hosts, self));
  const protocol = withHealthChecks(inner);
  const isRequest = (message: Message): boolean => {
    const kind = protocol.messageClass(message);
    return kind === 'request' || kind === 'copy';
  };

  // A rule can override the consistency levels, which needs a modified copy of the config. Reuse
  // one copy per rule, because the wrapped protocol may use the config object as a cache key.
  const derived = new WeakMap<
    ActivePolicyRule,
    { readonly from: object; readonly config: object }
  >();
  const configUnder = (rule: ActivePolicyRule | null, from: object): object => {
    if (!withLevels || (rule?.read ?? rule?.write) === undefined || !rule) return from;
    if (derived.get(rule)?.from !== from)
      derived.set(rule, { from, config: withLevels(from, rule) });
    return derived.get(rule)!.config;
  };

  const monitored = (policy: PolicyState, now: Micros, out: Effects): Effects => {
    const { tracksLateReplies, healthCheckInterval } = configs[policy.self]!;
    if (!tracksLateReplies && healthCheckInterval === Infinity) return out;
    const effects = createDelegatingEffects(out);
    effects.send = (to, message) => {
      policy.contacted.add(to);
      const id = tracksLateReplies && isRequest(message) ? inner.serves(message) : 0;
      if (id !== 0) recordPeerRequest(policy.monitor, to, id, now);
      out.send(to, message);
    };
    return effects;
  };

  function step(
    state: State,
    input: ReplicaInput<ProtocolTypes>,
    base: object,
    out: Effects,
  ): void {
    const { policy } = state;
    const config = configs[policy.self]!;
    const { now, steady = now } = input;
    let passed = input;
    if (input.kind === 'started') {
      policy.monitor = createPolicyMonitor(hosts.length, steady);
      const { evaluationInterval, healthCheckInterval } = config;
      out.setTimer('policy', evaluationInterval, evaluationInterval);
      if (healthCheckInterval < Infinity)
        out.setTimer('health-check', healthCheckInterval, healthCheckInterval);
    } else if (input.kind === 'deliver') {
      const { from, message } = input;
      policy.monitor.heardAt[from] = steady;
      if (isHealthCheck(message)) return;
      if (config.tracksLateReplies && !isRequest(message))
        recordPeerReply(policy.monitor, config, from, inner.serves(message), steady);
    } else if (input.kind === 'invoke') {
      countClientRequest(policy.monitor);
      if (policy.rule?.refuse) return out.respond(input.request.id, REFUSAL);
    } else if (input.kind === 'timeout' && input.timer === 'health-check') {
      return sendHealthChecks(policy, config, out);
    } else if (input.kind === 'timeout' && input.timer === 'policy') {
      const command =
        evaluate(policy, config, steady, out) && commandFor(inner, state, now, steady);
      if (!command) return;
      passed = command;
    }
    inner.step(state, passed, configUnder(policy.rule, base), monitored(policy, steady, out));
  }

  return {
    ...protocol,
    boot: (self, config, journal): State => ({
      ...inner.boot(self, config, journal),
      policy: {
        self,
        monitor: createPolicyMonitor(hosts.length, 0),
        rule: null,
        changedAt: -Infinity,
        contacted: new Set(),
      },
    }),
    clone: (state): State => {
      const { policy } = state as State;
      const monitor = clonePolicyMonitor(policy.monitor);
      const contacted = new Set(policy.contacted);
      return { ...inner.clone(state), policy: { ...policy, monitor, contacted } };
    },
    step,
  };
}
