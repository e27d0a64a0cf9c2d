import type { Scenario, PaymentSnapshot } from '../../../engine/internal.ts';
import { enabledBugs } from '../../../app/run/fault-status.ts';
import { count, formatSimTime } from '../../../ui/text/format.ts';
import { placeName } from '../../../ui/text/names.ts';
import { useApp } from '../../../ui/kit/context.ts';
import { RowTable } from '../../../ui/kit/facts.tsx';
import {
  callName,
  statusPollText,
  callEffect,
  paymentStatusText,
  paymentLabel,
} from '../../../ui/wording/flow-text.ts';
import type { FlowTextContext } from '../../../ui/wording/flow-text.ts';
import {
  useCoarsePlayhead,
  useFlowWords,
  useFollowedPayment,
} from '../../../ui/wording/use-flows.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';

/**
 * Returns the approach that a multi-step payment takes to timeouts, such as a saga or two-phase
 * commit. It is inferred from the payment's service calls.
 */
function approachOf({ table: { calls, request }, operation }: PaymentSnapshot, scenario: Scenario) {
  // A scenario can define its own payment stages (`flow`). Their approach cannot be inferred, so
  // return null.
  const { keys = {} } = scenario.services[operation.service]!;
  if (request === 'pay' && Object.values(keys).some(({ flow }) => flow)) return null;
  const all = Object.values(calls);
  if (JSON.stringify(enabledBugs(scenario)).includes('gives-back-on-silence')) return 'hasty';
  if (all.some(({ act: intervention }) => intervention === 'settle')) return 'twoPhase';
  return all.some(
    ({ act: intervention, of = '' }) => intervention === 'undo' && calls[of]?.act === 'give',
  )
    ? 'saga'
    : 'retry';
}

/**
 * Lists the calls between services for the payment that the map is following. Renders nothing
 * unless the scenario has flows, which are requests handled in stages that call other services.
 */
export function PaymentCalls() {
  const flowContext = useFlowWords();
  const hasFlows = useApp(({ summary }) => Boolean(summary.flows));
  const isAskedFor = useApp(({ panel }) => panel === 'payments');
  const trail = useFollowedPayment();
  if (!flowContext || !hasFlows) return null;
  const {
    panel: text,
    trail: { idle },
  } = flowContext.text;
  const approach = trail && approachOf(trail, flowContext.scenario);
  return (
    <details className="payment-calls" open={isAskedFor}>
      <summary>{text.title}</summary>
      {linkGlossaryTerms(
        <p>
          {text.pending} {approach && text[approach]}
        </p>,
      )}
      {trail ? <Calls flowContext={flowContext} trail={trail} /> : <p>{idle}</p>}
    </details>
  );
}

function Calls({
  flowContext,
  trail,
}: {
  readonly flowContext: FlowTextContext;
  readonly trail: PaymentSnapshot;
}) {
  const now = useCoarsePlayhead();
  const { panel, trail: text } = flowContext.text;
  const rows = trail.calls.map((call) => ({
    id: call.call,
    cells: [
      `${placeName(flowContext.words, call.service)}: ${callName(flowContext, call, trail)}`,
      formatSimTime(call.askedAt),
      count(call.attempts),
      call.answer
        ? `${call.answer.yes ? panel.yes : panel.no}, ${formatSimTime(call.answer.at)}`
        : panel.noReply,
      text.effects[callEffect(call)],
    ],
  }));
  const { headline, detail } = paymentStatusText(flowContext, trail);
  return (
    <>
      <h3>{paymentLabel(flowContext, trail)}</h3>
      <p>
        <b>{headline}</b> {detail} {statusPollText(flowContext, trail, now)}
      </p>
      {rows.length > 0 && <RowTable caption={text.title} headers={panel.headers} rows={rows} />}
    </>
  );
}
