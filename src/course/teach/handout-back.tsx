import { DATABASES, DATABASE_IDS } from '../content/answers/databases.ts';
import type { DatabaseMessages } from '../learn/databases/text/settings/en.ts';
import { CapDefinitions, TermList } from '../lesson/views/definitions.tsx';
import type { LessonTextProps } from '../lesson/views/kit.ts';

/** The handout's reading list. Citations stay in English in every language. */
const READING = [
  'Gilbert & Lynch (2002). Brewer’s conjecture and the feasibility of consistent, available, partition-tolerant web services. ACM SIGACT News 33(2).',
  'Brewer (2012). CAP twelve years later: how the “rules” have changed. IEEE Computer 45(2).',
  'Abadi (2012). Consistency tradeoffs in modern distributed database system design. IEEE Computer 45(2).',
  'Kleppmann (2015). A critique of the CAP theorem. arXiv:1509.05393.',
  'DeCandia et al. (2007). Dynamo: Amazon’s highly available key-value store. SOSP.',
  'Ongaro & Ousterhout (2014). In search of an understandable consensus algorithm (Raft). USENIX ATC.',
];

export function HandoutBackPage({
  textContext,
  databases,
}: LessonTextProps & { readonly databases: DatabaseMessages }) {
  const { handout: text, card } = textContext.text;
  return (
    <section className="learn-card">
      <h1>{text.back}</h1>
      <CapDefinitions textContext={textContext} />
      <div className="handout-theorem">
        <TermList terms={[text.theorem, text.sketch]} />
      </div>
      <TermList terms={[...card.terms, ...text.terms]} />
      <h2>{databases.title}</h2>
      <TermList
        terms={DATABASE_IDS.map((id) => [DATABASES[id].name, databases.databases[id].summary])}
      />
      <small>{databases.introduction}</small>
      <h2>{text.reading}</h2>
      <ul className="handout-reading" lang="en">
        {READING.map((source) => (
          <li key={source}>{source}</li>
        ))}
      </ul>
    </section>
  );
}
