/**
 * The interactive figures in which the reader drags a read along the time axis, to see which value
 * it returns.
 */
import { dialAxes } from '../../content/dials/dials.ts';
import type { DialRequest } from '../../model.ts';
import { duration, rupees } from '../../../ui/text/format.ts';
import { personName } from '../../../ui/text/names.ts';
import { Choice } from './choice.tsx';
import { percent } from './dial.ts';
import type { Dial, ViewProps } from './dial.ts';
import { Frame } from './frame.tsx';
import { consistencyOf, openingBalance, outcomeOf, requestOf, replyText } from './outcomes.ts';
import { Slider } from './slider.tsx';
import { RowNames, Timeline } from './timeline.tsx';

/**
 * Renders a timeline with a slider that moves the read of the last client in `readers`.
 * `announcing` is the first request whose response reveals the payment to a client. From its end
 * onwards, the old balance is stale.
 */
function DraggedRead(props: {
  readonly dial: Dial;
  readonly readers: readonly string[];
  readonly announcing: DialRequest;
}) {
  const { dial, readers, announcing } = props;
  const { host } = dial;
  const { dialText: text } = host;
  const result = dial.results[0]!;
  const read = requestOf(result, readers.at(-1)!);
  const reader = personName(host.words, read.client);
  const span = result.until - result.from;
  const times = dialAxes(dial.id)['readAt'] as readonly number[];
  return (
    <div className="dial-over-time">
      <RowNames host={host} result={result} />
      <small className="dial-track-name">{text.ifAsked}</small>
      <Slider
        dial={dial}
        axis="readAt"
        label={text.whenReads({ reader })}
        valueText={`${duration(read.start)}: ${outcomeOf(host, read).text}, ${consistencyOf(host, result).text}`}
        share={(1000 * (times[0]! + times.at(-1)!)) / span}
        outcome={([candidate]) => outcomeOf(host, requestOf(candidate!, read.client))}
      >
        <Timeline host={host} result={result}>
          <div className="dial-since" style={{ left: percent(announcing.end / span) }}>
            <small>
              {announcing.amount === 0 &&
                `${text.overlap.told({ value: replyText(announcing) })}: `}
              {text.tooOld({ value: rupees(openingBalance(result)) })}
            </small>
          </div>
          <small className="dial-axis">{text.time}</small>
        </Timeline>
      </Slider>
    </div>
  );
}

export function OneCopy({ dial }: ViewProps<'one-copy'>) {
  const text = dial.host.dialText.oneCopy;
  const result = dial.results[0]!;
  const read = requestOf(result, 'asha');
  return (
    <Frame
      dial={dial}
      line={text[read.seen === openingBalance(result) ? 'readFirst' : 'paidFirst']({
        value: replyText(read),
      })}
      verdicts={[consistencyOf(dial.host, result)]}
    >
      <DraggedRead dial={dial} readers={['asha']} announcing={requestOf(result, 'ravi')} />
    </Frame>
  );
}

export function StaleRead({ dial }: ViewProps<'stale-read'>) {
  const { dialText: text } = dial.host;
  const result = dial.results[0]!;
  const payment = requestOf(result, 'ravi');
  const read = requestOf(result, 'asha');
  const order = read.end < payment.start ? 'before' : read.start < payment.end ? 'during' : 'after';
  return (
    <Frame
      dial={dial}
      line={text.staleRead[read.isViolation ? 'stale' : order]({ value: replyText(read) })}
      controls={<Choice dial={dial} axis="mode" label={text.mode} names={text.protocols} />}
      verdicts={[consistencyOf(dial.host, result)]}
    >
      <DraggedRead dial={dial} readers={['asha']} announcing={payment} />
    </Frame>
  );
}

export function SecondRead({ dial }: ViewProps<'second-read'>) {
  const text = dial.host.dialText.secondRead;
  const result = dial.results[0]!;
  const first = requestOf(result, 'asha');
  const second = requestOf(result, 'meera');
  const fresh = dial.position.readRepair === 'off' ? 'after' : 'writtenBack';
  const order = second.start < first.end ? 'during' : fresh;
  return (
    <Frame
      dial={dial}
      line={text[second.isViolation ? 'older' : order]({
        first: replyText(first),
        value: replyText(second),
      })}
      controls={<Choice dial={dial} axis="readRepair" label={text.label} names={text.names} />}
      verdicts={[consistencyOf(dial.host, result)]}
    >
      <DraggedRead dial={dial} readers={['asha', 'meera']} announcing={first} />
    </Frame>
  );
}
