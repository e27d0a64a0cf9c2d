import type { CompareMessages } from '../../i18n/compare/en.ts';
import { useApp } from '../../kit/context.ts';
import { useRunName } from '../../views/choices/controls.ts';
import { RunReadings } from './readings.tsx';
import { ComparisonRows } from './rows.tsx';
import { ComparisonProgress } from './progress.tsx';

interface ComparisonResultProps {
  readonly text: CompareMessages;
  /** True if the result is shown apart from its run's map, and so must include the run's name. */
  readonly showsRunName?: boolean;
}

export function ComparisonResult({ text, showsRunName = false }: ComparisonResultProps) {
  const { name } = useRunName();
  const isLoading = useApp(({ seekStatus }) => seekStatus === 'blank');
  if (isLoading) return <ComparisonProgress name={showsRunName ? name : undefined} />;
  return (
    <ComparisonRows text={text} name={showsRunName && <h2>{name}</h2>}>
      <RunReadings runName={name} />
    </ComparisonRows>
  );
}
