/**
 * An interactive version of Gilbert and Lynch's proof of the CAP theorem. The reader acts as a
 * partitioned replica. The replica cannot tell two runs apart, so the reader must choose a single
 * reply for both runs.
 */
import { DIALS } from '../../content/dials/dials.ts';
import type { DialResult } from '../../model.ts';
import { rupees } from '../../../ui/text/format.ts';
import { DialChoice } from './choice.tsx';
import type { DialViewProps } from './dial.ts';
import { DialFrame, OutcomeBadge, OpenDialRunLink } from './frame.tsx';
import {
  availabilityVerdict,
  consistencyVerdict,
  capVerdict,
  firstRequestOfClient,
  replyBalanceText,
} from './outcomes.ts';
import { DialTimelineRowNames, DialTimeline } from './timeline.tsx';

/** The id of the replica that the reader plays, by choosing its reply. */
const READER = 'nariman-point';
const REPLIES = DIALS.proof.axes.reply.filter((reply) => reply !== 'none');

/** The dial (interactive figure) that illustrates the proof of the CAP theorem. */
export function ProofDial({ dial }: DialViewProps<'proof'>) {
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
    <DialFrame
      dial={dial}
      line={
        isOpen
          ? text.ask
          : `${text[fault]({ value: replyBalanceText(firstRequestOfClient(unpaid, 'asha')) })} ${ending}`
      }
      controls={
        <DialChoice
          dial={dial}
          axis="reply"
          label={text.label}
          names={Object.fromEntries(names)}
          outcome={(both) => capVerdict(host, both)}
        />
      }
    >
      <div className="dial-two-runs">
        <DialTimelineRowNames host={host} result={unpaid} reader={READER} />
        {results.map((result, index) => (
          <div key={index} className="dial-run">
            <b>{text.runs[index]}</b>
            <DialTimeline host={host} result={result} reader={READER} width={15}>
              <div className="dial-known" />
            </DialTimeline>
            <p>
              <span>
                {!isOpen && (
                  <OutcomeBadge
                    {...(result.isAvailable ? consistencyVerdict : availabilityVerdict)(
                      host,
                      result,
                    )}
                  />
                )}
              </span>
              <OpenDialRunLink dial={dial} result={result} />
            </p>
          </div>
        ))}
      </div>
    </DialFrame>
  );
}
