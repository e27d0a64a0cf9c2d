/**
 * An interactive version of Gilbert and Lynch's proof of the CAP theorem. The reader plays the
 * partitioned replica, which cannot tell two runs apart, and must choose a single reply for both.
 */
import { DIALS } from '../../content/dials/dials.ts';
import type { DialResult } from '../../model.ts';
import { rupees } from '../../../ui/text/format.ts';
import { Choice } from './choice.tsx';
import type { ViewProps } from './dial.ts';
import { Frame, Marked, OpenRun } from './frame.tsx';
import { availabilityOf, consistencyOf, lettersLost, requestOf, replyText } from './outcomes.ts';
import { RowNames, Timeline } from './timeline.tsx';

/** The id of the replica that the reader plays. */
const READER = 'nariman-point';
const REPLIES = DIALS.proof.axes.reply.filter((reply) => reply !== 'none');

export function Proof({ dial }: ViewProps<'proof'>) {
  const { host, results } = dial;
  const text = host.dialText.proof;
  const [unpaid] = results as [DialResult];
  const isOpen = dial.position.reply === 'none';
  const fault = !unpaid.isAvailable ? 'refused' : unpaid.isLinearizable ? 'stale' : 'invented';
  const ending = REPLIES.every((reply) => dial.hasTried({ reply }))
    ? text.noneLeft
    : text.tryAnother;
  const names = REPLIES.map((reply) => [reply, reply === 'refuse' ? text.refuse : rupees(reply)]);
  return (
    <Frame
      dial={dial}
      line={
        isOpen
          ? text.ask
          : `${text[fault]({ value: replyText(requestOf(unpaid, 'asha')) })} ${ending}`
      }
      controls={
        <Choice
          dial={dial}
          axis="reply"
          label={text.label}
          names={Object.fromEntries(names)}
          outcome={(both) => lettersLost(host, both)}
        />
      }
    >
      <div className="dial-two-runs">
        <RowNames host={host} result={unpaid} reader={READER} />
        {results.map((result, index) => (
          <div key={index} className="dial-run">
            <b>{text.runs[index]}</b>
            <Timeline host={host} result={result} reader={READER} width={15}>
              <div className="dial-known" />
            </Timeline>
            <p>
              <span>
                {!isOpen && (
                  <Marked
                    {...(result.isAvailable ? consistencyOf : availabilityOf)(host, result)}
                  />
                )}
              </span>
              <OpenRun dial={dial} result={result} />
            </p>
          </div>
        ))}
      </div>
    </Frame>
  );
}
