import type { CSSProperties } from 'react';
import { useShallow } from 'zustand/shallow';
import type { Phone as PhoneState, State } from '../../app/state/state.ts';
import { personInitial, personName } from '../text/names.ts';
import { useApp, useShell, useMessages } from '../kit/context.ts';
import { hasFlows } from '../wording/has-flows.ts';
import { displayValueText, signText } from '../kit/value-text.ts';
import { ageText, isUnanswered, ticketText, type PhoneResultText } from '../wording/phone-text.ts';
import { OutcomeMark } from '../kit/icons/icons.tsx';
import type { MarkKind } from '../kit/icons/icons.tsx';
import { judgedMark, phoneAnswer } from '../wording/phone-answer.ts';
import type { PhoneAnswer } from '../wording/phone-answer.ts';
import { askedHost, whereIs, sideOfClient } from '../wording/client-location.ts';
import { inLesson, inOpening } from '../../app/player/guided.ts';

export interface PhoneProps {
  readonly phone: PhoneState;
  readonly index: number;
}

/** The displayed result of a client's last operation, marked if it is a stale read or a write that was rolled back. */
export function useTicket({
  lastOperation,
  displayValue,
  judged,
}: PhoneState): PhoneResultText | null {
  const words = useMessages();
  const host = useApp(({ scenario }) => (lastOperation ? askedHost(scenario, lastOperation) : ''));
  const isUndone = useApp(({ summary }) =>
    summary.lostWrites.some(
      ({ version, cause }) => version === lastOperation?.id && cause === 'rollback',
    ),
  );
  // A write on the losing branch of a log is not undone while a live replica still holds it.
  const isHeld = useApp(({ summary: { wholeRun } }) => wholeRun.atRisk === wholeRun.lostWrite);
  const { undone, atRisk, wasConfirmed } = words.outcome;
  const headline = isHeld ? atRisk : undone;
  if (isUndone) return { mark: 'failed', headline, detail: wasConfirmed, refusedBy: null };
  const ticket = lastOperation && ticketText(words, lastOperation, host, displayValue);
  return ticket?.mark === 'checked' && judged?.outcome === 'staleRead'
    ? { ...ticket, mark: 'stale', headline: words.outcome.stale }
    : ticket;
}

/** What replaces "Paid" once that payment is lost. Null for any other result. */
export function useLoss(phone: PhoneState): PhoneResultText | null {
  const { outcome: text } = useMessages();
  const { lastOperation } = phone;
  const ticket = useTicket(phone);
  const isLost = useApp(({ summary }) =>
    summary.lostWrites.some(({ version }) => version === lastOperation?.id),
  );
  if (!isLost || !lastOperation || ticket?.mark !== 'paid') return null;
  return { mark: 'failed', headline: text.lost, detail: text.wasConfirmed, refusedBy: null };
}

/** The mark of a ticket, which is a tick only if the answer was right and the screen does not contradict it. */
export function TicketMark({
  phone,
  mark,
}: {
  readonly phone: PhoneState;
  readonly mark: MarkKind;
}) {
  // The opening has no meter, so it names no balance that a phone could contradict.
  const kind = useApp((state) =>
    judgedMark(phone, mark, inOpening(state) ? undefined : state.summary.expectedBalance),
  );
  return <OutcomeMark kind={kind} />;
}

/** The phone's last answer with the engine's verdict on it. Null until the phone has sent a request. */
export function usePhoneAnswer(phone: PhoneState): PhoneAnswer | null {
  const words = useMessages();
  const ticket = useTicket(phone);
  const loss = useLoss(phone);
  const shouldBe = useApp(useShallow(({ summary }) => summary.expectedBalance));
  return ticket && phoneAnswer(words, phone, loss ?? ticket, shouldBe);
}

/** Drops a phone's opening balance where it would contradict the map: under traffic on its wallet, and in a lesson. */
export function useDisplayedPhone(phone: PhoneState): PhoneState {
  const isShared = useApp(({ scenario: { crowd } }) => crowd?.key === phone.key && crowd.size > 0);
  const isLesson = useApp(inLesson);
  return (isShared || isLesson) && phone.repliedAt === 0
    ? { ...phone, balance: null, repliedAt: null, staleFor: null }
    : phone;
}

/** True if the phones are cards side by side. Other data than a wallet needs the width of a row. */
export function useCards(): boolean {
  const { system, valueKind = 'rupees' } = useShell();
  // A lesson asks for a check as often as for a payment.
  const needsRows = useApp((state) => hasFlows(state) || inLesson(state));
  return !system && valueKind === 'rupees' && !needsRows;
}

export function usePhone(phone: PhoneState) {
  const words = useMessages();
  const [place, pattern, seconds] = useApp(
    useShallow((state) => [
      whereIs(words, state, phone.client).place,
      sideOfClient(state, phone.client)?.sideColour,
      // Round to whole seconds, so that the client's panel re-renders once a second, not on every frame.
      Math.floor((state.playhead - (phone.asOf ?? phone.repliedAt ?? 0)) / 1_000_000),
    ]),
  );
  const clientName = personName(words, phone.client);
  const ticket = useTicket(phone);
  const style = (pattern && { '--side': `var(--group-${pattern})` }) as CSSProperties | undefined;
  return {
    name: clientName,
    place,
    style,
    seconds,
    ticket,
    label: words.phone.of({ clientName, place }),
  };
}

/** A short name can be its own initial, as Ravi's is in Hindi. Beside that name, the badge does not repeat it. */
export function ClientBadge(props: { readonly client: string; readonly isAlone?: boolean }) {
  const { client, isAlone } = props;
  const words = useMessages();
  const initial = personInitial(words, client);
  const square = useApp(
    ({ summary }) => summary.phones.findIndex((phone) => phone.client === client) % 2 === 1,
  );
  return (
    <span className={`badge badge-${square ? 'square' : 'disc'}`} aria-hidden="true">
      {(isAlone || initial !== personName(words, client)) && initial}
    </span>
  );
}

/** Shows the age of a client's value. A client whose requests got no answer has none. */
export function ValueAge(props: {
  readonly phone: PhoneState;
  readonly seconds: number;
  readonly isCompact?: boolean;
}) {
  const {
    phone: { repliedAt, lastOperation },
    seconds,
  } = props;
  const { phone: text } = useMessages();
  if (repliedAt === null) return !lastOperation && <span>{text.notAsked}</span>;
  if (repliedAt > 0 && seconds < 1) return <span>{text.now}</span>;
  const age = { age: seconds * 1_000_000 };
  const short = repliedAt === 0 ? text.fromStartShort : text.agoShort(age);
  if (props.isCompact) return short;
  return (
    <span>
      <span className="only-wide">{repliedAt === 0 ? text.fromStart : text.ago(age)}</span>
      <span className="only-phone">{short}</span>
    </span>
  );
}

/** A refusal this old could be taken for the state of the system now. */
const OLD_RESULT = 3_000_000;

/** Says when a request went unanswered, once that lies in the past. A lesson gives the time of every request. */
export function ResultAge({ phone: { lastOperation: last } }: { readonly phone: PhoneState }) {
  const words = useMessages();
  const age = useApp((state) =>
    last && isUnanswered(last) && state.playhead - last.finishedAt >= OLD_RESULT && !state.guided
      ? ageText(words, last, state.playhead).replaceAll(' ', '\u00a0')
      : null,
  );
  return age && <small className="result-age"> {age}</small>;
}

export function Balance({
  phone,
  name: clientName,
}: {
  readonly phone: PhoneState;
  readonly name: string;
}) {
  const words = useMessages();
  const { app } = useShell();
  const { balance, displayValue } = phone;
  if (balance === null) return <b>—</b>;
  const reply = displayValueText(words, displayValue, balance);
  const label = words.phone.behindBalance({ clientName, balance });
  return (
    <button
      type="button"
      className="number"
      // Longer amounts get a smaller font, so that the buttons beside them do not move.
      style={{ '--letters': reply.length } as CSSProperties}
      // Use `label` as the `aria-label` only if it contains the visible text. Otherwise use it as the `title`.
      {...{ [displayValue || !label.includes(reply) ? 'title' : 'aria-label']: label }}
      onClick={() =>
        app.actions.openPanel('operations', behindBalance(phone, app.store.getState()))
      }
    >
      {displayValue ? (
        <>
          <span className="only-wide">{reply}</span>
          <span className="only-phone">{signText(words, displayValue, balance)}</span>
        </>
      ) : (
        reply
      )}
    </button>
  );
}

/** Finds the operation that returned the client's displayed balance. Returns `[id]`, or `[]` if there is none. */
function behindBalance(phone: PhoneState, { scenario, summary }: State): readonly number[] {
  const reply = summary.operations.findLast(
    (operation) =>
      scenario.clients[operation.client]?.id === phone.client &&
      operation.outcome !== null &&
      operation.finishedAt === phone.repliedAt,
  );
  return reply ? [reply.id] : [];
}
