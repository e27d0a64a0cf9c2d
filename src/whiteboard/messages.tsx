/** The buttons that deliver or drop the whiteboard's undelivered messages. */
import type { CSSProperties, MouseEvent } from 'react';
import type { WaitingMessage } from './model.ts';
import { Button, QuietButton } from '../ui/kit/buttons.tsx';
import { Dropdown } from '../ui/kit/popup/dropdown.tsx';
import { useBoard } from './context.ts';
import { messageLabelParts } from './labels.ts';
import { useFocusNextDeliverButton } from './use-deliver-focus.ts';

export function MessageRow(props: {
  readonly message: WaitingMessage;
  readonly style?: CSSProperties;
}) {
  const context = useBoard();
  const { board, text, view } = context;
  const { id, name, blockedBy } = props.message;
  const parts = messageLabelParts(context, props.message);
  const point = (pointedMessage: number | null) => () => board.store.setState({ pointedMessage });
  const events = {
    onPointerEnter: point(id),
    onPointerLeave: point(null),
    onFocus: point(id),
    onBlur: point(null),
  };
  const notePress = useFocusNextDeliverButton();
  const deliver = (press: MouseEvent<HTMLElement>): void => {
    notePress(press);
    board.act({ kind: 'deliver', message: name });
  };
  if (view.offers.isFull) return null;
  return (
    <div className="board-message" style={props.style}>
      {blockedBy ? (
        <span>{text.blocked[blockedBy](parts)}</span>
      ) : (
        <Button {...events} data-delivers onClick={deliver}>
          {text.deliver(parts)}
        </Button>
      )}
      {!view.puzzle && (
        <QuietButton
          {...events}
          aria-label={text.drop(parts)}
          onClick={() => board.act({ kind: 'drop', message: name })}
        >
          {text.dropShort}
        </QuietButton>
      )}
    </div>
  );
}

/**
 * A dropdown for the messages that do not get their own row. A message goes here if its request has
 * already ended, or if there is no room for its row.
 */
export function MessageOverflowMenu(props: {
  readonly messages: readonly WaitingMessage[];
  readonly label?: string;
  readonly style?: CSSProperties;
}) {
  const { text, view } = useBoard();
  const { messages } = props;
  if (messages.length === 0 || view.offers.isFull) return null;
  const label = text[messages.every(({ isLate }) => isLate) ? 'late' : 'more']({
    count: messages.length,
  });
  return (
    <div className="board-more" style={props.style}>
      <Dropdown
        className=""
        label={props.label ?? label}
        placement={{ preferredSides: ['bottom-end', 'top-end'] }}
      >
        {messages.map((message) => (
          <MessageRow key={message.id} message={message} />
        ))}
      </Dropdown>
    </div>
  );
}
