/** The two interactive figures in which money is spent on both sides of a network partition. */
import type { DialResult } from '../../model.ts';
import { rupees } from '../../../ui/text/format.ts';
import { personName } from '../../../ui/text/names.ts';
import { DialChoice } from './choice.tsx';
import type { Dial, DialViewProps } from './dial.ts';
import { DialFrame } from './frame.tsx';
import type { DialServices } from './host.ts';
import {
  availabilityVerdict,
  balanceAt,
  consistencyVerdict,
  capVerdict,
  initialBalanceOf,
  requestOutcomeLabel,
  firstRequestOfClient,
  replyBalanceText,
} from './outcomes.ts';
import { PartitionSides, totalConfirmedPayments } from './sides.tsx';
import { DialSlider } from './slider.tsx';

const verdictsOf = ({ host, results: [result] }: Dial) => [
  availabilityVerdict(host, result!),
  consistencyVerdict(host, result!),
];

function paymentsLine(
  { dialText: { payments: text }, words }: DialServices,
  result: DialResult,
): string {
  const lost = result.requests.find((request) => request.result === 'lost');
  const asha = firstRequestOfClient(result, 'asha');
  if (lost)
    return text.lost({
      payer: personName(words, lost.client),
      amount: rupees(lost.amount),
      value: rupees(balanceAt(result.replicas[0]!)),
    });
  if (!result.isAvailable) return result.isPartitioned ? text.refused : text.caughtUp;
  if (result.isLinearizable) return text.lucky;
  return asha.amount > 0
    ? text.diverged({ value: replyBalanceText(asha) })
    : text.stale({ value: replyBalanceText(asha) });
}

/**
 * The dial (interactive figure) in which a customer on each side of a partition pays from the same
 * wallet.
 */
export function PaymentsDial({ dial }: DialViewProps<'payments'>) {
  const { host, position } = dial;
  const { dialText: text } = host;
  const tick = (amount: number) => (amount > 0 ? rupees(amount) : text.reads);
  const isCut = position.cables === 'cut';
  return (
    <DialFrame
      dial={dial}
      line={paymentsLine(host, dial.results[0]!)}
      verdicts={verdictsOf(dial)}
      controls={
        <>
          <DialChoice dial={dial} axis="mode" label={text.mode} names={text.payments.modes} />
          <button
            type="button"
            className="dial-repair"
            data-due={(isCut && position.asha > 0) || undefined}
            onClick={() => dial.move({ cables: isCut ? 'repaired' : 'cut' })}
          >
            {isCut ? text.payments.repair : text.payments.undo}
          </button>
        </>
      }
    >
      <PartitionSides
        dial={dial}
        renderControl={(client, requests) => {
          const outcome = ([result]: readonly DialResult[]) =>
            requestOutcomeLabel(host, firstRequestOfClient(result!, client));
          return (
            <DialSlider
              dial={dial}
              outcome={outcome}
              tick={tick}
              axis={client}
              label={text.payments.amount({ payer: personName(host.words, client) })}
              valueText={`${tick(position[client])}: ${outcome(dial.results).text}, ${consistencyVerdict(host, dial.results[0]!).text}`}
            >
              {requests}
            </DialSlider>
          );
        }}
      />
    </DialFrame>
  );
}

/**
 * The dial (interactive figure) that compares ways for a single-leader system to handle a
 * partition.
 */
export function SingleLeaderDial({ dial }: DialViewProps<'single-leader'>) {
  const text = dial.host.dialText.singleLeader;
  const result = dial.results[0]!;
  const line = text[dial.position.way]({
    value: replyBalanceText(firstRequestOfClient(result, 'asha')),
    paid: rupees(totalConfirmedPayments(result)),
    amount: rupees(initialBalanceOf(result)),
  });
  return (
    <DialFrame
      dial={dial}
      line={line}
      verdicts={verdictsOf(dial)}
      controls={
        <DialChoice
          dial={dial}
          axis="way"
          label={text.label}
          names={text.names}
          outcome={(results) => capVerdict(dial.host, results)}
        />
      }
    >
      <PartitionSides dial={dial} />
    </DialFrame>
  );
}
