/**
 * Explains a lost payment, or a wrong answer during a partition. Each explanation has a sentence
 * about the cause, and the data for two columns that compare the diverged balances.
 */
import { groupName, placeName } from '../text/names.ts';
import type { ProofMessages } from './text/en.ts';
import type { BalanceColumn, TwoBalances } from './two-balances.tsx';
import { askedHost } from '../wording/client-location.ts';
import { clientName } from '../wording/evidence.ts';
import type { EvidenceContext } from '../wording/evidence.ts';
import { amountAsked } from '../wording/phone-text.ts';
import type { Overwrite } from './overwrite.ts';
import type { Split } from './split.ts';

type Text = NonNullable<ProofMessages['overwrite']>;

function columnOf(
  evidence: EvidenceContext,
  { side, payment, balance }: Split['own'],
): BalanceColumn {
  const { words, scenario } = evidence;
  return {
    place: side === null ? placeName(words, askedHost(scenario, payment!)) : groupName(words, side),
    payment: payment
      ? { clientName: clientName(evidence, payment), amount: amountAsked(payment) }
      : null,
    balance,
  };
}

export function explainOverwrite(text: Text, evidence: EvidenceContext, overwrite: Overwrite) {
  const { cause, startBalance, lost, retained } = overwrite;
  const firstClient = clientName(evidence, lost.payment);
  const secondClient = clientName(evidence, retained.payment);
  const isCut = cause === 'partition';
  const apart =
    cause === 'race' && firstClient !== secondClient
      ? text.race({ startBalance, firstClient, secondClient })
      : text[isCut ? cause : 'lag']({ startBalance });
  const columns = [columnOf(evidence, lost), columnOf(evidence, retained)] as const;
  return {
    cause: `${apart} ${text.replaced({ balance: retained.balance, atRepair: isCut })}`,
    balances: { startBalance, isCut, columns, oneWallet: null } satisfies TwoBalances,
  };
}

export function explainSplit(text: Text, evidence: EvidenceContext, split: Split) {
  const { answer, startBalance, own, other, oneWallet } = split;
  const client = clientName(evidence, answer);
  const isRead = answer.op.f === 'read';
  const columns = [
    columnOf(evidence, other),
    { ...columnOf(evidence, own), reader: isRead ? client : undefined },
  ] as const;
  return {
    headline:
      oneWallet < 0
        ? evidence.words.verdict.paidFrom({
            sold: startBalance - oneWallet,
            available: startBalance,
          })
        : text[isRead ? 'wrongRead' : 'wrongPayment']({
            clientName: client,
            balance: own.balance,
            oneWallet,
            time: answer.finishedAt,
          }),
    cause: text.unheard({ clientName: client, amount: startBalance - other.balance }),
    balances: { startBalance, isCut: true, columns, oneWallet } satisfies TwoBalances,
  };
}
