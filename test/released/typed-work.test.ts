/** Typed histories, typed logs, titled boards and runs, as release `346ab3613` stored and shared them. */
import { expect, onTestFinished, test } from 'vitest';
import { createWorkLibrary } from '../../src/app/my-work/library.ts';
import { createSimulation } from '../../src/engine/internal.ts';
import type { Run } from '../../src/engine/internal.ts';
import { decodeLink } from '../../src/formats/link/link.ts';
import { readRunFile } from '../../src/formats/scenario/run-file.ts';
import { restoreBackup } from '../../src/playground/my-work/backup.ts';
import { decodeHistory, parseSavedHistory } from '../../src/whiteboard/history/formats.ts';
import { boardFromRun } from '../../src/whiteboard/model.ts';
import { labelsOfRun } from '../../src/whiteboard/model/labels.ts';
import { parseBoardRun } from '../../src/whiteboard/storage.ts';
import { isShown, openAppHarness } from '../app/app-harness.ts';
import { valueOf } from '../engine/runs.ts';
import { fakeStorage } from '../ports/storage.ts';
import { released } from './fixture.ts';

const file = (name: string): string => released(name, '346ab3613');
const LINKS: { name: string; link: string; traceHash: string }[] = JSON.parse(file('links.json'));
const HISTORY: { link: string; text: string } = JSON.parse(file('history.json'));
const TITLE = 'Stale read, पुराना जवाब';

function linkWith(name: string) {
  const { link, traceHash } = LINKS.find((candidate) => candidate.name === name)!;
  return { ...valueOf(decodeLink(link)), traceHash };
}

function reopen() {
  const { local, session } = JSON.parse(file('storage.json'));
  const harness = openAppHarness({
    saved: new Map(Object.entries(local)),
    tab: new Map(Object.entries(session)),
    traffic: true,
  });
  onTestFinished(harness.app.stop);
  return harness;
}

function storedBoard(title: string): Run {
  const items = reopen().app.work.list();
  return parseBoardRun(items.find((item) => item.kind === 'board' && item.title === title)!.text)!;
}

test('a released typed history keeps every space, in its link and in storage', () => {
  const items = reopen().app.work.list();
  expect(decodeHistory(new URL(HISTORY.link).searchParams.get('history')!)).toBe(HISTORY.text);
  expect(parseSavedHistory(items.find(({ kind }) => kind === 'history')!.text)).toBe(HISTORY.text);
});

test('a released titled board keeps its title and every step, in its link and in storage', () => {
  const linked = linkWith('a titled board');
  for (const run of [linked.run, storedBoard(TITLE)]) {
    const { board, skipped } = boardFromRun(run)!;
    expect([labelsOfRun(run).title, skipped]).toEqual([TITLE, 0]);
    expect(board.simulation.traceHash()).toBe(linked.traceHash);
  }
});

test('released typed logs keep their entries, terms and names, in their link and in storage', () => {
  for (const run of [linkWith('typed Raft logs').run, storedBoard('')]) {
    expect(boardFromRun(run)!.board.settings.logs).toMatchObject([
      { term: 4, log: [1, 1, 2] },
      { term: 4, log: [1, 1, 3, 3] },
      { term: 4, log: [1, 1] },
    ]);
    expect(Object.values(labelsOfRun(run).names!)).toEqual(['S1', 'S2', 'S3']);
  }
});

test('a released saved run comes back with its paying traffic, its wallet and its trace hash', () => {
  const { state, until } = reopen();
  const { playhead, traceHash } = linkWith('the default traffic, shared from the page');
  until((now) => isShown(now) && now.summary.time === playhead);
  expect(state().scenario.services['main']!.initial).toEqual({ wallet: 10_000 });
  expect(state().summary.traceHash).toBe(traceHash);
});

test('a released run file has the trace hash of its link', () => {
  const read = readRunFile(file('run.json'));
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const simulation = createSimulation(read.file.run, { measured: false });
  simulation.runUntil(read.file.playhead!);
  expect(simulation.traceHash()).toBe(linkWith('R = 2 and W = 3').traceHash);
});

test('a released Export everything with a history and two boards is restored whole', async () => {
  const storage = fakeStorage();
  const work = createWorkLibrary(storage);
  await restoreBackup({ work, storage }, new Blob([file('my-work.json')]));
  expect(work.list()).toEqual(JSON.parse(file('my-work.json')).items);
});
