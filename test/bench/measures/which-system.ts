/** "Which system could answer like this?" for six typed histories. */
import { searchHistory } from '../../../src/whiteboard/model.ts';
import type { ReplicationSystem } from '../../../src/whiteboard/model.ts';
import { HISTORIES, fitted } from '../../whiteboard/model/history/histories.ts';
import type { Figures } from '../rows.ts';

const MAX_SECONDS = 10;

/** The time for each history. It is null where the system was not decided within `MAX_SECONDS`. */
const secondsFor = (system: ReplicationSystem): (number | null)[] =>
  Object.values(HISTORIES).map((history) => {
    const start = performance.now();
    for (const { kind } of searchHistory({ target: fitted(history).target, system })) {
      const seconds = Math.round((performance.now() - start) / 10) / 100;
      if (seconds > MAX_SECONDS) break;
      if (kind === 'yes' || kind === 'no') return seconds;
    }
    return null;
  });

function slowest(system: ReplicationSystem): number {
  const all = secondsFor(system);
  const decided = all.filter((seconds) => seconds !== null);
  if (decided.length < all.length) throw new Error(`a history was not decided for ${system}`);
  return Math.max(...decided);
}

export function measure(): Figures {
  const figures = {
    apSeconds: slowest('ap'),
    primarySeconds: slowest('primary'),
    raftSeconds: slowest('cp'),
  };
  const quorums = [...secondsFor('quorum'), ...secondsFor('read-repair')];
  const decided = quorums.filter((seconds) => seconds !== null);
  return {
    ...figures,
    lateQuorumRows: quorums.length - decided.length,
    quorumSeconds: Math.max(...decided),
  };
}
