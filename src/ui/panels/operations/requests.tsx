/** The requests behind one figure, each with its outcome, what was wrong and what was expected. */
import { useState } from 'react';
import type { JudgedRequest, RequestFilter, RequestList } from '../../../engine/internal.ts';
import { loadProof } from '../../../i18n/catalogues.ts';
import { exactMoment, shortTime } from '../../../i18n/format.ts';
import { personName, placeName } from '../../../i18n/names.ts';
import type { ProofMessages } from '../../../i18n/proof/en.ts';
import { LinkButton } from '../../base/buttons.tsx';
import { useApp, useMessages, useShell } from '../../base/context.ts';
import { usePanelChunk } from '../../base/lazy.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { useWanted } from '../../base/system.ts';
import { askedHost } from '../../text/client-location.ts';
import { windowName } from '../../text/outcomes.ts';
import { ticketText } from '../../text/phone-text.ts';
import { sideName } from '../../text/sides.ts';
import { askedText } from './operations.tsx';
import { requestFinding } from './request-finding.ts';

const ROWS = 50;

/** Asks the worker once for each `query`, and keeps the previous list until it answers. */
function useRequestList(query: string): RequestList | undefined {
  const [kept, keep] = useState<{ query: string; list: RequestList }>();
  const results = useApp((state) => state.timelineResults?.requests);
  // What the store held at first may answer the same query about another run.
  const [earlier] = useState(results);
  const list = results === earlier ? undefined : results?.[query];
  if (list && kept?.query !== query) keep({ query, list });
  useWanted(kept?.query === query ? [] : [query]);
  return kept?.list;
}

export function FigureRequests({ filter }: { readonly filter: RequestFilter }) {
  const { words, app } = useShell();
  const text = usePanelChunk(loadProof);
  // The list is of the moment of the press, so that it matches the figure and holds still while the run plays.
  const [{ slice, scenario, showWholeRun }] = useState(app.store.getState);
  const { figure, wholeRun = showWholeRun } = filter;
  const [limit, setLimit] = useState(ROWS);
  const list = useRequestList(
    JSON.stringify({ requestsOf: { ...filter, wholeRun, limit }, at: slice.time }),
  );
  if (!text) return null;
  const side = slice.outcomes.sides.find(({ id }) => id === filter.side);
  const site = scenario.sites[filter.place ?? -1];
  const counted = figure === 'availability' || figure === 'latency' ? 'requests' : figure;
  const lead = list && [
    words.outcomes.count[counted]({ n: list.total }),
    side && sideName(words, scenario, [side.name]),
    site && placeName(words, site.id),
    windowName(words, list.window, slice.time, wholeRun),
  ];
  const rest = list ? list.total - list.requests.length : 0;
  return (
    <Panel title={text.requests.title}>
      <p className="second" aria-live="polite">
        {lead?.filter(Boolean).join(' · ')}
      </p>
      {list && list.total > 0 && (
        <div className="table-place">
          <table>
            <thead>
              <tr>
                <th scope="col">{words.operations.who}</th>
                <th scope="col">{words.operations.asked}</th>
                <th scope="col">{text.requests.outcome}</th>
              </tr>
            </thead>
            <tbody>
              {list.requests.map((request, row) => (
                <RequestRow key={row} says={text} request={request} />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {rest > 0 && (
        <LinkButton onClick={() => setLimit(limit + ROWS)}>
          {words.operations.earlier({ n: Math.min(ROWS, rest), of: rest })}
        </LinkButton>
      )}
    </Panel>
  );
}

function RequestRow({
  says,
  request,
}: {
  readonly says: ProofMessages;
  readonly request: JudgedRequest;
}) {
  const words = useMessages();
  const scenario = useApp((state) => state.scenario);
  const { client, record, outcome, dueAt } = request;
  const reply = record?.outcome && ticketText(words, record, askedHost(scenario, record));
  return (
    <tr>
      <th scope="row">
        {personName(words, scenario.clients[client]?.id ?? '')} <small>{exactMoment(dueAt)}</small>
      </th>
      <td>
        {askedText(words, says, request)}{' '}
        {reply && (
          <small>
            {record.outcome === 'ok' && record.op.f === 'read'
              ? `→ ${reply.tail}`
              : `${reply.head}: ${reply.tail}`}
          </small>
        )}
      </td>
      <td>
        <b>{says.requests.names[outcome]}</b>
        {reply && ` · ${shortTime(record.finishedAt - dueAt)}`}{' '}
        <small>{requestFinding(words, says, scenario, request)}</small>
      </td>
    </tr>
  );
}
