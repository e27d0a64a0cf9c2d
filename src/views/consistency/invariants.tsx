import type { OperationRecord } from '../../engine/index.ts';
import type { InvariantReport } from '../../app/jobs/consistency-models.ts';
import type { JudgeMessages } from '../../i18n/consistency/en.ts';
import { OperationTable } from '../operations/operations.tsx';
import { useHistoryCheck } from './history-check-context.ts';
import { OperationSentences } from './proof.tsx';
import { ModelListItem } from './model-item.tsx';
import './model-report.css';

export function InvariantResults({
  rules: invariants,
  run,
}: {
  readonly rules: readonly InvariantReport[];
  /** The run's operations, or null for an imported history. */
  readonly run: readonly OperationRecord[] | null;
}) {
  const { says: text } = useHistoryCheck();
  const words = text.rules;
  if (invariants.length === 0) return null;
  return (
    <section className="ladder-group">
      <h3>{words.title}</h3>
      <ul>
        {invariants.map((each) => (
          <ModelListItem
            key={each.rule}
            id={each.rule}
            standing={standingOf(each)}
            name={words.names[each.rule].name}
            term={words.terms[each.rule]}
            means={words.names[each.rule].means}
            stands={standsText(text, each)}
          >
            <InvariantEvidence rule={each} run={run} />
          </ModelListItem>
        ))}
      </ul>
    </section>
  );
}

function standingOf({ verdict }: InvariantReport): 'held' | 'broken' | 'vacuous' {
  if (verdict === 'violated') return 'broken';
  return verdict === 'ok' ? 'held' : 'vacuous';
}

function standsText(
  { ladder, rules: invariants }: JudgeMessages,
  invariant: InvariantReport,
): string {
  const standing = standingOf(invariant);
  if (standing === 'vacuous') return ladder.standings.vacuous;
  if (!invariant.first) return invariants.held({ n: invariant.checked });
  const { kind, of, found, expected } = invariant.first;
  return invariants.breaches[kind]({ of: of ?? '', found: found ?? 0, expected: expected ?? 0 });
}

function InvariantEvidence({
  rule: { operations, details: operationDetails },
  run,
}: {
  readonly rule: InvariantReport;
  readonly run: readonly OperationRecord[] | null;
}) {
  const { says: text } = useHistoryCheck();
  return (
    <details>
      <summary>{text.ladder.evidence}</summary>
      {run ? (
        <OperationTable operations={operations.flatMap((place) => run[place] ?? [])} />
      ) : (
        <OperationSentences operations={operationDetails} />
      )}
    </details>
  );
}
