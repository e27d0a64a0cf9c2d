/**
 * Starts Cassandra with the settings that `decide` printed, and a client in each site. The first site then has a machine
 * paused, is cut off, and has a machine killed. Runs inside the namespaces, and writes `writes.json` to its folder.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { compileClient, startNode } from './cassandra-cluster.mjs';
import { startClient } from './client.mjs';
import { createNetwork } from './network.mjs';
import { until } from './programs.mjs';

const TURN_MS = 200;
const FAULT_MS = 60_000;
const CALM_MS = 30_000;
/** Successive writes go to different keys, so that conditional writes do not contend. */
const KEYS = 20;
const TABLES = {
  merges: {
    table: 'CREATE TABLE IF NOT EXISTS app.items (id text PRIMARY KEY, n counter)',
    write: (id) => `UPDATE app.items SET n = n + 1 WHERE id = '${id}'`,
  },
  money: {
    table: 'CREATE TABLE IF NOT EXISTS app.items (id text PRIMARY KEY, n int)',
    write: (id, turn) => `UPDATE app.items SET n = ${turn} WHERE id = '${id}' IF n != -1`,
  },
};

async function startCluster({ sites, data, parts }, network) {
  const printed = (place) => parts.find((part) => part.place === place).lines.join('\n');
  const hostsOf = ({ id }) => network.hosts.filter(({ name }) => name.startsWith(`${id}-`));
  const servers = sites.flatMap((site) => hostsOf(site).slice(1));
  const processes = [];
  for (const site of sites)
    for (const server of hostsOf(site).slice(1)) {
      const options = { dataCentre: site.id, yaml: printed('cassandra.yaml') };
      processes.push(await startNode(server, servers, options));
    }
  const [java, ...rest] = compileClient('ApplicationClient', servers[0].home);
  const clients = sites.map((site) => {
    const [host, ...contacts] = hostsOf(site);
    const own = printed('application.conf').replace(/(local-datacenter = ).*/, `$1"${site.id}"`);
    writeFileSync(join(host.home, 'application.conf'), own);
    const addresses = contacts.map(({ address }) => address);
    return startClient(host, [java, '-Dconfig.file=application.conf', ...rest, ...addresses]);
  });
  for (const query of [printed('CQL'), TABLES[data].table])
    await until(query, async () => {
      const { type, text } = await clients[0](`define ${query}`, 60_000);
      return type === 'ok' || text.startsWith('AlreadyExists');
    });
  return { clients, firstMachine: processes[0], firstSite: hostsOf(sites[0]) };
}

async function run({ report, folder }) {
  const { sites, data } = report;
  const names = sites.flatMap(({ id, replicas }) => [
    `${id}-client`,
    ...Array.from({ length: replicas }, (_, n) => `${id}-${n + 1}`),
  ]);
  const network = createNetwork(names, folder);
  const { clients, firstMachine, firstSite } = await startCluster(report, network);
  const writeFor = async (lengthMs) => {
    const start = performance.now();
    const writes = [];
    for (let turn = 0; turn * TURN_MS < lengthMs; turn++) {
      await sleep(Math.max(0, start + turn * TURN_MS - performance.now()));
      const sentMs = Math.round(performance.now() - start);
      const send = async ({ id }, i) => {
        const query = TABLES[data].write(`${id}-${turn % KEYS}`, turn);
        const { type, text } = await clients[i](`run ${query}`);
        return { site: id, sentMs, endedMs: Math.round(performance.now() - start), type, text };
      };
      writes.push(Promise.all(sites.map(send)));
    }
    return (await Promise.all(writes)).flat();
  };
  const faults = {
    paused: [() => firstMachine.kill('SIGSTOP'), () => firstMachine.kill('SIGCONT')],
    'cut-off': [() => network.cut(firstSite), () => network.repair(firstSite)],
    crashed: [() => firstMachine.kill('SIGKILL')],
  };
  const phases = {};
  for (const [kind, [begin, end]] of Object.entries(faults)) {
    // The driver reconnects with a growing delay, so a fault waits until all sites have written for a while.
    await until('a calm cluster', async () =>
      (await writeFor(CALM_MS)).every(({ type }) => type === 'ok'),
    );
    const startedAt = new Date().toISOString();
    begin();
    phases[kind] = { startedAt, writes: await writeFor(FAULT_MS) };
    end?.();
  }
  writeFileSync(join(folder, 'writes.json'), JSON.stringify(phases));
}

await run(JSON.parse(process.argv[2]));
// This is the first process of its namespace, so its end ends every server.
process.exit(0);
