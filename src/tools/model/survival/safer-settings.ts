/**
 * Lists the changes of settings that give up no guarantee. They are tried before any change of
 * layout or mode.
 */
import { raftTiming } from '../../../engine/protocol/raft/timing.ts';
import { enabledPolicyRules } from '../../../engine/protocol/policy/config.ts';
import { SAFEGUARDS, safeguardsOf } from '../../../engine/safeguards/list.ts';
import type { SafeguardId } from '../../../engine/safeguards/list.ts';
import { modePreset, protocolSettingsOf } from '../../../engine/scenario/presets.ts';
import type { Intervention, Run, Scenario, Setting } from '../../../engine/scenario/types.ts';
import { longestRoundTripOf } from './reach.ts';
import { resolveWithSettings, withoutEvents } from './calm.ts';

/**
 * Returns the run without its forced takeovers, whether by an operator or by a policy rule. Returns
 * null if it has none.
 */
export function withoutTakeovers(
  run: Run,
  { services, timeline }: Pick<Scenario, 'services' | 'timeline'>,
) {
  const isTakeover = ({ kind }: Intervention): boolean => kind === 'takeover';
  const rulesOff = Object.entries(services).flatMap(([service, { policy }]) =>
    enabledPolicyRules(policy)
      .filter(({ takeover }) => takeover)
      .map(({ id }) => ({ path: `services.${service}.policy.rules.${id}.off`, value: true })),
  );
  if (rulesOff.length === 0 && ![...timeline, ...run.interventions].some(isTakeover)) return null;
  const unscripted = withoutEvents(run, isTakeover);
  return unscripted && resolveWithSettings(unscripted.run, rulesOff)?.run;
}

/**
 * For each protocol, the settings to try resetting to their defaults, besides switching on the
 * safeguards (see `safeguardSettingsOf`). No such reset gives up a guarantee. A reset is skipped if
 * the scenario already uses the default.
 */
const SAFER: Readonly<Record<string, readonly Readonly<Record<string, Setting['value']>>[]>> = {
  raft: [{ reads: 'read-index' }, { diskStallsLeader: false }, raftTiming({})],
  dynamo: [{ writeFanout: 'all' }, { writeTimeout: 2_000_000, readTimeout: 5_000_000 }],
};

/**
 * Returns, for each safeguard (such as Raft's pre-vote), the settings that switch it on wherever it
 * is off. Injected bugs stay on, because a separate run tries turning them off.
 */
function safeguardSettingsOf(
  { services }: Pick<Scenario, 'services'>,
  ids: readonly SafeguardId[],
): Setting[][] {
  const states = Object.keys(services).flatMap((service) =>
    safeguardsOf({ services }, { service }),
  );
  return ids.map((id) =>
    states
      .filter((state) => state.id === id && !state.isOn)
      .flatMap(({ toggle }) =>
        toggle.flatMap(({ path, value }) => (value === null ? [] : { path, value })),
      ),
  );
}

/**
 * Returns longer election timeouts for each Raft service whose timeout is below two round trips.
 * There are two variants: three round trips, and ten as etcd advises.
 */
function fittingTimeoutsOf(scenario: Scenario): Setting[][] {
  return [3, 10].map((times) =>
    Object.entries(scenario.services).flatMap(([id, { mode, raft, hosts: own }]) => {
      const hosts = scenario.hosts.filter((host) => (raft?.members ?? own).includes(host.id));
      const trip =
        10_000 * Math.ceil(longestRoundTripOf({ ...scenario, hosts, clients: [] }) / 10_000);
      if (modePreset(mode).agreesBy !== 'log' || raftTiming(raft).electionTimeoutMin >= 2 * trip)
        return [];
      return ['Min', 'Max'].map((end, nth) => ({
        path: `services.${id}.raft.electionTimeout${end}`,
        value: (nth + 1) * times * trip,
      }));
    }),
  );
}

/**
 * Returns the changes of settings that are worth simulating: each change alone, and then all of
 * them together.
 */
export function saferSettingsOf(
  scenario: Scenario,
  safeguards: readonly SafeguardId[] = SAFEGUARDS.map(({ id }) => id),
): Setting[][] {
  const { services } = scenario;
  const others = Object.entries(SAFER).flatMap(([protocol, changes]) =>
    changes.map((change) =>
      Object.entries(services)
        .filter(([, { mode }]) => modePreset(mode).protocol === protocol)
        .flatMap(([id, service]) =>
          Object.entries(protocolSettingsOf(service, protocol))
            .filter(([name, value]) => name in change && change[name] !== value)
            .map(([name]) => ({
              path: `services.${id}.${protocol}.${name}`,
              value: change[name]!,
            })),
        ),
    ),
  );
  const all = [
    ...safeguardSettingsOf({ services }, safeguards),
    ...others,
    ...fittingTimeoutsOf(scenario),
  ].filter(({ length }) => length > 0);
  const distinct = [...new Map(all.map((settings) => [settingsText(settings), settings])).values()];
  const together = [...new Map(distinct.flat().map((setting) => [setting.path, setting])).values()];
  return distinct.length > 1 ? [...distinct, together] : distinct;
}

/** Formats settings as `path=value`, the syntax of the command line's `--set`. */
export const settingsText = (settings: readonly Setting[]): string =>
  settings.map(({ path, value }) => `${path}=${String(value)}`).join(', ');
