/**
 * Adapts the map's value labels to special data: a payment service shows its unfinished operations, another
 * service shows its own key, and an account shows its owner.
 */
import type { Scenario } from '../../../engine/index.ts';
import { shardsOf, focusOf } from '../../../store/run/focus.ts';
import type { RunSummary } from '../../../store/state/state.ts';
import { connectedComponents } from '../../../render/groups.ts';
import type { ChipModel, SignModel } from '../../../render/map-model.ts';
import { termsOf } from '../../../i18n/datatypes/page/terms.ts';
import { count, rupees } from '../../../i18n/format.ts';
import { placeName, shortPlaceName } from '../../../i18n/names.ts';
import { ownerOf } from '../../text/flow-text.ts';
import type { FlowWords } from '../../text/flow-text.ts';

/** Placeholder that gives a short value label a fixed width, whatever the count. */
const ROOM = '0'.repeat(7);

/** Whether no replica of the flow reaches this host. The sides of a partition would not show it: they count only those. */
function isCutOff(scenario: Scenario, { cuts }: RunSummary, host: string): boolean {
  const { isFlow, settings } = focusOf(scenario);
  const siteOf = (id: string): string => scenario.hosts.find((one) => one.id === id)!.site;
  const links = scenario.fibres.map(({ id, a, b }) => ({ fibre: id, a, b }));
  const sites = [host, ...settings.hosts].map(siteOf);
  const [reached] = connectedComponents(sites, links, new Set(Object.keys(cuts)));
  return isFlow && reached!.length === 1;
}

/** Adapts one replica's value label to its service. `short` is true if there is no room for a second line. */
export function serviceSign(
  speech: FlowWords,
  slice: RunSummary,
  sign: SignModel,
  short: boolean,
): SignModel {
  const { words, says, scenario } = speech;
  const looked = focusOf(scenario);
  const described = (next: SignModel, value: string): SignModel => ({
    ...next,
    label: words.map.sign({
      ...next,
      place: short ? next.shortName : next.name,
      value,
      leads: next.leads,
    }),
  });
  const own = slice.serviceSigns?.[sign.host];
  if (!own) {
    if (!looked.addsUp || looked.kept !== 'rupees') return sign;
    const note = ownerOf(speech, looked.key);
    // An account changed by multi-step payments is not a register, so its staleness is not measured.
    const stale = sign.stale && !looked.isBehindFlows;
    return described({ ...sign, stale, ...(!short && { note }) }, `${sign.value}, ${note}`);
  }
  const { room: _, age: __, ...rest } = sign;
  const { sign: named } = termsOf({ value: speech.text[`value.${own.service}`] });
  const format = named ?? (own.kept === 'rupees' ? rupees : count);
  const value = own.value === null ? '—' : format(own.value);
  const base = { ...rest, value, stale: false, isNegative: (own.value ?? 0) < 0 };
  if (own.kept !== 'unfinished') {
    const isAccount = own.key.startsWith(`${own.service}:`);
    const isPersonal = named && scenario.clients.some(({ key }) => key === own.key);
    const note = isAccount
      ? says.map.account(ownerOf(speech, own.key))
      : isPersonal
        ? ownerOf(speech, own.key)
        : placeName(words, own.service);
    const cutOff = isCutOff(scenario, slice, sign.host) && says.map.cutOff;
    return described(
      { ...base, isOtherService: true, ...(!short && { note }), ...(cutOff && { cutOff }) },
      [value, note, cutOff].filter(Boolean).join(', '),
    );
  }
  const note = says.map.unfinished;
  const name = placeName(words, sign.host);
  // A service with one replica always leads itself, which is not worth a tag.
  const { leads: ___, ...unled } = { ...base, leader: false };
  const isAlone = scenario.services[own.service]!.hosts.length === 1;
  const titled = {
    ...(isAlone ? unled : base),
    isFlow: true,
    name,
    shortName: short ? shortPlaceName(words, own.service) : name,
  };
  if (!short) return described({ ...titled, note }, `${value}, ${note}`);
  const small = described(
    { ...titled, value: `${value} ${note}`, room: ROOM },
    `${value}, ${note}`,
  );
  return { ...small, label: `${small.label} (${name})` };
}

export function serviceChips(
  { says, scenario }: FlowWords,
  chips: readonly ChipModel[],
): readonly ChipModel[] {
  const { settings, isFlow, isBehindFlows } = focusOf(scenario);
  // The labels would count the replicas of one shard only.
  if (shardsOf(scenario).length > 0) return [];
  if (isFlow) {
    // Label the partition's sides only if the payment service's own replicas are split.
    const parted = chips.filter(({ hosts }) => hosts.some((host) => settings.hosts.includes(host)));
    return parted.length > 1 ? parted : [];
  }
  // Only terminals and order books are known to go on without this service; a flow of the scenario's own may not.
  const keys = Object.values(scenario.services).flatMap((one) => Object.values(one.keys ?? {}));
  if (keys.some(({ flow }) => flow)) return chips;
  // A side without a quorum is shown as offline rather than refusing, because its payment services keep accepting
  // requests.
  const statement = { full: says.map.offline, brief: says.map.offline };
  return chips.map((chip) =>
    isBehindFlows && chip.statement ? { ...chip, statement, room: statement } : chip,
  );
}
