import type { OperationRecord } from '../../engine/internal.ts';
import { simTimeToMillis } from '../../ui/text/format.ts';
import type { DescribedRunEvent } from './counterexample-text.ts';

/**
 * Lists a failing run's events in time order. `wrong` is the request that failed the test, and it
 * is highlighted.
 */
export function EventList(props: {
  readonly events: readonly DescribedRunEvent[];
  readonly wrong?: OperationRecord | undefined;
}) {
  const { events, wrong } = props;
  return (
    <ol className="code-events">
      {events
        .toSorted((a, b) => a.at - b.at)
        .map(({ at, sentence, request }, index) => (
          <li key={index}>
            <time>{simTimeToMillis(at)}</time>{' '}
            {wrong && request?.id === wrong.id ? (
              <strong>{sentence}</strong>
            ) : (
              <span>{sentence}</span>
            )}
          </li>
        ))}
    </ol>
  );
}
