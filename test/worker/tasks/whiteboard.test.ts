import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/engine/internal.ts';
import { createBoardViewer } from '../../../src/worker/tasks/whiteboard.ts';

test.each(['cp', 'ap', 'tunable', 'primary'] as const)(
  'under %s, a board that grows step by step looks as one that is opened anew, and draws each message that has a button',
  (mode) => {
    const [viewOf, random] = [createBoardViewer(), new SeededRandom(1)];
    let view = viewOf({ source: { settings: { mode }, actions: [] } })[0]!;
    for (let step = 0; step < 15; step++) {
      const { settings, actions, offers } = view;
      const kind = random.oneOf([...new Set(offers.actions.map((one) => one.kind))]);
      const action = random.oneOf(offers.actions.filter((one) => one.kind === kind));
      view = viewOf({ source: { settings, actions }, change: { kind: 'act', action } })[0]!;
      const [anew] = createBoardViewer()({ source: { run: view.whole.run } });
      expect(view.diagram).toEqual(anew!.diagram);
      const drawn = view.diagram.messages.map(({ id }) => id);
      expect(
        view.offers.messages.filter(({ id, isLate }) => !isLate && !drawn.includes(id)),
      ).toEqual([]);
    }
  },
);
