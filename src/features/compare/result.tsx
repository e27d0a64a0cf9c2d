import type { CompareMessages } from '../../i18n/compare/en.ts';
import { useApp } from '../../kit/context.ts';
import { useRunName } from '../../kit/controls.ts';
import { RunReadings } from './readings.tsx';
import { ComparisonRows } from './rows.tsx';
import { ComparisonProgress } from './progress.tsx';

interface ComparisonResultProps {
  readonly says: CompareMessages;
  /** True if the result is shown apart from its run's map, and so must include the run's name. */
  readonly named?: boolean;
}

export function ComparisonResult({ says: text, named = false }: ComparisonResultProps) {
  const { name } = useRunName();
  const isLoading = useApp(({ replaying }) => replaying === 'blank');
  if (isLoading) return <ComparisonProgress name={named ? name : undefined} />;
  return (
    <ComparisonRows says={text} name={named && <h2>{name}</h2>}>
      <RunReadings of={name} />
    </ComparisonRows>
  );
}
