/** The two interactive figures in which money is spent on both sides of a network partition. */
import type { DialResult } from '../../model.ts';
import { rupees } from '../../../ui/text/format.ts';
import { personName } from '../../../ui/text/names.ts';
import { Choice } from './choice.tsx';
import type { Dial, ViewProps } from './dial.ts';
import { Frame } from './frame.tsx';
import type { DialHost } from './host.ts';
import {
  availabilityOf,
  balanceAt,
  consistencyOf,
  lettersLost,
  openingBalance,
  outcomeOf,
  requestOf,
  replyText,
} from './outcomes.ts';
import { Sides, paidIn } from './sides.tsx';
import { Slider } from './slider.tsx';

const verdictsOf = ({ host, results: [result] }: Dial) => [
  availabilityOf(host, result!),
  consistencyOf(host, result!),
];

function paymentsLine(
  { dialText: { payments: text }, words }: DialHost,
  result: DialResult,
): string {
  const lost = result.requests.find((request) => request.result === 'lost');
  const asha = requestOf(result, 'asha');
  if (lost)
    return text.lost({
      payer: personName(words, lost.client),
      amount: rupees(lost.amount),
      value: rupees(balanceAt(result.replicas[0]!)),
    });
  if (!result.isAvailable) return result.isPartitioned ? text.refused : text.caughtUp;
  if (result.isLinearizable) return text.lucky;
  return asha.amount > 0
    ? text.diverged({ value: replyText(asha) })
    : text.stale({ value: replyText(asha) });
}

export function Payments({ dial }: ViewProps<'payments'>) {
  const { host, position } = dial;
  const { dialText: text } = host;
  const tick = (amount: number) => (amount > 0 ? rupees(amount) : text.reads);
  const isCut = position.cables === 'cut';
  return (
    <Frame
      dial={dial}
      line={paymentsLine(host, dial.results[0]!)}
      verdicts={verdictsOf(dial)}
      controls={
        <>
          <Choice dial={dial} axis="mode" label={text.mode} names={text.payments.modes} />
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
      <Sides
        dial={dial}
        renderControl={(client, requests) => {
          const outcome = ([result]: readonly DialResult[]) =>
            outcomeOf(host, requestOf(result!, client));
          return (
            <Slider
              dial={dial}
              outcome={outcome}
              tick={tick}
              axis={client}
              label={text.payments.amount({ payer: personName(host.words, client) })}
              valueText={`${tick(position[client])}: ${outcome(dial.results).text}, ${consistencyOf(host, dial.results[0]!).text}`}
            >
              {requests}
            </Slider>
          );
        }}
      />
    </Frame>
  );
}

export function SingleLeader({ dial }: ViewProps<'single-leader'>) {
  const text = dial.host.dialText.singleLeader;
  const result = dial.results[0]!;
  const line = text[dial.position.way]({
    value: replyText(requestOf(result, 'asha')),
    paid: rupees(paidIn(result)),
    amount: rupees(openingBalance(result)),
  });
  return (
    <Frame
      dial={dial}
      line={line}
      verdicts={verdictsOf(dial)}
      controls={
        <Choice
          dial={dial}
          axis="way"
          label={text.label}
          names={text.names}
          outcome={(results) => lettersLost(dial.host, results)}
        />
      }
    >
      <Sides dial={dial} />
    </Frame>
  );
}
