/** Runs the commands from the built bundle, which their worker threads need. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { batteryCommand } from '../../src/cli/battery.ts';
import { simulateCommand } from '../../src/cli/simulate.ts';
import { swarmCommand } from '../../src/cli/swarm.ts';
import { command, commandJson } from './command.ts';

vi.setConfig({ testTimeout: 300_000 });

const CITIES = ['pune', 'nagpur', 'nashik'];

function ownFile(
  raft: object = {},
  events: object[] = [],
  client: object = {},
  service: object = {},
): string {
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-operate-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const latency = { kind: 'constant', micros: '8 ms' };
  const scenario = {
    version: 1,
    name: 'shop',
    duration: '10 s',
    detectionDelay: '200 ms',
    sites: CITIES.map((id, at) => ({ id, lon: 74 + at, lat: 19 + (at % 2) })),
    fibres: CITIES.map((a, at) => ({ id: `from-${a}`, a, b: CITIES[(at + 1) % 3], latency })),
    hosts: CITIES.map((id) => ({ id, site: id })),
    services: {
      till: {
        mode: 'cp',
        switchable: true,
        hosts: CITIES,
        initial: { cash: 500 },
        raft,
        ...service,
      },
    },
    clients: CITIES.map((site) => ({
      id: site,
      site,
      service: 'till',
      host: site,
      access: latency,
      deadline: '800 ms',
      key: 'cash',
      ...client,
    })),
    cuts: [],
    timeline: [
      { kind: 'cut', at: '2 s', fibres: ['from-pune', 'from-nashik'] },
      { kind: 'invoke', at: '4 s', client: 'pune', request: { kind: 'check', key: 'cash' } },
      ...events,
    ],
  };
  writeFileSync(join(folder, 'shop.json'), JSON.stringify(scenario));
  return join(folder, 'shop.json');
}

test('`simulate --incident` reports alerts, the causes of failed requests and suggested fixes', async () => {
  expect(await commandJson('simulate', ownFile(), '--incident')).toMatchObject({
    operations: { invoked: 1, ok: 0 },
    incident: {
      wrong: 1,
      classes: {
        bug: 0,
        outage: 0,
        'chosen-consistency': 1,
        'chosen-availability': 0,
        overload: 0,
        settings: 0,
        unexplained: 0,
      },
      missed: ['availability'],
      alerts: [{ name: 'suspicion', clearedMs: null, isTrue: true }, { name: 'errors' }],
      advice: [{ kind: 'mode', id: 'ap', unanswered: 0, inconsistent: 0 }],
    },
  });
});

test('simulate --incident --html prints a page in the chosen language', async () => {
  const { stdout } = await command(['simulate', ownFile(), '--incident', '--html', '--lang', 'hi']);
  expect(stdout).toMatch(/^<!doctype html>\n<html lang="hi">/);
  expect(stdout).toContain('1 में से 1 रिक्वेस्ट में गड़बड़ हुई।');
});

test('the `battery` command’s fault tests pass for a correct scenario and fail for one with an injected bug', async () => {
  const sound = await commandJson<{ tests: { verdict: string }[] }>('battery', ownFile());
  expect(sound.tests.map(({ verdict }) => verdict)).toEqual(Array(6).fill('kept'));
  expect(JSON.stringify(sound)).not.toMatch(/"unexplained":[1-9]/);
  const { code, stdout } = await command([
    'battery',
    ownFile({ bug: 'majority-of-reachable', checkQuorum: false }),
  ]);
  expect(code).toBe(1);
  const [, link] =
    /Split brain · Safety: Broken.*\n.*Guarantee broken: linearizability.*\n +(\S+)/.exec(stdout)!;
  expect(await commandJson('simulate', link!)).toMatchObject({
    consistency: { linearizable: 'violated' },
  });
});

test.each([
  ['--strict', 1, /not met: split-brain, .*choice/],
  ['--require recovery,capacity', 1, /not met: capacity\./],
  ['--require recovery,conflicts', 0, /Availability: Missed/],
])(
  '`battery` exits with 1 only if a target that it is to enforce is not met: %s',
  async (flags, code, text) => {
    const result = await command(['battery', ownFile(), ...flags.split(' ')]);
    expect(result).toMatchObject({ code, stdout: expect.stringMatching(text) });
  },
);

test('`battery --require` fails on a test whose safety is untested', async () => {
  const file = ownFile({}, [], { workload: { readShare: 1 } });
  expect(
    await command(['battery', file, '--mode', 'ap', '--require', 'split-brain']),
  ).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/Split brain.*Availability: Met\n.*No write was confirmed/),
  });
});

test('`simulate` reports the split brain of any scenario, also as a reading', async () => {
  const file = ownFile({ members: ['pune'] }, [
    { kind: 'takeover', at: '6 s', service: 'till', host: 'nagpur' },
  ]);
  expect((await command(['simulate', file])).stdout).toContain('more than one primary for 4.0 s');
  const { stdout } = await command([
    'simulate',
    file,
    '--readings',
    'splitBrainTime,recoveryPoint',
  ]);
  expect(stdout).toMatch(/splitBrainTime +4000\b/);
});

test('`simulate --incident` gives an automatic promotion as the cause of a split brain, and advises against it', async () => {
  const when = { silent: ['pune'], silentAfter: '1 s' };
  const policy = { rules: [{ id: 'standby', hosts: ['nashik'], when, takeover: true }] };
  const workload = { gapMin: '900 ms', gapMax: '950 ms', readShare: 0.4 };
  const file = ownFile({ members: ['pune'] }, [], { workload }, { policy, switchable: false });
  const { stdout } = await command(['simulate', file, '--incident']);
  expect(stdout).toMatch(/Cause: the rule “standby” promoted nashik automatically at 3\.\d\ss/);
  expect(stdout).toMatch(/Without the takeover: inconsistent \d+ → 0/);
  expect(stdout).toMatch(
    /Timeline.*Automatic promotion: nashik \[by the rule “standby”\].*Alert: Split brain/s,
  );
});

test.each([
  ['a file, with a unit', '7 ms', [], false],
  ['a file, without one', 7000, [], true],
  ['--set, with a unit', 7000, ['--set', 'clients.0.deadline=7ms'], false],
  ['--set, without one', '1 s', ['--set', 'clients.0.deadline=7000'], true],
])(
  'a time is offered another unit only if it has none: in %s',
  async (_, deadline, options, isOffered) => {
    const { stderr, code } = await command(['simulate', ownFile({}, [], { deadline }), ...options]);
    const line = stderr.split('\n').find((one) => one.includes('clients.0.deadline'))!;
    expect([code, line.includes('is it')]).toEqual([0, isOffered]);
  },
);

test('`swarm --scenario` exits with 0 if it finds no violation, and with 1 if it finds one', async () => {
  const options = ['swarm', '--scenario', ownFile(), '--runs', '10'];
  const safe = await command(options);
  expect(safe.stdout).toContain('A violation\n  None in 10 runs.');
  expect(safe.stdout).toContain('An outage\n  2 faults are enough');
  expect(safe.code).toBe(0);
  const racing = await command([...options, '--mode', 'tunable', '--goal', 'violation', '--json']);
  expect(JSON.parse(racing.stdout)).toMatchObject({
    findings: [{ goal: 'violation', found: { faults: [], requests: 2 } }],
  });
  expect(racing.code).toBe(1);
});

test.each([
  [simulateCommand, 'mumbai --incident --runs 3', "cannot be used with option '--incident'"],
  [simulateCommand, 'mumbai --html', '--html needs --incident.'],
  [
    simulateCommand,
    'mumbai --incident --targets bank',
    '--targets is one of fintech, e-commerce, social',
  ],
  [batteryCommand, 'mumbay', 'No scenario, file or link "mumbay"'],
  [batteryCommand, 'mumbai --require speed', '--require is one of split-brain'],
  [swarmCommand, '--scenario mumbai --serial', "cannot be used with option '--serial'"],
  [swarmCommand, '--mode ap', '--mode needs --scenario.'],
  [swarmCommand, '--scenario mumbai --goal fire', '--goal is one of violation, lost-write, outage'],
])(
  'the incident and fault-testing commands reject bad input and give the reason: case %#',
  async (run, line, message) => {
    await expect(run(line.split(' '))).rejects.toThrow(message);
  },
);

test('`battery --strict` names a missed goal and lost writes, and its headline names the writes', async () => {
  const when = { silent: ['pune'], silentAfter: '1 s' };
  const policy = { rules: [{ id: 'standby', hosts: ['nashik'], when, takeover: true }] };
  const file = ownFile({ members: ['pune'] }, [], {}, { policy });
  const { code, stdout } = await command(['battery', file, '--strict', '--survive', 'site']);
  expect(code).toBe(1);
  expect(stdout.split('\n')[2]).toMatch(/lose \d+ confirmed writes/);
  expect(stdout).toMatch(/not met: .*survive site, nothing-lost\.\n$/);
});

test.each([
  ['20 ms', true],
  ['900 ms', false],
])(
  '`simulate` says whether a client with a gap of %s gives requests up early',
  async (gapMin, isEarly) => {
    const { stdout, stderr } = await command([
      'simulate',
      ownFile({}, [], { workload: { gapMin } }),
    ]);
    expect([stdout.includes('given up before'), stderr.includes('Make gapMin longer')]).toEqual([
      isEarly,
      isEarly,
    ]);
  },
);

test.each([
  ['EACH_QUORUM', true],
  ['QUORUM', false],
])('`simulate` says whether %s needs the regions that a file lacks', async (write, isWarned) => {
  const { stderr } = await command(['simulate', ownFile({}, [], {}, { mode: 'tunable', write })]);
  expect(stderr.includes('Give each site a “region”')).toBe(isWarned);
});

test('an incident report gives one length for an outage, and advises a setting before a weaker mode', async () => {
  const raft = { electionTimeoutMin: '7 s', electionTimeoutMax: '8 s' };
  const workload = { gapMin: '900 ms', gapMax: '950 ms', readShare: 0.4 };
  const { stdout } = await command(['simulate', ownFile(raft, [], { workload }), '--incident']);
  expect(/no answer for up to (\S+)/.exec(stdout)![1]).toBe(/\(RTO\) +(\S+)/.exec(stdout)![1]);
  expect(stdout).toMatch(/\nAdvice\n.*\n +- services\.till\.raft\.electionTimeoutMin=/);
});
