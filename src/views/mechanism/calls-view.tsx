/** The lanes view where clients ask a flow: the phone's lane, and one for each call with its commit or compensation. */
import { sum } from 'd3-array';
import type { Micros, Trail, TrailCall } from '../../engine/internal.ts';
import { rupees, shortTime } from '../../i18n/format.ts';
import { personName } from '../../i18n/names.ts';
import { useApp } from '../../kit/context.ts';
import type { MarkKind } from '../../kit/icons/icons.tsx';
import { paymentText, ticketOf } from '../../wording/flow-text.ts';
import { useFlowWords, useTrail } from '../../wording/use-flows.ts';
import { longestFlowIn, trailSteps } from './call-steps.ts';
import type { Labels, Tone } from './labels.ts';
import { Bar, Frame, RowName } from './parts.tsx';
import './lanes.css';

const TONES: Readonly<Record<MarkKind, Tone>> = {
  paid: 'ok',
  checked: 'ok',
  stale: 'bad',
  failed: 'bad',
  declined: 'plain',
  pending: 'wait',
  sent: 'active',
};

/** Calls take milliseconds and their retries seconds, so the axis grows with the cube root of each gap. */
function timingOf({ operation, calls, heard, lateReply }: Trail, now: Micros) {
  const { invokedAt, finishedAt, outcome } = operation;
  const answeredAt =
    outcome === null || outcome === 'unknown' ? (lateReply === null ? now : heard!.at) : finishedAt;
  const spans = new Map(
    calls.map(({ name, askedAt, answer, retryAt, silentAt }) => {
      const followUp = calls.find(({ of }) => of === name);
      const end = answer?.at ?? followUp?.askedAt ?? (retryAt === null ? silentAt : null) ?? now;
      return [name, [askedAt, end]] as const;
    }),
  );
  const times = [invokedAt, answeredAt, ...[...spans.values()].flat()].toSorted((a, b) => a - b);
  const lengthTo = (time: Micros) =>
    sum(times, (one, at) => (at > 0 && one <= time ? Math.cbrt(one - times[at - 1]!) : 0));
  const share = (time: Micros) => lengthTo(time) / (lengthTo(Infinity) || 1);
  return {
    phone: { from: 0, to: share(answeredAt) },
    waited: answeredAt - invokedAt,
    of: (name: string) => ({ from: share(spans.get(name)![0]), to: share(spans.get(name)![1]) }),
  };
}

function Money({ labels, inFlight }: { readonly labels: Labels; readonly inFlight: number }) {
  const { balanced, onHold, notCredited, notDebited } = labels.text.lanes;
  const held = useApp(({ summary }) => summary.flows?.onHold ?? 0);
  const moved = inFlight - held;
  if (inFlight === 0) return balanced;
  const parts = [
    held > 0 && onHold(rupees(held)),
    moved !== 0 && (moved > 0 ? notCredited : notDebited)(rupees(Math.abs(moved))),
  ];
  return <b data-tone={inFlight > 0 ? 'wait' : 'bad'}>{parts.filter(Boolean).join('; ')}</b>;
}

const MAX_RETRIES = 4;
/** The share of a phone's track that a note needs. */
const NOTE_WIDTH = 0.35;

/** A call with its retries, which are spread evenly, and a tick for each time that it took effect. */
function Call(props: {
  readonly call: TrailCall;
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  /** Says that the call took effect, and that no reply came. */
  readonly note: string | false;
  /** Says why the call did not arrive. It stays after the repair, when the map no longer shows it. */
  readonly cause: string | false;
}) {
  const { call, from, to, tone, note, cause } = props;
  const at = (share: number) => from + share * (to - from);
  const retries = Math.min(MAX_RETRIES, Math.max(0, call.attempts - 1));
  const isRepeated = !!call.repeats && call.of === undefined;
  if (note)
    return (
      <>
        <Bar from={from} to={at(0.1)} tone="ok" />
        <Bar
          from={at(0.1)}
          to={to}
          tone={call.answer ? tone : 'wait'}
          note={note}
          isShort={to - from < NOTE_WIDTH}
        />
      </>
    );
  return (
    <>
      {cause && (
        <small className="lanes-cause" data-tone="bad" style={{ right: `${100 * (1 - to)}%` }}>
          {cause}{' '}
        </small>
      )}
      {Array.from({ length: retries }, (_, n) => (
        <Bar
          key={n}
          from={at(n / (retries + 1))}
          to={at((n + 1) / (retries + 1))}
          tone="wait"
          isMinor={retries > 1}
        />
      ))}
      <Bar
        from={at(retries / (retries + 1))}
        to={isRepeated ? at((retries + 0.5) / (retries + 1)) : to}
        tone={isRepeated ? 'ok' : tone}
      />
      {isRepeated && (
        <Bar from={at((retries + 0.5) / (retries + 1))} to={to} tone="bad" symbol="ok" />
      )}
    </>
  );
}

function PhoneLane(props: {
  readonly labels: Labels;
  readonly flowText: NonNullable<ReturnType<typeof useFlowWords>>;
  readonly trail: Trail;
  readonly timing: ReturnType<typeof timingOf>;
  readonly ticket: NonNullable<ReturnType<typeof ticketOf>>;
}) {
  const { flowText, trail, timing, ticket } = props;
  const { text, words, scenario } = props.labels;
  return (
    <li>
      <RowName
        name={personName(words, scenario.clients[trail.operation.client]!.id)}
        detail={paymentText(flowText, trail)}
        isPlain
      />
      <span className="mechanism-track">
        <Bar
          {...timing.phone}
          {...(trail.operation.outcome === 'unknown' && { note: text.queue.places.pending })}
          tone={TONES[ticket.mark ?? 'sent']}
        />
      </span>
      <span className="mechanism-status">
        <span>
          {text.lanes.phone}: <b data-tone={TONES[ticket.mark ?? 'sent']}>{ticket.headline}</b>
          {trail.lateReply === null && ` · ${shortTime(timing.waited)}`}
        </span>
      </span>
    </li>
  );
}

export function CallsView({
  labels,
  unacknowledged = [],
  cutOff = [],
}: {
  readonly labels: Labels;
  readonly unacknowledged?: readonly number[];
  readonly cutOff?: readonly number[];
}) {
  const { text, scenario } = labels;
  const flowText = useFlowWords();
  const trail = useTrail();
  const now = useApp(({ summary }) => summary.time);
  const inFlight = useApp(({ summary }) => summary.flows?.inFlight ?? null);
  if (!flowText) return null;
  const longest = longestFlowIn(scenario);
  const steps = trailSteps(flowText, trail, longest && (trail?.table ?? longest), now);
  const columns = [...new Set(steps.map(({ column }) => column))].toSorted((a, b) => a - b);
  const timing = trail && timingOf(trail, now);
  const isUnacknowledged = (id: string) =>
    !!trail?.calls.some(({ name, call }) => name === id && unacknowledged.includes(call));
  const ticket = trail && ticketOf(flowText, trail);
  return (
    <Frame
      labels={labels}
      title={text.lanes.call}
      legend={text.lanes.callKey}
      summary={inFlight !== null && <Money labels={labels} inFlight={inFlight} />}
    >
      {!trail && steps.length === 0 && <p className="mechanism-empty">{text.lanes.none}</p>}
      <ul
        className="mechanism-rows lanes-view lanes-calls"
        data-dense={columns.length > 2 || undefined}
      >
        {timing && ticket && <PhoneLane {...{ labels, flowText, trail, timing, ticket }} />}
        {columns.map((column) => {
          const own = steps.filter((step) => step.column === column);
          return (
            <li key={column}>
              <RowName name={own[0]!.serviceId} />
              <span className="mechanism-track">
                {own.map(({ id, mark }) => {
                  const call = trail?.calls.find(({ name }) => name === id);
                  return (
                    timing &&
                    mark &&
                    call && (
                      <Call
                        key={id}
                        call={call}
                        {...timing.of(id)}
                        tone={mark === 'declined' && call.answer?.yes ? 'ok' : TONES[mark]}
                        note={isUnacknowledged(id) && flowText.text.trail.replyLost}
                        cause={cutOff.includes(call.call) && text.cutOff}
                      />
                    )
                  );
                })}
              </span>
              <span className="mechanism-status">
                {own.map(({ id, name, mark, state, details }) => (
                  <span key={id}>
                    {name}: <b data-tone={mark ? TONES[mark] : 'plain'}>{state}</b>
                    {id === own.at(-1)!.id &&
                      details
                        .filter(
                          (detail) =>
                            detail !== flowText.text.trail.replyLost || !isUnacknowledged(id),
                        )
                        .map((detail) => `, ${detail}`)}{' '}
                  </span>
                ))}
              </span>
            </li>
          );
        })}
      </ul>
    </Frame>
  );
}
