import { DATABASE_MODELS } from '../../content/answers/database-models.ts';
import { DATABASES } from '../../content/answers/databases.ts';
import type { DatabaseId } from '../../content/answers/databases.ts';
import type { DatabaseMessages } from './text/settings/en.ts';
import { Button } from '../../../ui/kit/buttons.tsx';
import { useShell } from '../../../ui/kit/context.ts';
import { ToolIcon } from '../../../ui/kit/icons/icons.tsx';
import { openAnswer } from '../../questions/open.ts';
import { settingRowsOf } from './rows.ts';

/**
 * Lists a database's consistency settings, and how each behaves during a partition. Each row is a
 * description list (`<dl>`) instead of a table row, so that its values still have labels on a
 * narrow screen.
 */
export function DatabaseSettings(props: {
  readonly text: DatabaseMessages;
  readonly database: DatabaseId;
}) {
  const { text, database } = props;
  const shell = useShell();
  return (
    <ul className="database-settings">
      {settingRowsOf(text, database).map(({ id, name, effect, model }, index) => (
        <li key={id}>
          <div className="database-setting">
            <h3>
              {name} {index === 0 && <small>({text.default})</small>}
            </h3>
            <p>{effect}</p>
          </div>
          {model && (
            <>
              <Outcome text={text} {...DATABASE_MODELS[model]} />
              <Button
                aria-label={`${text.run}: ${DATABASES[database].name}, ${name}`}
                onClick={() => openAnswer(shell, { database, setting: id })}
              >
                <ToolIcon kind="play" />
                {text.run}
              </Button>
            </>
          )}
        </li>
      ))}
    </ul>
  );
}

type Model = (typeof DATABASE_MODELS)[keyof typeof DATABASE_MODELS];

function Outcome({ text, cutOffSide, anomalies }: Model & { readonly text: DatabaseMessages }) {
  return (
    <dl>
      <div>
        <dt>{text.cutOffSide.title}</dt>
        <dd>{text.cutOffSide[cutOffSide]}</dd>
      </div>
      <div>
        <dt>{text.anomalies.title}</dt>
        <dd data-anomalies={anomalies}>{text.anomalies[anomalies]}</dd>
      </div>
    </dl>
  );
}
