/** What people may do with a key, by its kind of data, and whether an act says what its kind asks for. */
import { KINDS } from '../data/index.ts';
import type { ActField, ActForm } from '../data/record.ts';
import { unknown } from '../format/checks.ts';
import type { Refused } from '../format/checks.ts';
import { refused } from '../format/problem.ts';
import type { Change, Content, Fields, Key, Replacement } from '../model.ts';
import { kindsAmong } from './kinds.ts';
import type { Intervention, Scenario, ServiceSettings, Workload } from './types.ts';

const kindsOf = kindsAmong(KINDS);

/** Empty: people pay from it, and add to it. */
export const actsOf = (service: Pick<ServiceSettings, 'keys'>, key: Key): readonly ActForm[] =>
  kindsOf(service)(key).acts ?? [];

/** Whether versions of it merge: what holds of registers is then no question. */
export const mergesAt = (service: Pick<ServiceSettings, 'keys'>, key: Key): boolean =>
  kindsOf(service)(key).join !== undefined;

/** Whoever replaces what merges would leave others' changes out. */
const refusesWrites = (service: ServiceSettings, key: Key): boolean =>
  mergesAt(service, key) && !kindsOf(service)(key).mergesWrites;

/** Whether its versions are checked as a register's: not where they merge, or keep each change by itself. */
export const isRegisterAt = (service: Pick<ServiceSettings, 'keys'>, key: Key): boolean =>
  !mergesAt(service, key) && kindsOf(service)(key).told === undefined;

/** What a reader was shown: a number, or things in their order. */
export function readAs(
  service: Pick<ServiceSettings, 'keys'>,
  key: Key,
  content: Content,
): number | null | readonly string[] {
  const { show } = kindsOf(service)(key);
  return content.data === null || !show ? content.data : show(content).items;
}

/** Whom somebody can pay there: who can pay, too. */
export function payeesOf(service: ServiceSettings): readonly Key[] {
  const kindOf = kindsOf(service);
  return Object.keys(service.initial).filter((key) => kindOf(key).calls !== undefined);
}

/** Whether some of its keys keep each change by itself, as only a log can. */
export const needsLog = (service: ServiceSettings): boolean =>
  Object.keys(service.initial).some((key) => kindsOf(service)(key).told !== undefined);

/** Whether all its keys hold a plain number, which a person can tell in a machine's place. */
export const tellsNumbers = ({ keys = {} }: Pick<ServiceSettings, 'keys'>): boolean =>
  Object.keys(keys).length === 0;

/** `path`: where the change stands. */
export function checkChange(
  service: ServiceSettings,
  key: Key,
  change: Change | Replacement,
  path: string,
): Refused | null {
  const acts = actsOf(service, key);
  const { only } = kindsOf(service)(key);
  if (only?.some((kind) => kind === change.kind)) return null;
  const names = acts.length > 0 ? acts.map(({ name }) => name) : (only ?? ['pay', 'add']);
  const isAct = change.kind === 'act';
  const form = isAct ? acts.find(({ name }) => name === change.name) : undefined;
  if (form) {
    const { fields } = change as { fields: Fields };
    return checkFields(form, fields, payeesOf(service), `${path}.fields`);
  }
  const replaces = only !== undefined || (change.kind === 'set' && refusesWrites(service, key));
  // What only services ask for, nobody else does.
  const isClosed = acts.length === 0 && !only && kindsOf(service)(key).told !== undefined;
  if (!isAct && acts.length === 0 && !replaces && !isClosed) return null;
  const received = isAct ? change.name : change.kind;
  const parameters = { expected: isClosed ? 'check' : names.join(' | '), received };
  return refused('out-of-range', `${path}.${isAct ? 'name' : 'kind'}`, parameters);
}

/** The key or service that takes no such act, as a run that is read is judged; null: all take it. */
export function refusedBy(
  { clients, services }: Pick<Scenario, 'clients' | 'services'>,
  asked: Intervention,
): string | null {
  if (asked.kind === 'switch') return needsLog(services[asked.service]!) ? asked.service : null;
  if (asked.kind !== 'invoke' && asked.kind !== 'answer') return null;
  const name = clients.find(({ id }) => id === asked.client)?.service ?? '';
  const service = services[name];
  if (!service) return null;
  if (asked.kind === 'answer')
    return asked.tells === undefined || tellsNumbers(service) ? null : name;
  const { act } = asked;
  return act.kind === 'change' && checkChange(service, act.key, act.change, '') ? act.key : null;
}

function checkFields(
  { fields: known }: ActForm,
  fields: Fields,
  keys: readonly Key[],
  path: string,
): Refused | null {
  const stranger = Object.keys(fields).find((name) => !known.some((field) => field.name === name));
  if (stranger !== undefined) return refused('unknown-field', `${path}.${stranger}`);
  for (const field of known) {
    const at = `${path}.${field.name}`;
    if (!Object.hasOwn(fields, field.name)) return refused('missing', at);
    const received = fields[field.name]!;
    if (field.is === 'key' && typeof received === 'string') {
      if (keys.includes(received)) continue;
      return unknown('key', received, at);
    }
    const expected = misfit(field, received);
    if (expected === null) continue;
    return refused(typeof received === 'number' ? 'out-of-range' : 'wrong-type', at, {
      expected,
      received: typeof received === 'number' ? received : JSON.stringify(received),
    });
  }
  return null;
}

/** What a field takes, for who wrote something else; null: it fits. */
function misfit({ is }: ActField, value: string | number): string | null {
  if (is === 'text' || is === 'key')
    return typeof value === 'string' && value !== '' ? null : 'string';
  if (typeof value === 'string') return 'whole';
  const least = is === 'count' ? 1 : 0;
  return value >= least ? null : `>=${least}`;
}

/** A crowd pays and adds: of what holds more than a number it only reads, and what merges it never replaces. */
export function checkWorkload(
  service: ServiceSettings,
  workload: Workload,
  path: string,
): Refused | null {
  const { keys, readShare, blind = false, payees, change = 'pay', payMax, writesTime } = workload;
  if (writesTime && !blind)
    return refused('out-of-range', `${path}.blind`, { expected: 'true', received: 'false' });
  if (writesTime && payMax !== 0)
    return refused('out-of-range', `${path}.payMax`, { expected: '0', received: payMax });
  if (readShare === 1) return null;
  const takes = ({ name }: ActForm): boolean => payees !== undefined && name === 'pay-to';
  const bars = (forms: readonly ActForm[]): boolean => forms.length > 0 && !forms.some(takes);
  if (keys.some((key) => bars(actsOf(service, key))))
    return refused('out-of-range', `${path}.readShare`, { expected: '1', received: readShare });
  const only = keys.flatMap((key) => kindsOf(service)(key).only?.join(' | ') ?? []);
  const expected = only.find((kinds) => !kinds.includes(change));
  if (expected) return refused('out-of-range', `${path}.change`, { expected, received: change });
  const isKept = payees !== undefined || only.length > 0;
  const refuses = workload.removeShare ? mergesAt : refusesWrites;
  return blind && (isKept || keys.some((key) => refuses(service, key)))
    ? refused('out-of-range', `${path}.blind`, { expected: 'false', received: 'true' })
    : null;
}
