/**
 * Advises which database setting suits a wallet. It first gives the usual answer, a relational
 * database with transactions, which was not recorded. It then lists the settings that were
 * linearizable in every recording.
 */
import { DATABASES } from '../../content/answers/databases.ts';
import { QuietButton } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { openAnswer } from '../../questions/open.ts';
import { DatabasesViewLink, useScrollToHeading } from './place-controls.tsx';
import type { DatabasesNavigation } from './place-controls.tsx';
import {
  ALWAYS_LINEARIZABLE_SETTINGS,
  isPromisedLinearizable,
  findRecording,
  lanesOfSide,
} from './recordings.ts';
import type { RecordedSetting } from './recordings.ts';
import { settingLabel, formatMedianLatencies, formatOutage, answeredPercent } from './sentences.ts';
import type { RecordingWords } from './text/load.ts';

/** The value of `?databases=` that opens the advice on which database suits a wallet. */
export const WALLET_VIEW_NAME = 'wallet';

interface WalletProps {
  readonly words: RecordingWords;
  readonly place: DatabasesNavigation;
}

export function WalletAdvice(props: WalletProps) {
  const shell = useShell();
  const { text } = props.words;
  const { wallet } = text;
  const unpromised = ALWAYS_LINEARIZABLE_SETTINGS.filter(
    (setting) => !isPromisedLinearizable(setting),
  );
  return (
    <section className="recording wallet">
      <DatabasesViewLink to="" onNavigate={props.place.visit}>
        <span aria-hidden="true">‹ </span>
        {text.back}
      </DatabasesViewLink>
      <h3 ref={useScrollToHeading()} tabIndex={-1}>
        {wallet.title}
      </h3>
      <p>{linkGlossaryTerms(wallet.advice)}</p>
      <p className="database-note">{wallet.notRecorded}</p>
      <h4>{wallet.promised}</h4>
      <p>{linkGlossaryTerms(wallet.promisedAdvice)}</p>
      <Settings {...props} settings={ALWAYS_LINEARIZABLE_SETTINGS.filter(isPromisedLinearizable)} />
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
        const recording = findRecording(setting, 'minority')!;
        const { reads, writes } = lanesOfSide(recording, 'minority');
        const costs = [
          [text.wallet.latency, formatMedianLatencies(text, recording)],
          [
            text.wallet.minority,
            text.readsAndWrites({
              reads: `${answeredPercent(reads)}%`,
              writes: `${answeredPercent(writes)}%`,
            }),
          ],
          [text.columns.outageMs, formatOutage(text, recording)],
        ];
        return (
          <li key={recording.id}>
            <div className="database-setting">
              <DatabasesViewLink to={recording.id} onNavigate={place.visit}>
                <b>{DATABASES[setting.database].name}</b>, {settingLabel(text, setting)}
              </DatabasesViewLink>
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
