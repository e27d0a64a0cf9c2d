/** Where the money is: what Pending means, one payment step by step, all of them counted, and what can be set. */
import type { Followed, PaymentsSeen } from '../../../engine/index.ts';
import { setupOf } from '../../../store/run/payment-settings.ts';
import { count, moment } from '../../../words/format.ts';
import { loadPayments } from '../../../words/load-payments.ts';
import { placeName } from '../../../words/names.ts';
import { FactTable, RowTable } from '../../base/facts.tsx';
import { usePanelPart } from '../../base/late.ts';
import { Panel } from '../../base/panel/panel.tsx';
import { useFollowed, usePayments, useSpeech } from '../../base/payments.ts';
import { askText, payingOf } from '../../told/payment-text.ts';
import type { Speech } from '../../told/payment-text.ts';
import { Settings } from './settings.tsx';
import './payments-panel.css';

export function PaymentsPanel() {
  usePanelPart(loadPayments);
  const speech = useSpeech();
  const seen = usePayments();
  const payment = useFollowed();
  if (!speech) return null;
  const { panel: says, board } = speech.says;
  const { flow, hasty } = setupOf(speech.scenario);
  return (
    <Panel title={says.title}>
      <p>
        {says.pending} {says.so[hasty ? 'hasty' : flow]}
      </p>
      {seen && (
        <>
          <p className="panel-lead">{seen.money ? board.sum(seen.money) : board.unread}</p>
          {payment && payment.way.length > 0 && <Steps speech={speech} payment={payment} />}
          <Settings speech={speech} />
          <Counted speech={speech} seen={seen} />
        </>
      )}
      <p className="second">{says.model}</p>
    </Panel>
  );
}

function Steps({ speech, payment }: { readonly speech: Speech; readonly payment: Followed }) {
  const { words, says } = speech;
  const { panel } = says;
  const rows = payment.way.map((hop) => {
    const said = hop.answer ? panel.said(hop.answer) : panel.nothing;
    const what = askText(says, hop, payment.amount);
    const cells = [
      panel.asked({ bank: placeName(words, hop.service), what }),
      moment(hop.askedAt),
      hop.attempts > 1 ? `${said} (${panel.times({ n: hop.attempts })})` : said,
    ];
    return { id: hop.call, cells };
  });
  const title = panel.way(payingOf(speech, payment));
  const heads = [panel.heads.asked, panel.heads.when, panel.heads.said];
  return (
    <>
      <h3>{title}</h3>
      <RowTable caption={title} heads={heads} rows={rows} />
    </>
  );
}

const COUNTED = ['turnedAway', 'werePending', 'paidLate', 'returnedLate', 'pending'] as const;

function Counted({ speech, seen }: { readonly speech: Speech; readonly seen: PaymentsSeen }) {
  const { words, says } = speech;
  const { tally: names, banks: heads } = says.panel;
  const { tally, banks } = seen;
  return (
    <>
      <h3>{names.title}</h3>
      <FactTable
        caption={names.title}
        facts={[
          [names.answered, words.meters.ratio({ answered: tally.answered, of: tally.asked })],
          ...COUNTED.map((name) => [names[name], count(tally[name])] as const),
        ]}
      />
      <RowTable
        caption={heads.title}
        heads={[heads.bank, heads.calls, heads.breaker]}
        rows={banks.map(({ service, calls, breaker }) => ({
          id: service,
          cells: [
            placeName(words, service),
            count(calls),
            breaker ? says.breaker.states[breaker] : '—',
          ],
        }))}
      />
    </>
  );
}
