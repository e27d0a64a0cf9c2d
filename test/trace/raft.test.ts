// @everyday
/**
 * Golden traces. Each file in raft/ has prose (#), one command per line, and a transcript after `----`. The test
 * re-executes the commands and compares the result; `vitest -u` rewrites the files.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packOperationId } from '../../src/engine/model.ts';
import type { HeldVersion, Operation, ReplicaId } from '../../src/engine/model.ts';
import type { RaftMessage } from '../../src/engine/protocol/raft/messages.ts';
import { RAFT_NOTES } from './notes.ts';
import { RAFT_BUGS } from '../../src/engine/protocol/raft/bugs.ts';
import { Cluster } from './raft/cluster.ts';

const folder = new URL('./raft/', import.meta.url);
const files = readdirSync(folder).filter((file) => file.endsWith('.txt'));

function parseOperation([f = '', a, b]: readonly string[]): Operation {
  const key = 'x';
  switch (f) {
    case 'read':
      return { f, key };
    case 'write':
      return { f, key, data: Number(a) };
    case 'pay':
      return { f: 'update', key, change: { kind: 'pay', amount: Number(a) } };
    case 'cas':
      return { f, key, expected: Number(a), data: Number(b) };
    default:
      throw new Error(`unknown operation ${f}`);
  }
}

const ids = (text: string): number[] => text.split(',').map(Number);

function ends(text: string | undefined): [number, number] {
  const [from, to] = (text ?? '').split('->').map(Number);
  if (from === undefined || to === undefined) throw new Error(`not a pair: ${text}`);
  return [from, to];
}

function create(options: readonly string[]): Cluster {
  const given = new Map(options.slice(1).map((o) => o.split('=') as [string, string]));
  const bug = RAFT_BUGS.find((m) => m === given.get('bug'));
  return new Cluster({
    size: Number(options[0]),
    initial: { x: Number(given.get('x') ?? 0) },
    settings: {
      preVote: given.get('preVote') !== 'off',
      ...(given.get('reads') === 'lease' && { reads: 'lease' as const }),
      ...(given.get('reads') === 'follower' && { reads: 'follower' as const }),
      ...(given.get('reads') === 'local' && { reads: 'local' as const }),
      ...(given.has('voters') && { voters: ids(given.get('voters')!) }),
      ...(given.get('membership') === 'single-server' && { membership: 'single-server' as const }),
      ...(given.has('snapshotAfter') && { snapshotAfter: Number(given.get('snapshotAfter')) }),
    },
    ...(bug && { bug }),
    ...(given.has('brings') && { brings: ids(given.get('brings')!).map(versionOf) }),
  });
}

/** Builds a replica's version of key x from before a switch to Raft. `data` is both the value and the timestamp. */
function versionOf(data: number, replica: ReplicaId): HeldVersion[] {
  return [
    { key: 'x', value: { id: packOperationId(replica, data), data }, stamp: [data, replica] },
  ];
}

/**
 * Formats one line per replica: role, term, vote, the term of each log entry, commit index and applied value. A prefix
 * such as "3:" gives the index at which the log starts.
 */
function describe(cluster: Cluster): string[] {
  return cluster.seats.map(({ state }, id) => {
    if (!state) return `n${id} down`;
    const { entries, first, length } = state.log;
    const log = entries.slice(first === 0 ? 1 : 0, length - first).map(({ term }) => term);
    const from = first === 0 ? '' : `${first}: `;
    return `n${id} ${state.role.kind} term=${state.term} vote=${state.votedFor ?? 'none'} log=[${from}${log.join(' ')}] commit=${state.commitIndex} x=${cluster.value(id)}`;
  });
}

function perform(cluster: Cluster, command: string): void {
  const [verb = '', first, ...rest] = command.split(' ');
  const kind = rest[0] as RaftMessage['kind'] | undefined;
  switch (verb) {
    case 'timeout':
      return cluster.timeout(Number(first), rest[0] as 'election' | undefined);
    case 'ask': {
      const [client, ordinal] = (rest[0] ?? '').slice(1).split(':').map(Number);
      cluster.invoke(Number(first), parseOperation(rest.slice(1)), client, ordinal);
      return undefined;
    }
    case 'elect':
      // This election is only setup, so discard its transcript; election.txt tests elections.
      cluster.elect(Number(first));
      cluster.transcript.length = 0;
      return undefined;
    case 'deliver':
      return cluster.deliver(...ends(first), kind);
    case 'drop':
      return cluster.drop(...ends(first), kind);
    case 'stabilize':
      return cluster.stabilize();
    case 'cut':
      return cluster.cut(...[first ?? '', ...rest].map(ids));
    case 'heal':
      return cluster.heal();
    case 'crash':
      return cluster.crash(Number(first));
    case 'restart':
      return cluster.restart(Number(first));
    case 'members':
      return cluster.configure(ids(first ?? ''));
    case 'takeover':
      return cluster.takeOver(Number(first));
    case 'transfer':
      return cluster.transfer(...ends(first));
    case 'hold-disk':
      return cluster.holdDisk(Number(first));
    case 'sync':
      return cluster.sync(Number(first));
    case 'pass':
      cluster.now += Number(first) * 1000;
      return undefined;
    case 'show':
      cluster.transcript.push(...describe(cluster));
      return undefined;
    default:
      throw new Error(`unknown command ${command}`);
  }
}

function render(source: string): string {
  let cluster: Cluster | null = null;
  const sections = source.split(/^(?=#)/m).map((section) => {
    const [script = ''] = section.split(/^----$/m);
    const lines = script.trimEnd().split('\n');
    const transcript: string[] = [];
    for (const line of lines) {
      if (line === '' || line.startsWith('#') || line.startsWith(' ')) continue;
      const [verb, ...options] = line.split(' ');
      if (verb === 'cluster') {
        cluster = create(options);
        cluster.transcript.length = 0;
      } else if (cluster) perform(cluster, line);
      transcript.push(...(cluster?.transcript.splice(0) ?? []));
    }
    return `${script.trimEnd()}\n----\n${transcript.join('\n')}\n`;
  });
  return sections.join('\n');
}

test.each(files)('Raft replicas reproduce the golden trace %s', async (file) => {
  const path = new URL(file, folder);
  await expect(render(readFileSync(path, 'utf8'))).toMatchFileSnapshot(path.pathname);
});

test('every kind of Raft protocol event appears in a golden trace', () => {
  const text = files.map((file) => readFileSync(new URL(file, folder), 'utf8')).join('\n');
  const unseen = RAFT_NOTES.filter((note) => !new RegExp(`^ {2}# ${note}\\b`, 'm').test(text));
  expect(unseen).toEqual([]);
});
