import { describe, expect, test } from 'vitest';
import type { DiagramStoreState } from '../../../../../src/features/inspect/messages/space-time/diagram-store.ts';
import { zoomDiagramWindow } from '../../../../../src/features/inspect/messages/space-time/zoom.ts';

const LAST = 9_000_000;

/** A diagram that shows the 1 s ending at `until`. `chosen` is the selected operation's start time, or null. */
function diagramState(
  until: number,
  endTime: number | null,
  chosen: number | null,
): DiagramStoreState {
  const selection = chosen && { kind: 'operation', operation: { invokedAt: chosen } };
  const stretches = [{ from: until - 1_000_000, to: until, width: 1_000_000 }];
  const diagram = { stretches, details: selection, filter: { until, visibleDuration: 1_000_000 } };
  return { visibleDuration: 1_000_000, endTime, diagram } as unknown as DiagramStoreState;
}

describe('zooming into the space-time diagram', () => {
  test('keeps the selected operation at the same position', () => {
    const near = zoomDiagramWindow(diagramState(5_000_000, 5_000_000, 4_200_000), 2, LAST);
    expect(near).toEqual({ visibleDuration: 500_000, endTime: 4_600_000 });
    expect((4_200_000 - (near.endTime! - near.visibleDuration)) / near.visibleDuration).toBeCloseTo(
      0.2,
    );
  });

  test('keeps the centre fixed if nothing is selected or the selection is out of view', () => {
    for (const chosen of [null, 1_000_000]) {
      expect(zoomDiagramWindow(diagramState(5_000_000, 5_000_000, chosen), 2, LAST).endTime).toBe(
        4_750_000,
      );
    }
  });

  test('does not stop the diagram from following playback', () => {
    expect(zoomDiagramWindow(diagramState(5_000_000, null, 4_200_000), 2, LAST).endTime).toBeNull();
  });
});

test('zooming the space-time diagram out far enough to show the latest time makes it follow playback again', () => {
  expect(zoomDiagramWindow(diagramState(5_000_000, 5_000_000, null), 0.5, LAST).endTime).toBe(
    5_500_000,
  );
  expect(zoomDiagramWindow(diagramState(8_900_000, 8_900_000, null), 0.5, LAST).endTime).toBeNull();
});
