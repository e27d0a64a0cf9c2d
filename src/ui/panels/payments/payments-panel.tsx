import type { Scenario } from '../../../engine/index.ts';
import type { FlowsSeen, Trail } from '../../../engine/internal.ts';
import { enabledBugs } from '../../../store/run/fault-status.ts';
import { isServed } from '../../../engine/internal.ts';
import { count, moment } from '../../../i18n/format.ts';
import { placeName } from '../../../i18n/names.ts';
import { useApp } from '../../base/context.ts';
import { usePending } from '../../base/use-pending.ts';
import { FactTable, RowTable } from '../../base/facts.tsx';
import { usePanelChunk } from '../../base/lazy.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { callName, checksText, effectOf, ticketOf, trailName } from '../../text/flow-text.ts';
import type { FlowWords } from '../../text/flow-text.ts';
import { loadFlows, useCoarseTime, useFlowWords, useTrail } from '../../text/use-flows.ts';

/** Infers how a multi-step payment handles timeouts, from the service calls in its definition. */
function approachOf({ table: { calls, request }, operation }: Trail, scenario: Scenario) {
  // Return null if the scenario defines a custom payment `flow`, because its timeout handling cannot be inferred.
  const { keys = {} } = scenario.services[operation.service]!;
  if (request === 'pay' && Object.values(keys).some(({ flow }) => flow)) return null;
  const all = Object.values(calls);
  if (JSON.stringify(enabledBugs(scenario)).includes('gives-back-on-silence')) return 'hasty';
  if (all.some(({ act }) => act === 'settle')) return 'twoPhase';
  return all.some(({ act, of = '' }) => act === 'undo' && calls[of]?.act === 'give')
    ? 'saga'
    : 'retry';
}

export function PaymentsPanel() {
  const says = usePanelChunk(loadFlows)?.says;
  const speech = useFlowWords();
  const flows = useApp(({ slice }) => slice.flows);
  const trail = useTrail();
  if (!says) return null;
  const approach = speech && trail && approachOf(trail, speech.scenario);
  return (
    <Panel title={says.panel.title}>
      <p>
        {says.panel.pending} {approach && says.panel[approach]}
      </p>
      {speech && trail ? <Calls speech={speech} trail={trail} /> : <p>{says.trail.idle}</p>}
      {speech && flows && <Counts speech={speech} flows={flows} />}
    </Panel>
  );
}

function Calls({ speech, trail }: { readonly speech: FlowWords; readonly trail: Trail }) {
  const now = useCoarseTime();
  const { panel, trail: says } = speech.says;
  const rows = trail.calls.map((call) => ({
    id: call.call,
    cells: [
      `${placeName(speech.words, call.service)}: ${callName(speech, call)}`,
      moment(call.askedAt),
      count(call.attempts),
      call.answer
        ? `${call.answer.yes ? panel.yes : panel.no}, ${moment(call.answer.at)}`
        : panel.noReply,
      says.effects[effectOf(call)],
    ],
  }));
  const { head, tail } = ticketOf(speech, trail);
  return (
    <>
      <h3>{trailName(speech, trail)}</h3>
      <p>
        <b>{head}</b> {tail} {checksText(speech, trail, now)}
      </p>
      {rows.length > 0 && <RowTable caption={says.title} heads={panel.heads} rows={rows} />}
    </>
  );
}

function Counts({ speech, flows }: { readonly speech: FlowWords; readonly flows: FlowsSeen }) {
  const {
    words,
    says: { panel },
  } = speech;
  const operations = useApp(({ slice }) => slice.operations);
  const ended = operations.filter(({ op, outcome }) => op.f === 'update' && outcome !== null);
  const answered = ended.filter(isServed).length;
  const pending = usePending();
  const counts = [
    [panel.turnedAway, ended.filter(({ why }) => why === 'breaker-open').length],
    [panel.werePending, pending.ever],
    [panel.paidLate, flows.endedLate.ok],
    [panel.returnedLate, flows.endedLate.other],
    [panel.pendingNow, pending.now],
  ] as const;
  const hasOneCaller = new Set(flows.links.map(({ caller }) => caller)).size === 1;
  return (
    <>
      <h3>{panel.all}</h3>
      <FactTable
        caption={panel.all}
        facts={[
          [panel.answered, words.meters.ratio({ answered, of: ended.length })],
          ...counts.map(([label, n]) => [label, count(n)] as const),
        ]}
      />
      <RowTable
        caption={panel.links.join(', ')}
        heads={panel.links}
        rows={flows.links.map(({ caller, callee, overdue, breaker }) => ({
          id: `${caller} ${callee}`,
          cells: [placeName(words, hasOneCaller ? callee : caller), count(overdue), breaker ?? '—'],
        }))}
      />
    </>
  );
}
