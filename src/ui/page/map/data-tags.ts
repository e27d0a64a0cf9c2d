/** The tags beside signs: each host's part of a sum, keys below zero, open calls, circuit breakers, money in flight. */
import { lookedAt } from '../../../store/run/looked.ts';
import type { Slice } from '../../../store/state/state.ts';
import { count, rupees } from '../../../words/format.ts';
import type { Tone } from '../../map/map-crowd.tsx';
import type { FlowWords } from '../../told/flow-text.ts';

export interface DataTag {
  readonly id: string;
  readonly host: string;
  readonly text: string;
  readonly tone: Tone;
}

const signed = (amount: number, isMoney: boolean): string =>
  (amount < 0 ? '−' : '+') + (isMoney ? rupees : count)(Math.abs(amount));

/** The value that the confirmed writes lead to, term by term; null: there are none. */
export function sumText(
  { words, scenario }: FlowWords,
  { contributions = {} }: Slice,
): string | null {
  const { settings, key, kept } = lookedAt(scenario);
  const first = settings.initial[key] ?? 0;
  const parts = Object.values(contributions);
  if (parts.length === 0) return null;
  const format = kept === 'rupees' ? rupees : count;
  const terms = parts.map((part) => `${part < 0 ? '−' : '+'} ${format(Math.abs(part))}`).join(' ');
  const sum = parts.reduce((all, part) => all + part, first);
  const left = first === 0 ? terms.replace(/^\+ /, '') : `${format(first)} ${terms}`;
  return `${left} = ${words.outcome.sees({ sees: sum })}`;
}

function flowTags(
  { says, scenario }: FlowWords,
  { flows, leader, serviceSigns = {} }: Slice,
): DataTag[] {
  if (!flows) return [];
  const { services, hosts } = scenario;
  const tags: DataTag[] = [];
  for (const { caller, callee, overdue, breaker } of flows.links) {
    const theirs = services[callee]?.hosts ?? [];
    const sites = new Set(hosts.filter(({ id }) => theirs.includes(id)).map(({ site }) => site));
    // A callee that is spread over the map has no one sign.
    const host = (sites.size === 1 ? theirs : services[caller]?.hosts)?.[0] ?? '';
    const id = `${caller} ${callee}`;
    if (breaker === 'open' || breaker === 'half-open')
      tags.push({ id: `${id} breaker`, host, text: `circuit breaker ${breaker}`, tone: 'bad' });
    if (overdue > 0) tags.push({ id, host, text: says.map.overdue(overdue), tone: 'wait' });
  }
  const { inFlight, unfinished } = flows;
  if (inFlight && leader !== null) {
    const isOpen = unfinished.some((n) => n !== null && n > 0);
    const about = inFlight < 0 ? 'surplus' : isOpen ? 'inFlight' : 'missing';
    const text = says.map[about](Math.abs(inFlight));
    tags.push({ id: 'money', host: leader, text, tone: about === 'inFlight' ? 'wait' : 'bad' });
  }
  const seen = new Set<string>();
  for (const [host, { service, key, kept, value }] of Object.entries(serviceSigns)) {
    if (kept === 'unfinished' || value === null || seen.has(service)) continue;
    seen.add(service);
    const change = value - (services[service]?.initial[key] ?? 0);
    if (change !== 0)
      tags.push({ id: service, host, text: signed(change, kept === 'rupees'), tone: 'plain' });
  }
  return tags;
}

export function dataTags(speech: FlowWords, slice: Slice): DataTag[] {
  const { map } = speech.says;
  const { kept, key } = lookedAt(speech.scenario);
  const parts = Object.entries(slice.contributions ?? {}).map(([host, amount]): DataTag => {
    const text = map.here(signed(amount, kept === 'rupees'));
    return { id: `part ${host}`, host, text, tone: 'plain' };
  });
  const lacking = Object.entries(slice.lacking ?? {}).map(([host, amount]): DataTag => {
    const text = kept === 'rupees' ? map.notDebited(amount) : map.lacks(count(amount));
    return { id: `lacks ${host}`, host, text, tone: 'wait' };
  });
  const below = Object.entries(slice.belowZero ?? {}).flatMap(([host, keys]): DataTag[] => {
    if (keys.length === 0) return [];
    const text =
      keys.length === 1 && keys[0] === key
        ? map.belowZero
        : map.keysBelowZero(keys.length, kept === 'rupees');
    return [{ id: `below ${host}`, host, text, tone: 'bad' }];
  });
  return [...flowTags(speech, slice), ...below, ...parts, ...lacking];
}
