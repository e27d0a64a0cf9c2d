/**
 * The one experiment: five servers are split two and three, while a client on each side adds unique numbers to a set
 * and reads it. Runs inside the namespaces, and writes `history.jsonl` and `run.json` to its folder.
 */
import { writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startClient } from './client.mjs';
import { DATABASES } from './databases/index.mjs';
import { createNetwork } from './network.mjs';
import { until } from './programs.mjs';
import { CUT_MS, END_MS, REPAIR_MS, SIDES, TIMEOUT_MS, TURN_MS, requestOf } from './schedule.mjs';

function createHistory() {
  const start = performance.now();
  const lines = [];
  const idle = { minority: [], majority: [] };
  let processes = 0;
  let worstLagMs = 0;
  const log = (event) => {
    const time = Math.round((performance.now() - start) * 1000) * 1000;
    lines.push(`${JSON.stringify({ ...event, time })}\n`);
  };
  return {
    text: () => lines.join(''),
    worstLagMs: () => Math.round(worstLagMs),
    async at(ms) {
      await sleep(Math.max(0, start + ms - performance.now()));
      worstLagMs = Math.max(worstLagMs, performance.now() - start - ms);
    },
    /** As in Jepsen, a fault is logged before and after it is made. */
    async nemesis(f, value, act) {
      log({ process: 'nemesis', type: 'info', f, value: null });
      await act();
      log({ process: 'nemesis', type: 'info', f, value });
    },
    /** A process whose addition has an unknown outcome is never used again. A read has no effect, so it fails. */
    async request(side, f, value, send, marks) {
      const process = idle[side].pop() ?? processes++;
      const event = (type, more) => log({ process, type, f, value, side, ...marks, ...more });
      event('invoke');
      const { type, text } = await send();
      if (type !== 'ok') event(f === 'read' ? 'fail' : type, { error: text });
      else if (f === 'add') event('ok');
      else event('ok', { value: (text.match(/\d+/g) ?? []).map(Number).sort((a, b) => a - b) });
      if (type !== 'info' || f === 'read') idle[side].push(process);
      return type;
    },
  };
}

/** The leader, if there is one, comes first on its side. */
function sidesOf(servers, leader, placement) {
  const others = servers.filter((server) => server !== leader);
  const order = leader ? others.toSpliced(placement === 'minority' ? 0 : 2, 0, leader) : others;
  return { minority: order.slice(0, 2), majority: order.slice(2) };
}

async function sendRequests(history, clients) {
  const requests = [];
  for (let turn = 0; turn * TURN_MS < END_MS; turn++) {
    await history.at(turn * TURN_MS);
    const { side, value } = requestOf(turn);
    const isAdd = value !== null;
    const send = () => clients[side](isAdd ? `add ${value}` : 'read');
    requests.push(history.request(side, isAdd ? 'add' : 'read', value, send));
  }
  await Promise.all(requests);
}

async function record({ database, setting, leader, isControl, folder }) {
  const network = createNetwork(['n1', 'n2', 'n3', 'n4', 'n5', ...SIDES], folder);
  const servers = network.hosts.slice(0, 5);
  const cluster = await DATABASES[database].start(servers, setting);
  const sides = sidesOf(servers, cluster.leader, leader);
  const [minorityClient, majorityClient] = network.hosts.slice(5);
  const clients = {
    minority: startClient(minorityClient, cluster.client(sides.minority, sides.majority)),
    majority: startClient(majorityClient, cluster.client(sides.majority, sides.minority)),
  };
  await cluster.prepare?.(clients);
  const answers = async (client, verb) => (await client(verb)).type === 'ok';
  for (const side of SIDES)
    await until(`the ${side}’s client`, () => answers(clients[side], 'read'));
  await cluster.warmUp?.(clients);
  await sleep(TIMEOUT_MS);
  if (cluster.findLeader && (await cluster.findLeader()) !== cluster.leader)
    throw new Error('The leader changed before the experiment began.');

  const startedAt = new Date().toISOString();
  const history = createHistory();
  const names = SIDES.map((side) => sides[side].map(({ name }) => name));
  const cutOff = [...sides.minority, minorityClient];
  const partition = async () => {
    const context = { history, sides, clients };
    await history.at(CUT_MS);
    await history.nemesis('start-partition', names, () => network.cut(cutOff));
    await cluster.afterCut?.(context);
    await history.at(REPAIR_MS);
    await cluster.beforeRepair?.(context);
    await history.nemesis('stop-partition', 'network-healed', () => network.repair(cutOff));
    await cluster.afterRepair?.(context);
  };
  await Promise.all([sendRequests(history, clients), isControl || partition()]);

  await until('the final read', () => answers(clients.majority, 'final'));
  const send = () => clients.majority('final');
  if ((await history.request('majority', 'read', null, send, { 'final?': true })) !== 'ok')
    throw new Error('The final read was not answered.');
  writeFileSync(join(folder, 'history.jsonl'), history.text());
  const machine = { load: Number(loadavg()[0].toFixed(1)), worstLagMs: history.worstLagMs() };
  writeFileSync(join(folder, 'run.json'), JSON.stringify({ startedAt, ...machine }));
}

await record(JSON.parse(process.argv[2]));
// This is the first process of its namespace, so its end ends every server.
process.exit(0);
