import { useApp, useShell } from '../../../ui/kit/context.ts';
import { linkGlossaryTerms } from '../../../ui/kit/terms.tsx';
import type { LessonTextProps } from '../../lesson/views/kit.ts';
import { useReplicaFrames } from '../../../ui/wording/use-replicas.ts';

/**
 * A note shown while a replica holds a stale value. It explains that there is no violation until a read
 * returns that value.
 */
export function StaleReplicaNote({ textContext }: LessonTextProps) {
  const running = useReplicaFrames(useShell().app).filter(({ up, value }) => up && value !== null);
  const isBehind = new Set(running.map(({ value }) => value)).size > 1;
  const isUnread = useApp(
    ({ summary, scenario }) =>
      isBehind &&
      summary.wholeRun.anomalies === 0 &&
      !scenario.clients.some(({ workload }) => workload),
  );
  return (
    isUnread && <p className="lesson-stale">{linkGlossaryTerms(textContext.text.figures.unread)}</p>
  );
}
