/** Shows whether each of the four session guarantees held, was violated or was never tested, per client. */
import { useEffect, useMemo, useRef } from 'react';
import type { SessionStatus } from '../../../engine/index.ts';
import type { Phone } from '../../../app/state/state.ts';
import { loadMeters } from '../../../i18n/meters/load.ts';
import type { MeterMessages } from '../../../i18n/meters/en.ts';
import { personName } from '../../../i18n/names.ts';
import { useShell, useMessages } from '../../../kit/context.ts';
import { usePanelChunk } from '../../../kit/lazy.ts';
import { evidenceContext, clientName } from '../../../wording/evidence.ts';
import type { EvidenceContext } from '../../../wording/evidence.ts';
import { OperationsLink } from '../../../views/meters/operations-link.tsx';
import { Heading } from '../heading.tsx';
import { useThrottledRun } from '../use-throttled-run.ts';
import { DISPLAYED_GUARANTEES } from '../../../views/meters/displayed.ts';
import './sessions.css';

type Guarantee = (typeof DISPLAYED_GUARANTEES)[number];
type Status = SessionStatus[Guarantee];
type Standing = 'held' | 'broken' | 'vacuous' | 'unknown';

export function sessionStatusOf({ violations, checked, undecided }: Status): Standing {
  if (violations > 0) return 'broken';
  if (checked === 0) return 'vacuous';
  return undecided > 0 ? 'unknown' : 'held';
}

/** Focuses the session guarantees section if the user got here by clicking a client's violation warning. */
function useFocusIfRequested() {
  const { screen } = useShell();
  const place = useRef<HTMLElement>(null);
  useEffect(() => {
    if (screen.getState().section !== 'promises') return;
    screen.setState({ section: 'none' });
    place.current?.focus();
    place.current?.scrollIntoView({ block: 'start' });
  }, [screen]);
  return place;
}

export function Sessions() {
  const meters = usePanelChunk(loadMeters);
  return meters && <Phones meters={meters} />;
}

function Phones({ meters }: { readonly meters: MeterMessages }) {
  const words = useMessages();
  const { scenario, slice } = useThrottledRun();
  const { operations, phones } = slice;
  const all = useMemo(
    () => evidenceContext(words, scenario, operations),
    [words, scenario, operations],
  );
  const place = useFocusIfRequested();
  if (phones.length === 0) return null;
  return (
    <section ref={place} tabIndex={-1} aria-label={meters.sessionsTerm}>
      <Heading term={meters.sessionsTerm}>{meters.sessions}</Heading>
      <p className="second">{meters.sessionsMean}</p>
      {phones.map((phone) => (
        <PhoneSession key={phone.client} all={all} meters={meters} phone={phone} />
      ))}
    </section>
  );
}

function PhoneSession({
  all,
  meters,
  phone,
}: {
  readonly all: EvidenceContext;
  readonly meters: MeterMessages;
  readonly phone: Phone;
}) {
  const words = useMessages();
  const who = personName(words, phone.client);
  const answers = [...all.operations.values()].filter(
    (one) =>
      all.scenario.clients[one.client]?.id === phone.client &&
      (one.outcome === 'ok' || one.outcome === 'declined'),
  );
  return (
    <div className="table-place sessions" data-client={phone.client}>
      <table>
        <caption>{who}</caption>
        <thead>
          <tr>
            <th scope="col">{meters.guarantee}</th>
            <th scope="col">{meters.standing}</th>
          </tr>
        </thead>
        <tbody>
          {DISPLAYED_GUARANTEES.map((guarantee) => {
            const status = phone.session[guarantee];
            const { says: text, term } = meters.guarantees[guarantee];
            return (
              <tr key={guarantee}>
                <th scope="row">
                  {term} <small>({text})</small>
                </th>
                <td className={`standing standing-${sessionStatusOf(status)}`}>
                  {standingText(meters, status)}
                  <Evidence all={all} meters={meters} who={who} status={status} />
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <OperationsLink n={answers.length} ids={() => answers.map(({ id }) => id)}>
        {meters.answersOf({ who, n: answers.length })}
      </OperationsLink>
    </div>
  );
}

function standingText(meters: MeterMessages, status: Status): string {
  const { checked, undecided, violations } = status;
  if (violations > 0) return meters.broken({ broken: violations, of: checked });
  return checked === 0 ? meters.vacuous : meters.held({ held: checked - undecided, of: checked });
}

function Evidence({
  all,
  meters,
  who,
  status,
}: {
  readonly all: EvidenceContext;
  readonly meters: MeterMessages;
  readonly who: string;
  readonly status: Status;
}) {
  const { first } = status;
  const blame = first && all.operations.get(first.blame);
  if (!first || !blame) return null;
  const involved = [first.expected, first.via ?? first.expected, first.returned, first.blame];
  const ids = [...new Set(involved)].filter((id) => all.operations.has(id));
  const other = all.operations.get(first.via ?? first.expected);
  const shown = blame.seen?.data;
  return (
    <small>
      {meters.evidence[first.guarantee]({
        who,
        at: first.time,
        shown: shown == null ? meters.nothing : all.words.outcome.sees({ sees: shown }),
        other: other ? clientName(all, other) : who,
      })}{' '}
      <OperationsLink n={ids.length} ids={() => ids}>
        {meters.show({ n: ids.length })}
      </OperationsLink>
    </small>
  );
}
