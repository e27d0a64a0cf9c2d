// @everyday
import { expect, test } from 'vitest';
import {
  createSimulation,
  migrateDecision,
  migrateLesson,
  migrateRun,
  migrateScenario,
  migrateSystem,
  systemOf,
} from '../../src/engine/internal.ts';
import { parseLesson, evaluateLessonSteps } from '../../src/course/model.ts';
import { readDecisionFile } from '../../src/tools/test-layout/formats/decision-file.ts';
import { readRunFile } from '../../src/formats/scenario/run-file.ts';
import { serializeSystemFile } from '../../src/formats/scenario/system-file.ts';
import { decodeDecision } from '../../src/tools/test-layout/formats/decision-link.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { parseLessonFile } from '../../src/course/lesson/links.ts';
import { restoreBackup } from '../../src/playground/my-work/backup.ts';
import { createWorkLibrary } from '../../src/app/my-work/library.ts';
import { fakeStorage } from '../ports/storage.ts';
import { released } from './fixture.ts';

test('a released system file opens whole, and runs with the trace hash that it had', () => {
  const text = released('system.json');
  const read = readRunFile(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const { run } = read.file;
  expect(JSON.parse(serializeSystemFile(systemOf(run.scenario)!.record))).toMatchObject(
    migrateSystem(JSON.parse(text)),
  );
  const simulation = createSimulation(run);
  simulation.runUntil(20_000_000);
  expect(simulation.traceHash()).toBe('6faf0b62849b5d73');
});

test('a released decision opens whole, from its file and from its link', () => {
  const file = released('decision.json');
  const linked = decodeDecision(new URLSearchParams(released('decision.link')).get('decide')!)!;
  const value = { ...migrateDecision(JSON.parse(file)), deadline: 800_000 };
  for (const text of [file, linked]) expect(readDecisionFile(text)).toMatchObject({ value });
});

test('a released recorded lesson opens whole, from its file and from its link, and its question keeps its answer', () => {
  const file = released('lesson.json');
  const link = decodeLink(released('lesson.link').slice(1));
  for (const lesson of [parseLessonFile(file), parseLesson(link.ok && link.value.lesson?.source)]) {
    if (!lesson.ok) throw new Error(JSON.stringify(lesson.problem));
    expect(lesson.value).toMatchObject(migrateLesson(JSON.parse(file)));
    expect([...evaluateLessonSteps(lesson.value)].map(({ right }) => right)).toEqual([
      [],
      [2],
      [],
      [],
    ]);
  }
});

test('a released run file and topology open whole, and the run has the hash of its link', () => {
  const [run, topology] = ['run.json', 'topology.json'].map((name) => released(name, '92705343b'));
  expect(readRunFile(topology!)).toMatchObject({
    file: { run: { scenario: migrateScenario(JSON.parse(topology!)) } },
  });
  const read = readRunFile(run!);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  expect({ ...read.file.run, playhead: read.file.playhead }).toEqual(migrateRun(JSON.parse(run!)));
  const simulation = createSimulation(read.file.run, { measured: false });
  simulation.runUntil(read.file.playhead!);
  expect(simulation.traceHash()).toBe(JSON.parse(released('links.json', '92705343b'))[2].traceHash);
});

test('a released Export everything is restored whole', async () => {
  const storage = fakeStorage();
  const text = released('my-work.json', '92705343b');
  const work = createWorkLibrary(storage);
  await restoreBackup({ work, storage }, new Blob([text]));
  expect(work.list()).toEqual(JSON.parse(text).items);
});
