/** Why somebody was not told, from what the engine found and nothing else: cable, copies, phones. */
import type { FoundViolation, NamedCut, OperationRecord } from '../../engine/index.ts';
import type { ProofMessages } from '../../words/load-proof.ts';
import { fibreName, placeName } from '../../words/names.ts';
import { clientName } from '../told/evidence.ts';
import type { Case } from '../told/evidence.ts';
import { amountAsked } from '../told/phone-text.ts';

/** Who missed what, and the two copies. */
interface Miss {
  readonly write: OperationRecord;
  readonly reader: OperationRecord;
  /** Host that answered, and the one that had the write. */
  readonly host: string | null;
  readonly holder: string | null;
}

/** Null where the engine could not name it. */
export function missedIn(all: Case, { cause }: FoundViolation): Miss | null {
  const write = all.operations.get(cause.missed ?? -1);
  const reader = all.operations.get(cause.reader ?? -1);
  if (!write || !reader) return null;
  // Replicas are numbered within the service that the operation is about.
  const hosts = all.scenario.services[reader.service]?.hosts ?? [];
  const hostOf = (replica: number | undefined) =>
    replica === undefined ? null : (hosts[replica] ?? null);
  return {
    write,
    reader,
    host: hostOf(cause.replica),
    holder: hostOf(cause.holder ?? cause.sender),
  };
}

const toldOf = (all: Case, { write, reader }: Miss) => ({
  who: clientName(all, write),
  amount: amountAsked(write),
  reader: clientName(all, reader),
});

export function causeText(says: ProofMessages, all: Case, violation: FoundViolation): string {
  const { cause: words } = says;
  const { cause } = violation;
  const missed = missedIn(all, violation);
  if (cause.kind === 'bug') return words.bug;
  if (!missed) return words.late;
  const { host } = missed;
  const told = toldOf(all, missed);
  if (cause.kind === 'cut') return cutText(says, all, violation, { ...missed, ...told });
  if (host === null) return words.raced(told);
  const at = { ...told, place: placeName(all.words, host) };
  if (cause.lease) return words.lease(at);
  if (cause.kind !== 'lag') return words[cause.kind](at);
  if (cause.waited) return words[cause.waited](at);
  const isOnItsWay = cause.flight !== undefined && cause.lag !== undefined;
  return isOnItsWay ? words.lag(at) : words.raced(told);
}

/** Both sides of a partition confirmed a write. Behind a one-way block, one side still hears the other. */
export function isSplitBrain(all: Case, violation: FoundViolation): boolean {
  const { kind, pair } = violation.cause;
  const missed = missedIn(all, violation);
  if (kind !== 'cut' || pair || !missed) return false;
  return [missed.write, missed.reader].every(
    ({ op, outcome }) => op.f !== 'read' && outcome === 'ok',
  );
}

/** The cause in a few words, beside the map that shows it. */
export function momentText(says: ProofMessages, all: Case, violation: FoundViolation): string {
  const missed = missedIn(all, violation);
  if (!missed?.host) return causeText(says, all, violation);
  const { kind, flight } = violation.cause;
  const told = { ...toldOf(all, missed), place: placeName(all.words, missed.host) };
  const fate = flight === undefined ? 'unsent' : kind === 'lag' ? 'flying' : 'died';
  return `${says.moment[fate](told)} ${says.moment.next(told)}`;
}

/** A message that died is told of only when one did; else who was kept from sending any. */
function cutText(
  { cause: says }: ProofMessages,
  all: Case,
  violation: FoundViolation,
  told: Pick<Miss, 'host' | 'holder'> & Parameters<ProofMessages['cause']['apart']>[0],
): string {
  const { cause } = violation;
  const { host, holder, ...who } = told;
  const { scenario, words } = all;
  if (cause.pair) {
    const [from, to] = cause.pair.map((at) => placeName(words, scenario.hosts[at]?.id ?? ''));
    return says.closed({ ...who, from: from!, to: to! });
  }
  if (host === null) return says.apart(who);
  const place = placeName(words, host);
  const fibres = fibresOf(all, violation).map((id) => fibreName(words, id));
  if (cause.flight !== undefined && fibres[0] !== undefined) {
    return says.died({ ...who, place, fibre: fibres[0] });
  }
  if (holder === null || fibres.length === 0) return says.apart(who);
  return says.unsent({ ...who, place, fibres, holder: placeName(words, holder) });
}

/** The cut cables a cause is about: the one a message died in, else those that parted the two copies. */
export function fibresOf(all: Case, violation: FoundViolation): readonly string[] {
  const { cause } = violation;
  const indices = cause.fibre === undefined ? (cause.cut ?? []) : [cause.fibre];
  const open = indices.flatMap((index) => all.scenario.fibres[index]?.id ?? []);
  if (cause.fibre !== undefined) return open;
  const { host = null, holder = null } = missedIn(all, violation) ?? {};
  const parts = (cut: NamedCut): boolean =>
    cut.fibres.every((fibre) => open.includes(fibre)) &&
    cut.groups.some(({ hosts }) => hosts.includes(holder ?? '') && !hosts.includes(host ?? ''));
  return all.scenario.cuts.find(parts)?.fibres ?? open;
}
