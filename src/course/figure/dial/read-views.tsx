/**
 * The interactive figures in which the reader drags a read along the time axis, to see which value
 * it returns.
 */
import { dialAxes } from '../../content/dials/dials.ts';
import type { DialRequest } from '../../model.ts';
import { duration, rupees } from '../../../ui/text/format.ts';
import { personName } from '../../../ui/text/names.ts';
import { DialChoice } from './choice.tsx';
import { cssPercent } from './dial.ts';
import type { Dial, DialViewProps } from './dial.ts';
import { DialFrame } from './frame.tsx';
import {
  consistencyVerdict,
  initialBalanceOf,
  requestOutcomeLabel,
  firstRequestOfClient,
  replyBalanceText,
} from './outcomes.ts';
import { DialSlider } from './slider.tsx';
import { DialTimelineRowNames, DialTimeline } from './timeline.tsx';

/**
 * Renders a timeline with a slider that moves one read in time. The read belongs to the last client
 * in `readers`.
 *
 * A read of the old balance is stale only if some client has already learnt of the payment.
 * `announcing` is the first request whose response reveals the payment, so reads are stale only
 * after it has ended.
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
  const read = firstRequestOfClient(result, readers.at(-1)!);
  const reader = personName(host.words, read.client);
  const span = result.until - result.from;
  const times = dialAxes(dial.id)['readAt'] as readonly number[];
  return (
    <div className="dial-over-time">
      <DialTimelineRowNames host={host} result={result} />
      <small className="dial-track-name">{text.ifAsked}</small>
      <DialSlider
        dial={dial}
        axis="readAt"
        label={text.whenReads({ reader })}
        valueText={`${duration(read.start)}: ${requestOutcomeLabel(host, read).text}, ${consistencyVerdict(host, result).text}`}
        share={(1000 * (times[0]! + times.at(-1)!)) / span}
        outcome={([candidate]) =>
          requestOutcomeLabel(host, firstRequestOfClient(candidate!, read.client))
        }
      >
        <DialTimeline host={host} result={result}>
          <div className="dial-since" style={{ left: cssPercent(announcing.end / span) }}>
            <small>
              {announcing.amount === 0 &&
                `${text.overlap.told({ value: replyBalanceText(announcing) })}: `}
              {text.tooOld({ value: rupees(initialBalanceOf(result)) })}
            </small>
          </div>
          <small className="dial-axis">{text.time}</small>
        </DialTimeline>
      </DialSlider>
    </div>
  );
}

/**
 * The dial (interactive figure) for a system with only one replica. A slider sets when a read
 * happens.
 */
export function OneCopyDial({ dial }: DialViewProps<'one-copy'>) {
  const text = dial.host.dialText.oneCopy;
  const result = dial.results[0]!;
  const read = firstRequestOfClient(result, 'asha');
  return (
    <DialFrame
      dial={dial}
      line={text[read.seen === initialBalanceOf(result) ? 'readFirst' : 'paidFirst']({
        value: replyBalanceText(read),
      })}
      verdicts={[consistencyVerdict(dial.host, result)]}
    >
      <DraggedRead
        dial={dial}
        readers={['asha']}
        announcing={firstRequestOfClient(result, 'ravi')}
      />
    </DialFrame>
  );
}

/**
 * The dial (interactive figure) that shows when a read is stale under CP and under AP. A slider
 * sets when the read happens.
 */
export function StaleReadDial({ dial }: DialViewProps<'stale-read'>) {
  const { dialText: text } = dial.host;
  const result = dial.results[0]!;
  const payment = firstRequestOfClient(result, 'ravi');
  const read = firstRequestOfClient(result, 'asha');
  const order = read.end < payment.start ? 'before' : read.start < payment.end ? 'during' : 'after';
  return (
    <DialFrame
      dial={dial}
      line={text.staleRead[read.isViolation ? 'stale' : order]({ value: replyBalanceText(read) })}
      controls={<DialChoice dial={dial} axis="mode" label={text.mode} names={text.protocols} />}
      verdicts={[consistencyVerdict(dial.host, result)]}
    >
      <DraggedRead dial={dial} readers={['asha']} announcing={payment} />
    </DialFrame>
  );
}

/**
 * The dial (interactive figure) in which a second read can return an older value than the first.
 * The reader moves the second read in time, and turns read repair on or off.
 */
export function SecondReadDial({ dial }: DialViewProps<'second-read'>) {
  const text = dial.host.dialText.secondRead;
  const result = dial.results[0]!;
  const first = firstRequestOfClient(result, 'asha');
  const second = firstRequestOfClient(result, 'meera');
  const fresh = dial.position.readRepair === 'off' ? 'after' : 'writtenBack';
  const order = second.start < first.end ? 'during' : fresh;
  return (
    <DialFrame
      dial={dial}
      line={text[second.isViolation ? 'older' : order]({
        first: replyBalanceText(first),
        value: replyBalanceText(second),
      })}
      controls={<DialChoice dial={dial} axis="readRepair" label={text.label} names={text.names} />}
      verdicts={[consistencyVerdict(dial.host, result)]}
    >
      <DraggedRead dial={dial} readers={['asha', 'meera']} announcing={first} />
    </DialFrame>
  );
}
