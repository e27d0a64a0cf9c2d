/**
 * Lists the databases that were not recorded, and describes them from their documentation. Only one
 * database is expanded at a time.
 */
import { useEffect, useRef } from 'react';
import { DATABASES } from '../../content/answers/databases.ts';
import type { DatabaseId } from '../../content/answers/databases.ts';
import type { DatabaseMessages } from './text/settings/en.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import { DatabaseSettings } from './database-settings.tsx';
import { UNRECORDED_DATABASES } from './recordings.ts';
import type { RecordingWords } from './text/load.ts';

export function UnrecordedDatabases(props: {
  readonly words: RecordingWords;
  readonly opened: string;
  readonly onToggle: (id: DatabaseId) => void;
}) {
  const { words, opened, onToggle } = props;
  const { text, databases } = words;
  const summary = useRef<HTMLElement>(null);
  // Scroll the expanded database into view, because collapsing a database above it may have moved
  // it off screen.
  useEffect(() => {
    if (!opened) return;
    summary.current?.focus({ preventScroll: true });
    summary.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [opened]);
  return (
    <>
      <h3>{text.documented}</h3>
      {UNRECORDED_DATABASES.map((id) => (
        <details key={id} className="panel-row learn-fold database" open={id === opened}>
          <summary
            ref={id === opened ? summary : null}
            onClick={(event) => {
              event.preventDefault();
              onToggle(id);
            }}
          >
            <b>{DATABASES[id].name}</b>{' '}
            <span>
              <i>{text.fromDocumentation}:</i> {databases.databases[id].summary}
            </span>
          </summary>
          {id === opened && (
            <>
              <DatabaseSettings text={databases} database={id} />
              <p className="database-note">{linkGlossaryTerms(databases.databases[id].model)}</p>
              <DatabaseSourceLinks text={databases} database={id} />
            </>
          )}
        </details>
      ))}
    </>
  );
}

/** Links to the documentation pages on which a database's description is based. */
export function DatabaseSourceLinks(props: {
  readonly text: DatabaseMessages;
  readonly database: DatabaseId;
}) {
  return (
    <p className="database-note database-sources">
      {props.text.sources}{' '}
      {Object.entries(DATABASES[props.database].sources).map(([title, address]) => (
        <a key={title} href={address} lang="en" target="_blank" rel="noreferrer">
          {title}
        </a>
      ))}
    </p>
  );
}
