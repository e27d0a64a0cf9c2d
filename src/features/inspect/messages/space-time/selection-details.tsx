import { useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import type {
  DiagramSelection,
  MarkDetails,
  DiagramMessageDetails,
  DiagramStore,
  Diagram,
  DiagramMessage,
} from './diagram-store.ts';
import { fineMoment } from '../../../../i18n/format.ts';
import { personName } from '../../../../i18n/names.ts';
import { useActions } from '../../../../kit/context.ts';
import { Button, QuietButton } from '../../../../kit/buttons.tsx';
import { selectionKey, noteText, operationResultText } from './marks.ts';
import { contentsText, endsText, fateText, shortText } from './message-text.ts';
import { byId, endName, operationNameById } from './text-context.ts';
import type { OperationsById, DiagramTextContext } from './text-context.ts';

interface Props {
  readonly tongue: DiagramTextContext;
  readonly weave: DiagramStore;
}

/** One-sentence summary of the selected diagram item, announced whenever the selection changes. */
function leadText(context: DiagramTextContext, details: MarkDetails): string {
  switch (details.kind) {
    case 'message':
      return contentsText(context, details);
    case 'operation':
      return `${operationResultText(context, details.operation)}.`;
    case 'note':
      return noteText(context, details.note);
  }
}

export function SelectedMarkDetails({
  woven: diagram,
  ...props
}: Props & { readonly woven: Diagram | null }) {
  const lead = useRef<HTMLParagraphElement>(null);
  const details = diagram?.details ?? null;
  const key = diagram?.sight.chosen ? selectionKey(diagram.sight.chosen) : null;
  // Remember the initial selection, so that only later ones scroll the details into view.
  const [initialSelection] = useState(() => props.weave.store.getState().chosen);
  const before = useRef(initialSelection && selectionKey(initialSelection));
  // On small screens the details are below the diagram, so scroll to them when an item is selected.
  const isHere = diagram !== null;
  useEffect(() => {
    if (!isHere) return;
    if (key !== null && key !== before.current) {
      lead.current?.scrollIntoView?.({ block: 'nearest' });
    }
    before.current = key;
  }, [isHere, key]);
  return (
    <section className="st-told">
      <p className="panel-lead" aria-live="polite" ref={lead}>
        {details && leadText(props.tongue, details)}
      </p>
      {details && <Details {...props} told={details} />}
    </section>
  );
}

function Details({ told: details, ...props }: Props & { readonly told: MarkDetails }) {
  if (details.kind === 'message') return <MessagePart {...props} told={details} />;
  const [at, operation] =
    details.kind === 'operation'
      ? [details.operation.invokedAt, details.operation.id]
      : [details.note.time, details.note.lines.flatMap(({ operations }) => operations)[0]?.id ?? 0];
  return (
    <>
      <Buttons {...props} at={at} operation={operation} />
      <Legend tongue={props.tongue} />
    </>
  );
}

function MessagePart({
  told: details,
  tongue: context,
  weave: diagramStore,
}: Props & { readonly told: DiagramMessageDetails }) {
  const { says: strings } = context;
  const { message, chain, earlier, led } = details;
  const operations = byId(details.operations);
  const links = { tongue: context, weave: diagramStore, operations };
  return (
    <>
      <p>{fateText(context, message)}</p>
      <Buttons
        tongue={context}
        weave={diagramStore}
        at={message.sentAt}
        operation={message.serves}
      />
      <h3>{strings.why}</h3>
      <ol className="st-chain">
        <li>{rootCauseText(context, details, operations)}</li>
        {earlier > 0 && <li>{strings.began.earlier({ n: earlier })}</li>}
        {chain.map((link) => (
          <Link key={link.id} {...links} message={link} />
        ))}
        <li aria-current="true">
          <b>{endsText(context, message)}</b>
          <small>{shortText(context, operations, message)}</small>
        </li>
      </ol>
      <h3>{strings.led}</h3>
      {led.length === 0 ? (
        <p className="second">{strings.ledNone}</p>
      ) : (
        <ul className="st-chain">
          {led.map((link) => (
            <Link key={link.id} {...links} message={link} />
          ))}
        </ul>
      )}
      <Legend tongue={context} />
    </>
  );
}

function Legend({ tongue: { says: strings } }: Pick<Props, 'tongue'>) {
  return (
    <p className="second">
      {strings.legend} <span className="st-term">({strings.term})</span>
    </p>
  );
}

function Buttons({
  tongue: { says: strings },
  weave: diagramStore,
  at,
  operation,
}: Props & { readonly at: number; readonly operation: number }) {
  const actions = useActions();
  const only = diagramStore.store.getState().operation === operation;
  return (
    <div className="panel-buttons">
      <Button onClick={() => actions.look(at)}>{strings.go}</Button>
      {operation !== 0 && !only && (
        <QuietButton onClick={() => diagramStore.set({ operation })}>{strings.only}</QuietButton>
      )}
      <QuietButton onClick={() => diagramStore.set({ chosen: null })}>
        {strings.release}
      </QuietButton>
    </div>
  );
}

function Link({
  message,
  tongue: context,
  weave: diagramStore,
  operations,
}: Props & { readonly message: DiagramMessage; readonly operations: OperationsById }): ReactNode {
  const chosen: DiagramSelection = { kind: 'message', id: message.id };
  return (
    <li>
      <button type="button" className="st-link" onClick={() => diagramStore.set({ chosen })}>
        <b>{endsText(context, message)}</b>{' '}
        <span className="st-time">{fineMoment(message.sentAt)}</span>
        <small>{shortText(context, operations, message)}</small>
      </button>
    </li>
  );
}

function rootCauseText(
  context: DiagramTextContext,
  details: DiagramMessageDetails,
  operations: OperationsById,
): string {
  const { began } = context.says;
  const { beginning } = details;
  if (!beginning) return began.unknown;
  switch (beginning.kind) {
    case 'boot':
      return began.boot({ place: endName(context, beginning.slot) });
    case 'timer': {
      const [name] = beginning.timer.split('/');
      const text = began.timers[name as keyof typeof began.timers];
      return text({ place: endName(context, beginning.slot) });
    }
    case 'attempt': {
      const record = operations.get(beginning.id);
      if (!record) return operationNameById(context, operations, beginning.id);
      const who = personName(context.words, context.scenario.clients[record.client]?.id ?? '');
      const what = operationNameById(context, operations, beginning.id);
      const started = began[record.byHand ? 'hand' : 'workload'];
      const text = started({ who, what, at: record.invokedAt });
      return beginning.attempt === 0
        ? text
        : `${text} ${began.again({ n: beginning.attempt + 1 })}`;
    }
  }
}
