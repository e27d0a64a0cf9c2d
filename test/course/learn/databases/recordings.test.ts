/** Holds the page's figures and its written sentences against the files in public/recordings/. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { checkCommand } from '../../../../src/cli/check.ts';
import { DATABASES } from '../../../../src/course/content/answers/databases.ts';
import {
  RECORDED_SETTINGS,
  RECORDINGS,
  PARTITION_SIDES,
  isPromisedLinearizable,
  findRecordingByName,
  findRecording,
  lanesOfSide,
} from '../../../../src/course/learn/databases/recordings.ts';
import {
  recordingResult,
  resultNote,
  answeredPercent,
  describeRepetitions,
  colourKeyOfResult,
} from '../../../../src/course/learn/databases/sentences.ts';
import { LECTURE_SETTINGS_BY_STEP } from '../../../../src/course/learn/databases/talk-picture.tsx';
import { en } from '../../../../src/course/learn/databases/text/en.ts';
import { loadRecordingWords } from '../../../../src/course/learn/databases/text/load.ts';

interface Event {
  readonly process: number | string;
  readonly type: string;
  readonly f: string;
  readonly value: number | number[];
  readonly side: string;
  readonly time: number;
  readonly error?: string;
  readonly 'final?'?: true;
}

const words = await loadRecordingWords('en');
const pathOf = (id: string) =>
  fileURLToPath(new URL(`../../../../public/recordings/${id}.jsonl`, import.meta.url));
const eventsOf = (id: string) =>
  readFileSync(pathOf(id), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Event);
const timesOf = (events: Event[], name: string) =>
  events.filter(({ f }) => f === name).map(({ time }) => time);

function operationsIn(events: Event[]) {
  const clients = events.filter(({ process }) => process !== 'nemesis');
  return clients.flatMap((call, at) => {
    if (call.type !== 'invoke') return [];
    const end = clients.find(({ process }, other) => other > at && process === call.process);
    return {
      ...call,
      isOk: end?.type === 'ok',
      end: end?.time ?? Infinity,
      shows: new Set([end?.value].flat()),
    };
  });
}

/** The figures by their definitions, with none of the app's code. */
function recount(events: Event[]) {
  const all = operationsIn(events);
  const final = all.findLast((one) => one['final?'] && one.isOk)!.shows;
  const adds = all.filter(({ f, isOk }) => f === 'add' && isOk);
  const survivors = adds.filter(({ value }) => final.has(value as number));
  const reads = all.filter(({ f, isOk }) => f === 'read' && isOk);
  const cut = timesOf(events, 'start-partition')[1]!;
  const later = all.filter(
    ({ f, side, time }) => f === 'add' && side === 'majority' && time >= cut,
  );
  const back = Math.min(...later.filter(({ isOk }) => isOk).map(({ end }) => end));
  return {
    lost: adds.length - survivors.length,
    dirty: reads.filter(({ shows }) => [...shows].some((one) => !final.has(one))).length,
    stale: reads.filter(({ shows, time }) =>
      survivors.some(({ value, end }) => end < time && !shows.has(value as number)),
    ).length,
    outageMs: later[0]!.isOk ? 0 : back === Infinity ? null : Math.round((back - cut) / 1e6),
  };
}

describe.each(RECORDINGS)('the recording $id', (recording) => {
  const { id, stale, dirty, lost, outageMs, verdict, runs, shipped } = recording;

  test('is decided, and has the same figures on the page, with `check`, in a recount and among its runs', async () => {
    expect(['ok', 'violated']).toContain(verdict);
    const printed = await checkCommand([pathOf(id), '--json']);
    const result = JSON.parse(typeof printed === 'string' ? printed : printed.text) as object;
    expect(result).toMatchObject({ verdict, counts: { stale, dirty, lost } });
    expect(recount(eventsOf(id))).toEqual({ stale, dirty, lost, outageMs });
    expect(runs).toHaveLength(3);
    expect(runs[shipped]).toMatchObject({
      stale,
      dirty,
      lost,
      outageMs,
      isLinearizable: verdict === 'ok',
    });
    const outages = runs.map((run) => run.outageMs ?? Infinity).toSorted((a, b) => a - b);
    expect(outages[1]).toBe(outageMs ?? Infinity);
  });

  test('has a row and an address, and is the experiment that the page describes', () => {
    const { database, setting, leader, lanes } = recording;
    expect(id).toBe(`${database}-${setting}-${leader}`);
    expect(DATABASES[database].settings).toHaveProperty(setting);
    expect(en.labels).toHaveProperty(`${database}-${setting}`);
    expect(findRecordingByName(id)).toBe(recording);
    expect(leader === 'none').toBe(database === 'cassandra');
    expect(lanes.pairs.map(({ name }) => name)).toEqual(PARTITION_SIDES);
    expect(lanes.faults).toHaveLength(1);
    expect(Math.round(lanes.faultMs! / 1000)).toBe(45);
    for (const { reads, writes } of lanes.pairs)
      for (const { asked } of [reads, writes])
        expect((1000 * asked) / lanes.durationMs!).toBeCloseTo(2, 0);
  });

  test('either falls silent or goes wrong, in a way that the page can name, and keeps what is promised', () => {
    const finding = recordingResult(recording);
    if (finding === 'other') {
      const reads = operationsIn(eventsOf(id)).filter(({ f, isOk }) => f === 'read' && isOk);
      const wentBack = reads.some(({ shows, time }) =>
        reads.some(
          (earlier) => earlier.end < time && [...earlier.shows].some((one) => !shows.has(one)),
        ),
      );
      expect(wentBack).toBe(true);
    }
    if (finding === 'none')
      expect(answeredPercent(lanesOfSide(recording, 'minority').writes)).toBeLessThan(100);
    if (isPromisedLinearizable(recording))
      expect([verdict, ...runs.map((run) => run.stale + run.dirty + run.lost)]).toEqual([
        'ok',
        0,
        0,
        0,
      ]);
  });

  test('shows requests that are in its history, in their order, exactly if something went wrong', () => {
    const { offence } = recording;
    const told = {
      none: /^$/,
      lost: /^confirmed final$/,
      dirty: /shows final$/,
      stale: /^confirmed lacks$/,
      other: /^unconfirmed shows lacks$/,
    };
    expect(offence?.steps.map(({ act }) => act).join(' ') ?? '').toMatch(
      told[recordingResult(recording)],
    );
    if (!offence) return;
    const events = eventsOf(id);
    const cut = timesOf(events, 'start-partition')[1]!;
    const steps = operationsIn(events).flatMap(({ f, value, isOk, shows, side, time, end }) => {
      const step = (act: string, when: number) => ({
        act,
        side,
        atMs: Math.round((when - cut) / 1e6),
      });
      if (f === 'add')
        return value === offence.value
          ? [isOk ? step('confirmed', end) : step('unconfirmed', time)]
          : [];
      if (!isOk) return [];
      return shows.has(offence.value)
        ? [step('shows', end)]
        : [step('lacks', time), step('final', time)];
    });
    for (const step of offence.steps)
      expect(steps).toContainEqual({ ...step, side: step.side ?? undefined });
    const times = offence.steps.map(({ atMs }) => atMs);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });
});

const at = (place: string) => findRecordingByName(place)!;
const settingsOf = (database: string) =>
  RECORDINGS.filter(({ id }) => id.startsWith(database)).map(({ serverSettings }) =>
    JSON.stringify(serverSettings),
  );

test('only PostgreSQL’s failover lacks a placement, and its note tells what we did', () => {
  const lacking = RECORDED_SETTINGS.filter(
    (setting) => !PARTITION_SIDES.every((side) => findRecording(setting, side)),
  );
  expect(lacking).toEqual([{ database: 'postgresql', setting: 'failover' }]);
  const events = eventsOf(at('postgresql-failover').id);
  const secondsBetween = (from: string, to: string) =>
    (timesOf(events, to)[0]! - timesOf(events, from)[0]!) / 1e9;
  expect(secondsBetween('start-partition', 'promote')).toBeCloseTo(5, 0);
  expect(Math.abs(secondsBetween('stop-partition', 'stop-primary'))).toBeLessThan(2);
  for (const id of ['asynchronous', 'synchronous'])
    expect(timesOf(eventsOf(at(`postgresql-${id}`).id), 'promote')).toEqual([]);
});

test.each([
  ['etcd', /pre-vote":"true/],
  ['postgresql-synchronous', /ANY 2/],
  ['redis-minReplicas', /min-replicas-to-write":"2"/],
])('the note on %s names a setting that its recordings had', (rows, setting) => {
  expect(settingsOf(rows)).not.toEqual([]);
  for (const settings of settingsOf(rows)) expect(settings).toMatch(setting);
});

test('Sentinel waits 30 s, as its note says', () => {
  expect(at('redis-sentinel').outageMs).toBeGreaterThan(30_000);
});

test('the notes on outages fit their recordings', () => {
  const secondsOf = (place: string) =>
    at(place).runs.map(({ outageMs }) => Math.round(outageMs! / 1000));
  expect(secondsOf('postgresql-synchronous-minority')).toEqual([60, 60, 60]);
  expect(secondsOf('mongodb-majority-majority').filter(Boolean)).toEqual([18]);
  for (const setting of Object.keys(DATABASES.mongodb.settings))
    for (const seconds of secondsOf(`mongodb-${setting}-minority`))
      expect(Math.abs(seconds - 17)).toBeLessThanOrEqual(6);
});

test('lost writes beyond those of the cut were confirmed just after the repair', () => {
  for (const recording of RECORDINGS) {
    const { lost, answeredInFault } = lanesOfSide(recording, 'minority').writes;
    if (lost <= answeredInFault) continue;
    const events = eventsOf(recording.id);
    const all = operationsIn(events);
    const final = all.findLast((one) => one['final?'] && one.isOk)!.shows;
    const repair = timesOf(events, 'stop-partition')[0]!;
    const late = all.filter(
      ({ f, isOk, value, end }) =>
        f === 'add' && isOk && end > repair && !final.has(value as number),
    );
    expect(late, recording.id).toHaveLength(lost - answeredInFault);
  }
});

test('a clean recording without a promise is not green, and names what the other placement showed', () => {
  expect(colourKeyOfResult(at('etcd-linearizable-minority'))).toBe('none');
  expect(colourKeyOfResult(at('zookeeper-local-minority'))).toBe('unpromised');
  expect(resultNote(words, at('zookeeper-local-minority'))).toBe(
    `leader in majority: ${at('zookeeper-local-majority').stale} stale reads`,
  );
});

test('the recordings differ from their models as the page says', () => {
  const writesOf = (place: string) =>
    PARTITION_SIDES.map((side) => lanesOfSide(at(place), side).writes.answeredInFault);
  const said: Record<keyof typeof words.databases.unlikeModel, (place: string) => boolean> = {
    'mongodb-majority': (place) => at(place).dirty > 2 * at(place).stale,
    'postgresql-synchronous': (place) => writesOf(place).join() === '0,0',
    'redis-minReplicas': (place) =>
      at(place).runs.some(({ outageMs }) => (outageMs ?? Infinity) > at(place).lanes.faultMs!),
    'zookeeper-readOnly': (place) => at(place).dirty > 0 && at(place).lost === 0,
  };
  for (const [setting, holds] of Object.entries(said))
    expect(holds(`${setting}-minority`), setting).toBe(true);
});

test('Cassandra loses nothing, as its note says', () => {
  expect(RECORDINGS.filter(({ database, lost }) => database === 'cassandra' && lost > 0)).toEqual(
    [],
  );
});

test('at QUORUM, Cassandra’s minority times out before it refuses, as its note says', () => {
  for (const { id } of RECORDINGS.filter((recording) =>
    recording.id.startsWith('cassandra-quorum'),
  )) {
    const errors = eventsOf(id).flatMap(({ side, error }) => (side === 'minority' && error) || []);
    expect(errors[0]).toMatch(/timeout/i);
    expect(errors).toContainEqual(expect.stringMatching(/Unavailable/));
  }
});

test('a row states the range of its recordings, also for a mark that the shown one lacks', () => {
  const spread = (...runs: [outageMs: number | null, stale: number, lost: number][]) =>
    describeRepetitions(words, {
      ...RECORDINGS[0]!,
      runs: runs.map(([outageMs, stale, lost]) => ({
        outageMs,
        stale,
        dirty: 0,
        lost,
        isLinearizable: stale + lost === 0,
      })),
    }).replaceAll('\u00a0', ' ');
  expect(spread([900, 7, 0], [12_400, 7, 20])).toBe(
    'Across 2 recordings: 7 stale reads, 0–20 lost writes, the majority without writes for 0.9–12 s.',
  );
  expect(spread([0, 0, 0], [null, 0, 0])).toBe(
    `Across 2 recordings: ${en.noMarks}, ${en.outageToEnd(1)}.`,
  );
});

test('the talk shows five defaults, and then a database whose settings choose between silence and loss', () => {
  const [defaults, settings] = LECTURE_SETTINGS_BY_STEP.map((rows) =>
    rows.map((row) => findRecording(row, 'minority')!),
  );
  expect(
    defaults!.map(({ database, setting }) =>
      Object.keys(DATABASES[database].settings).indexOf(setting),
    ),
  ).toEqual([0, 0, 0, 0, 0]);
  expect(settings!.map(recordingResult)).toEqual(['dirty', 'none', 'lost']);
  expect(lanesOfSide(settings![1]!, 'minority').reads.answeredInFault).toBe(0);
});
