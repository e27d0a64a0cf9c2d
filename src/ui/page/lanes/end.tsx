/** What a system came to: its rows, and its scoreboard. */
import type { LaneMessages } from '../../../words/load-lanes.ts';
import { useApp } from '../../base/context.ts';
import { useRunName } from '../../base/controls.ts';
import { Scoreboard } from '../scoreboard/scoreboard.tsx';
import { Rows } from './rows.tsx';
import { Working } from './working.tsx';

interface Ending {
  readonly says: LaneMessages;
  /** It stands among the others, away from its map. */
  readonly named?: boolean;
}

export function End({ says, named = false }: Ending) {
  const { name } = useRunName();
  const isOnItsWay = useApp(({ replaying }) => replaying === 'blank');
  if (isOnItsWay) return <Working name={named ? name : undefined} />;
  return (
    <Rows says={says} name={named && <h2>{name}</h2>}>
      <Scoreboard of={name} />
    </Rows>
  );
}
