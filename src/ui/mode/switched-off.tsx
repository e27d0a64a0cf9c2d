import { useMemo } from 'react';
import { upperFirst } from '../text/datatypes/record.ts';
import { useActions, useApp, useMessages } from '../kit/context.ts';
import { switchedOff, withoutText } from '../wording/safeguards.ts';
import { isChangedCp } from '../../app/run/main-service.ts';
import { standardCp } from '../../app/run/standard-cp.ts';
import { isOwnable } from '../../app/state/destinations.ts';
import { isSameRun } from '../../engine/internal.ts';

/**
 * Renders a note if the user has weakened the mode, by disabling a safeguard, allowing local reads
 * or forcing a failover. Without the note, the resulting anomalies would look like a property of
 * the mode.
 */
export function SwitchedOff() {
  const words = useMessages();
  const { restoreStandardCp } = useActions();
  const text = useApp(
    (state) =>
      withoutText(words, switchedOff(state)) || (isChangedCp(state) ? words.tunable.weakened : ''),
  );
  const run = useApp(
    (state) => isChangedCp(state) && !state.guided && isOwnable(state) && state.run,
  );
  const canRestore = useMemo(() => run && !isSameRun(run, standardCp(run)), [run]);
  if (text === '') return null;
  return (
    <p className="mode-overridden">
      {upperFirst(text)}{' '}
      {canRestore && (
        <button type="button" className="link" onClick={restoreStandardCp}>
          {words.mode.restore}
        </button>
      )}
    </p>
  );
}
