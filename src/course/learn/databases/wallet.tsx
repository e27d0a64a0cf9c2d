/**
 * Advises which database setting suits a wallet. It first gives the usual answer, a relational
 * database with transactions, which was not recorded. It then lists the settings that were
 * linearizable in every recording.
 */
import { DATABASES } from '../../content/answers/databases.ts';
import { QuietButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { linkTerms } from '../../../ui/kit/terms.tsx';
import { openAnswer } from '../../questions/open.ts';
import { PlaceLink, useHeadingInView } from './place-controls.tsx';
import type { Place } from './place-controls.tsx';
import { ALWAYS_RIGHT, isPromisedLinearizable, recordingOf, sideOf } from './recordings.ts';
import type { RecordedSetting } from './recordings.ts';
import { labelOf, latencyOf, outageOf, shareOf } from './sentences.ts';
import type { RecordingWords } from './text/load.ts';

export const WALLET = 'wallet';

interface WalletProps {
  readonly words: RecordingWords;
  readonly place: Place;
}

export function Wallet(props: WalletProps) {
  const shell = useShell();
  const { text } = props.words;
  const { wallet } = text;
  const unpromised = ALWAYS_RIGHT.filter((setting) => !isPromisedLinearizable(setting));
  return (
    <section className="recording wallet">
      <PlaceLink to="" onNavigate={props.place.visit}>
        <span aria-hidden="true">‹ </span>
        {text.back}
      </PlaceLink>
      <h3 ref={useHeadingInView()} tabIndex={-1}>
        {wallet.title}
      </h3>
      <p>{linkTerms(wallet.advice)}</p>
      <p className="database-note">{wallet.notRecorded}</p>
      <h4>{wallet.promised}</h4>
      <p>{linkTerms(wallet.promisedAdvice)}</p>
      <Settings {...props} settings={ALWAYS_RIGHT.filter(isPromisedLinearizable)} />
      <div className="recording-why">
        <QuietButton onClick={() => openAnswer(shell, { question: 'double-spend' })}>
          {wallet.seeRace}
        </QuietButton>
        <small>{wallet.untested}</small>
      </div>
      {unpromised.length > 0 && (
        <>
          <h4>{wallet.unpromised}</h4>
          <Settings {...props} settings={unpromised} />
        </>
      )}
      <p className="database-note">{wallet.method}</p>
    </section>
  );
}

function Settings({
  words: { text },
  place,
  settings,
}: WalletProps & { readonly settings: readonly RecordedSetting[] }) {
  const debits: Partial<Record<string, string>> = text.wallet.debits;
  return (
    <ul className="database-settings">
      {settings.map((setting) => {
        const recording = recordingOf(setting, 'minority')!;
        const { reads, writes } = sideOf(recording, 'minority');
        const costs = [
          [text.wallet.latency, latencyOf(text, recording)],
          [
            text.wallet.minority,
            text.readsAndWrites({ reads: `${shareOf(reads)}%`, writes: `${shareOf(writes)}%` }),
          ],
          [text.columns.outageMs, outageOf(text, recording)],
        ];
        return (
          <li key={recording.id}>
            <div className="database-setting">
              <PlaceLink to={recording.id} onNavigate={place.visit}>
                <b>{DATABASES[setting.database].name}</b>, {labelOf(text, setting)}
              </PlaceLink>
              <p>{debits[`${setting.database}-${setting.setting}`]}</p>
            </div>
            <dl>
              {costs.map(([name, cost]) => (
                <div key={name}>
                  <dt>{name}</dt>
                  <dd>{cost}</dd>
                </div>
              ))}
            </dl>
          </li>
        );
      })}
    </ul>
  );
}
