/** Shows the selected payment's calls between services, and the load from any background traffic. */
import type { FlowTable, Trail } from '../../engine/internal.ts';
import { focusOf } from '../../app/run/focus.ts';
import { count } from '../../i18n/format.ts';
import { useActions, useApp } from '../../kit/context.ts';
import { OutcomeMark, ToolIcon } from '../../kit/icons/icons.tsx';
import { usePending } from '../../kit/use-pending.ts';
import { trailName } from '../../wording/flow-text.ts';
import type { FlowWords } from '../../wording/flow-text.ts';
import { useCoarseTime, useFlowWords, useTrail } from '../../wording/use-flows.ts';
import { longestFlowIn, planOf, trailSteps } from './steps.ts';
import './trail.css';

/**
 * If a payment has at least this many steps, its progress strip also shows upcoming steps and gets its own row on a
 * narrow screen.
 */
const LONG_FLOW = 3;

/**
 * A progress strip that shows a payment's steps. On wide screens it overlays the map (`overMap`); on narrow ones it
 * replaces the second client's controls.
 */
export function TrailStrip({ overMap }: { readonly overMap: boolean }) {
  const flowContext = useFlowWords();
  const trail = useTrail();
  const { openPanel } = useActions();
  if (!flowContext) return null;
  const { text, scenario } = flowContext;
  const { service, isFlow } = focusOf(scenario);
  const longest = longestFlowIn(scenario);
  const isLong = longest !== undefined && planOf(longest).length >= LONG_FLOW;
  const hasCrowd =
    !isLong && isFlow && scenario.clients.some((one) => one.workload && one.service === service);
  // A narrow screen fits either a payment's service calls or the background load. Calls take priority.
  const showsCalls = !hasCrowd || (trail !== undefined && (overMap || trail.calls.length > 0));
  const plan = isLong ? (trail?.table ?? longest) : undefined;
  return (
    <section
      className={overMap ? 'trail only-wide' : 'trail only-phone'}
      aria-label={text.trail.title}
      data-map-overlay={overMap ? '' : undefined}
      data-long={isLong ? '' : undefined}
    >
      {showsCalls && (
        <div className="trail-calls">
          <p className="trail-title">
            {overMap ? text.trail.title : text.trail.titleShort}
            {trail && <b className="only-wide"> · {trailName(flowContext, trail)}</b>}
          </p>
          <Steps flowContext={flowContext} trail={trail} plan={plan} />
        </div>
      )}
      {hasCrowd && (overMap || !showsCalls) && <Load flowContext={flowContext} />}
      <button type="button" aria-label={text.trail.open} onClick={() => openPanel('payments')}>
        <ToolIcon kind="onward" />
      </button>
    </section>
  );
}

/**
 * Renders a payment's steps, one per column, with each step's commit or compensation below it. The DOM order stays
 * chronological.
 */
function Steps(props: {
  readonly flowContext: FlowWords;
  readonly trail: Trail | undefined;
  readonly plan: FlowTable | undefined;
}) {
  const { flowContext, trail, plan } = props;
  const now = useCoarseTime();
  const { text } = flowContext;
  const steps = trailSteps(flowContext, trail, plan, now);
  if (steps.length === 0) {
    if (!trail) return <p>{text.trail.idle}</p>;
    const isRefused = trail.operation.outcome === 'failed' || trail.stage === trail.table.onCancel;
    return <p>{isRefused ? text.trail.notBegun : trail.stage ? '…' : text.trail.notArrived}</p>;
  }
  return (
    <ol>
      {steps.map(({ id, column, role, mark, name, service, state, details }) => (
        <li key={id} data-role={role} data-mark={mark} style={{ gridColumn: column }}>
          {mark && <OutcomeMark kind={mark} />}
          <span>
            <b data-step={plan && column}>{name}</b>{' '}
            <span className="trail-service">{service}</span>
          </span>{' '}
          <small>
            <span className="trail-state">{state}</span>
            {details.map((detail) => (
              <span key={detail} className="trail-detail">
                <i> · </i>
                {detail}
              </span>
            ))}
          </small>
        </li>
      ))}
    </ol>
  );
}

/** The load bars are scaled to the largest count, or to this value if every count is smaller. */
const LEAST_SCALE = 100;

function Load({ flowContext: { text } }: { readonly flowContext: FlowWords }) {
  const flows = useApp(({ summary }) => summary.flows);
  const pending = usePending().now;
  const rows = (['requests', 'checks', 'pending'] as const).map((name) => ({
    name,
    n: name === 'pending' ? pending : (flows?.[name].length ?? 0),
  }));
  const scale = Math.max(LEAST_SCALE, ...rows.map(({ n }) => n));
  return (
    <ul className="trail-load" aria-label={text.map.load}>
      {rows.map(({ name, n }) => (
        <li key={name} data-load={name}>
          <b>{count(n)}</b> <span>{text.map[name]}</span>
          <i style={{ scale: `${n / scale} 1` }} />
        </li>
      ))}
    </ul>
  );
}
