import { invariantRowsOf, readingsOfColumns, unmetCondition } from '../../engine/internal.ts';
import { useShell } from '../kit/context.ts';
import { useReadings } from './system.ts';

/** The readings that break one of the open system's invariants at the playhead. Null while they are being measured. */
export function useBrokenInvariants(): readonly string[] | null {
  const record = useShell().system?.record;
  const invariants = record ? invariantRowsOf(record) : [];
  const values = useReadings(readingsOfColumns(invariants));
  return (
    values &&
    invariants
      .filter((invariant) => unmetCondition(invariant, values) === 'must')
      .map(({ reading }) => reading)
  );
}
