import { expect, test } from 'vitest';
import { pageInQuery } from '../../src/app/state/destinations.ts';
import { resolveStoredPanelId } from '../../src/app/state/panels.ts';
import { DATABASE_IDS } from '../../src/course/content/answers/databases.ts';
import { QUESTION_IDS } from '../../src/course/content/answers/questions.ts';
import { findRecordingByName } from '../../src/course/learn/databases/recordings.ts';
import { installFeatures } from '../../src/ui/kit/registry.ts';
import { FEATURES } from '../../src/entries/features.ts';
import { released } from './fixture.ts';

installFeatures(FEATURES);

const { pages, questions, databases } = JSON.parse(released('addresses.json', '9bbed7905'));

test.each(Object.entries<string>(pages))(
  '%s opens the page %s, or its successor',
  (address, page) => {
    expect(pageInQuery(address)).toBe(resolveStoredPanelId(page) ?? page);
  },
);

test('every released `?question=ID` and `?databases=ID` still names one', () => {
  expect(QUESTION_IDS).toEqual(expect.arrayContaining(questions));
  expect(DATABASE_IDS).toEqual(expect.arrayContaining(databases));
});

test('every released address of a recording opens that recording', () => {
  const { recordings } = JSON.parse(released('addresses.json', '92705343b'));
  expect(recordings.map((id: string) => findRecordingByName(id)?.id)).toEqual(recordings);
});
