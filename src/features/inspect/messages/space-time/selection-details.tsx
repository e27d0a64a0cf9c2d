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
import { contentsText, endsText, deliveryText, shortText } from './message-text.ts';
import { byId, endName, operationNameById } from './text-context.ts';
import type { OperationsById, DiagramTextContext } from './text-context.ts';
import { ANNOUNCED } from '../../../../kit/announced.ts';

interface Props {
  readonly textContext: DiagramTextContext;
  readonly diagramStore: DiagramStore;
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
  diagram,
  ...props
}: Props & { readonly diagram: Diagram | null }) {
  const lead = useRef<HTMLParagraphElement>(null);
  const details = diagram?.details ?? null;
  const key = diagram?.filter.selectedItem ? selectionKey(diagram.filter.selectedItem) : null;
  // Remember the initial selection, so that only later ones scroll the details into view.
  const [initialSelection] = useState(() => props.diagramStore.store.getState().selection);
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
      <p className="panel-lead" {...ANNOUNCED} ref={lead}>
        {details && leadText(props.textContext, details)}
      </p>
      {details && <Details {...props} details={details} />}
    </section>
  );
}

function Details({ details, ...props }: Props & { readonly details: MarkDetails }) {
  if (details.kind === 'message') return <MessagePart {...props} details={details} />;
  const [at, operation] =
    details.kind === 'operation'
      ? [details.operation.invokedAt, details.operation.id]
      : [details.note.time, details.note.lines.flatMap(({ operations }) => operations)[0]?.id ?? 0];
  return (
    <>
      <SelectionButtons {...props} time={at} operationId={operation} />
      <Legend textContext={props.textContext} />
    </>
  );
}

function MessagePart({
  details,
  textContext,
  diagramStore,
}: Props & { readonly details: DiagramMessageDetails }) {
  const { text } = textContext;
  const { message, causes, omittedCauseCount, effects } = details;
  const operations = byId(details.operations);
  const links = { textContext, diagramStore, operations };
  return (
    <>
      <p>{deliveryText(textContext, message)}</p>
      <SelectionButtons
        textContext={textContext}
        diagramStore={diagramStore}
        time={message.sentAt}
        operationId={message.serves}
      />
      <h3>{text.why}</h3>
      <ol className="st-chain">
        <li>{rootCauseText(textContext, details, operations)}</li>
        {omittedCauseCount > 0 && (
          <li>{text.began.earlier({ messageCount: omittedCauseCount })}</li>
        )}
        {causes.map((link) => (
          <Link key={link.id} {...links} message={link} />
        ))}
        <li aria-current="true">
          <b>{endsText(textContext, message)}</b>
          <small>{shortText(textContext, operations, message)}</small>
        </li>
      </ol>
      <h3>{text.led}</h3>
      {effects.length === 0 ? (
        <p className="second">{text.ledNone}</p>
      ) : (
        <ul className="st-chain">
          {effects.map((link) => (
            <Link key={link.id} {...links} message={link} />
          ))}
        </ul>
      )}
      <Legend textContext={textContext} />
    </>
  );
}

function Legend({ textContext: { text } }: Pick<Props, 'textContext'>) {
  return (
    <p className="second">
      {text.legend} <span className="st-term">({text.term})</span>
    </p>
  );
}

function SelectionButtons({
  textContext: { text },
  diagramStore,
  time,
  operationId: onlyOperation,
}: Props & { readonly time: number; readonly operationId: number }) {
  const actions = useActions();
  const only = diagramStore.store.getState().onlyOperation === onlyOperation;
  return (
    <div className="panel-buttons">
      <Button onClick={() => actions.seekAndPause(time)}>{text.go}</Button>
      {onlyOperation !== 0 && !only && (
        <QuietButton onClick={() => diagramStore.set({ onlyOperation })}>{text.only}</QuietButton>
      )}
      <QuietButton onClick={() => diagramStore.set({ selection: null })}>
        {text.release}
      </QuietButton>
    </div>
  );
}

function Link({
  message,
  textContext,
  diagramStore,
  operations,
}: Props & { readonly message: DiagramMessage; readonly operations: OperationsById }): ReactNode {
  const selection: DiagramSelection = { kind: 'message', id: message.id };
  return (
    <li>
      <button type="button" className="st-link" onClick={() => diagramStore.set({ selection })}>
        <b>{endsText(textContext, message)}</b>{' '}
        <span className="st-time">{fineMoment(message.sentAt)}</span>
        <small>{shortText(textContext, operations, message)}</small>
      </button>
    </li>
  );
}

function rootCauseText(
  context: DiagramTextContext,
  details: DiagramMessageDetails,
  operations: OperationsById,
): string {
  const { began } = context.text;
  const { origin } = details;
  if (!origin) return began.unknown;
  switch (origin.kind) {
    case 'boot':
      return began.boot({ place: endName(context, origin.slot) });
    case 'timer': {
      const [name] = origin.timer.split('/');
      const text = began.timers[name as keyof typeof began.timers];
      return text({ place: endName(context, origin.slot) });
    }
    case 'attempt': {
      const record = operations.get(origin.id);
      if (!record) return operationNameById(context, operations, origin.id);
      const clientName = personName(
        context.words,
        context.scenario.clients[record.client]?.id ?? '',
      );
      const operationName = operationNameById(context, operations, origin.id);
      const started = began[record.byHand ? 'hand' : 'workload'];
      const text = started({ clientName, operationName, startedAt: record.invokedAt });
      return origin.attempt === 0
        ? text
        : `${text} ${began.again({ attemptNumber: origin.attempt + 1 })}`;
    }
  }
}
