/**
 * Shows what a client cannot see: the calls between services for the selected payment and, with background
 * traffic, the load on them.
 */
import type { Trail } from '../../../engine/internal.ts';
import { focusOf } from '../../../store/run/focus.ts';
import { count } from '../../../i18n/format.ts';
import { placeName } from '../../../i18n/names.ts';
import { useActions, useApp } from '../../base/context.ts';
import { OutcomeMark, ToolIcon } from '../../base/icons/icons.tsx';
import { usePending } from '../../base/use-pending.ts';
import { callName, callState, trailName } from '../../text/flow-text.ts';
import type { FlowWords } from '../../text/flow-text.ts';
import { useCoarseTime, useFlowWords, useTrail } from '../../text/use-flows.ts';
import './trail.css';

/** Only the latest calls fit; the panel lists all. */
const MOST_CALLS = 4;

/** `overMap` is true on wide screens. On narrow ones this strip takes the place of the second client's row. */
export function TrailStrip({ overMap }: { readonly overMap: boolean }) {
  const speech = useFlowWords();
  const trail = useTrail();
  const { openPanel } = useActions();
  if (!speech) return null;
  const { says, scenario } = speech;
  const { service, isFlow } = focusOf(scenario);
  const hasCrowd =
    isFlow && scenario.clients.some((one) => one.workload && one.service === service);
  // A narrow screen fits either the calls or the load, so show the load if the payment made no calls.
  const showsCalls = !hasCrowd || (trail !== undefined && (overMap || trail.calls.length > 0));
  return (
    <section
      className={overMap ? 'trail only-wide' : 'trail only-phone'}
      aria-label={says.trail.title}
      data-map-overlay={overMap ? '' : undefined}
    >
      {showsCalls && (
        <div className="trail-calls">
          <p className="trail-title">
            {overMap ? says.trail.title : says.trail.titleShort}
            {trail && <b className="only-wide"> · {trailName(speech, trail)}</b>}
          </p>
          {trail ? <Calls speech={speech} trail={trail} /> : <p>{says.trail.idle}</p>}
        </div>
      )}
      {hasCrowd && (overMap || !showsCalls) && <Load speech={speech} />}
      <button type="button" aria-label={says.trail.open} onClick={() => openPanel('payments')}>
        <ToolIcon kind="onward" />
      </button>
    </section>
  );
}

function Calls({ speech, trail }: { readonly speech: FlowWords; readonly trail: Trail }) {
  const now = useCoarseTime();
  const { says, words } = speech;
  if (trail.calls.length === 0) {
    const isRefused = trail.operation.outcome === 'failed' || trail.stage === trail.table.onCancel;
    return <p>{isRefused ? says.trail.notBegun : trail.stage ? '…' : says.trail.notArrived}</p>;
  }
  return (
    <ol>
      {trail.calls.slice(-MOST_CALLS).map((call) => {
        const { mark, state, details } = callState(speech, call, now);
        return (
          <li key={call.call}>
            <OutcomeMark kind={mark} />
            <span>
              <b>{callName(speech, call)}</b>{' '}
              <span className="trail-detail">{placeName(words, call.service)}</span>
            </span>{' '}
            <small>
              {state}
              <span className="trail-detail">
                {details.map((detail) => ` · ${detail}`).join('')}
              </span>
            </small>
          </li>
        );
      })}
    </ol>
  );
}

/** A full bar stands for this count, or for the highest count shown if that is greater. */
const LEAST_SCALE = 100;

function Load({ speech: { says } }: { readonly speech: FlowWords }) {
  const flows = useApp(({ slice }) => slice.flows);
  const pending = usePending().now;
  const rows = (['requests', 'checks', 'pending'] as const).map((name) => ({
    name,
    n: name === 'pending' ? pending : (flows?.[name].length ?? 0),
  }));
  const scale = Math.max(LEAST_SCALE, ...rows.map(({ n }) => n));
  return (
    <ul className="trail-load" aria-label={says.map.load}>
      {rows.map(({ name, n }) => (
        <li key={name} data-load={name}>
          <b>{count(n)}</b> <span>{says.map[name]}</span>
          <i style={{ scale: `${n / scale} 1` }} />
        </li>
      ))}
    </ul>
  );
}
