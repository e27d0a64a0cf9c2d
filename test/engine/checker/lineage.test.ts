import { expect, test } from 'vitest';
import { VersionLineage } from '../../../src/engine/checker/lineage.ts';
import { INITIAL_VERSION_ID } from '../../../src/engine/model.ts';

function descents(lineage: VersionLineage, versions: readonly number[]): string[] {
  return versions.flatMap((a) =>
    versions
      .filter((b) => a !== b && lineage.relationOf(a, b) === 'ancestor')
      .map((b) => `${a}-${b}`),
  );
}

test('in the version graph, linking two chains of versions makes each older version an ancestor of every newer one', () => {
  const lineage = new VersionLineage();
  lineage.setParent(1, INITIAL_VERSION_ID);
  lineage.setParent(3, 2);
  lineage.setParent(4, 3);
  expect(descents(lineage, [1, 2, 3, 4])).toEqual(['2-3', '2-4', '3-4']);
  lineage.setParent(2, 1);
  expect(descents(lineage, [1, 2, 3, 4])).toEqual(['1-2', '1-3', '1-4', '2-3', '2-4', '3-4']);
});

test('the version graph ignores a parent link that would create a cycle', () => {
  const lineage = new VersionLineage();
  lineage.setParent(2, 1);
  lineage.setParent(1, 2);
  lineage.setParent(1, 1);
  expect(descents(lineage, [1, 2])).toEqual(['1-2']);
  lineage.setParent(1, 3);
  expect(descents(lineage, [1, 2, 3])).toEqual(['1-2', '3-1', '3-2']);
});

test('when a version is given a second parent, the version graph keeps only the first', () => {
  const lineage = new VersionLineage();
  lineage.setParent(1, INITIAL_VERSION_ID);
  lineage.setParent(2, INITIAL_VERSION_ID);
  lineage.setParent(3, 1);
  lineage.setParent(3, 2);
  expect(descents(lineage, [1, 2, 3])).toEqual(['1-3']);
});
