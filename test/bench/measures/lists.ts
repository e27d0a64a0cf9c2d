/**
 * End-to-end time of `check` on a long list-append history, with a 1 GB heap. The file imitates Jepsen's
 * output: 20 clients, up to 4 steps per transaction, 256 appends per list.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { count } from '../../../src/ui/text/format.ts';
import type { Figures } from '../rows.ts';
import { tenths, timed } from '../timing.ts';

const TRANSACTIONS = 100_000;
const MEGABYTES = 1024;
const CLIENTS = 20;
const LISTS = 10;
const APPENDS = 256;

export function measure(root: string): Figures {
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-lists-'));
  try {
    const file = join(folder, 'lists.edn');
    writeFileSync(file, listHistory());
    const command = [
      `--max-old-space-size=${MEGABYTES}`,
      join(root, 'src/cli/launch.mjs'),
      'check',
    ];
    const checked = () => spawnSync(process.execPath, [...command, file], { encoding: 'utf8' });
    // Untimed first call, which may have to build the CLI.
    spawnSync(process.execPath, [...command, '--help']);
    let output = '';
    const ms = timed(() => (output = checked().stdout));
    if (!output.includes(`${count(TRANSACTIONS)} operations`)) throw new Error(output);
    return { listsSeconds: tenths(ms / 1000) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function listHistory(): string {
  let state = 1;
  const below = (end: number): number => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fffffff;
    return (state >>> 8) % end;
  };
  const lists = Array.from({ length: LISTS }, (_, key) => ({ key, held: [] as number[] }));
  let keys = LISTS;
  let element = 0;
  const lines: string[] = [];
  const open: string[] = [];
  for (let i = 0; i < TRANSACTIONS; i++) {
    const process = i % CLIENTS;
    if (open[process]) lines.push(open[process]);
    const [invoked, output]: [string[], string[]] = [[], []];
    for (let step = below(4); step >= 0; step--) {
      const list = lists[below(LISTS)]!;
      if (below(2)) {
        invoked.push(`[:r ${list.key} nil]`);
        output.push(`[:r ${list.key} [${list.held.join(' ')}]]`);
        continue;
      }
      list.held.push(++element);
      invoked.push(`[:append ${list.key} ${element}]`);
      output.push(`[:append ${list.key} ${element}]`);
      if (list.held.length === APPENDS) Object.assign(list, { key: keys++, held: [] });
    }
    const event = (type: string, value: readonly string[]): string =>
      `{:process ${process}, :type :${type}, :f :txn, :value [${value.join(' ')}]}`;
    lines.push(event('invoke', invoked));
    open[process] = event('ok', output);
  }
  return [...lines, ...open].join('\n');
}
