/** A real etcd cluster on loopback, started with the flags that Decide prints. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';

const HOST = '127.0.0.1';
export const median = (values: readonly number[]): number => {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2;
};

async function listening(server: Server): Promise<number> {
  await once(server.listen(0, HOST), 'listening');
  return (server.address() as AddressInfo).port;
}

async function freeUrls(length: number): Promise<string[]> {
  const servers = Array.from({ length }, () => createServer());
  const ports = await Promise.all(servers.map(listening));
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports.map((port) => `http://${HOST}:${port}`);
}

export async function loopbackRoundTripMs(): Promise<number> {
  const server = createServer((echo) => echo.setNoDelay().pipe(echo));
  const socket = connect(await listening(server), HOST).setNoDelay();
  const times: number[] = [];
  while (times.length < 200) {
    const start = performance.now();
    socket.write('.');
    await once(socket, 'data');
    times.push(performance.now() - start);
  }
  socket.end();
  server.close();
  return median(times);
}

async function post<T>(url: string, body: object, timeoutMs: number): Promise<T> {
  const signal = AbortSignal.timeout(timeoutMs);
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body), signal });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as T;
}

export const put = (url: string, timeoutMs = 1000) =>
  post(`${url}/v3/kv/put`, { key: btoa('key'), value: btoa('value') }, timeoutMs);

/** Only the members' addresses are replaced, since the printed host names are placeholders. */
export async function startCluster(etcd: string, flags: readonly string[]) {
  const names = [...flags.join(' ').matchAll(/([\w-]+)=http:/g)].map(([, name]) => name!);
  const urls = await freeUrls(2 * names.length);
  const clientUrls = urls.slice(0, names.length);
  const peerUrls = urls.slice(names.length);
  const local = flags.map((flag) =>
    flag.replace(/http:\/\/([\w-]+):2380/g, (_, name: string) => peerUrls[names.indexOf(name)]!),
  );
  const folder = mkdtempSync(join(tmpdir(), 'cap-local-etcd-'));
  const members: ChildProcess[] = [];
  const start = (i: number): void => {
    const own = [
      `--name=${names[i]}`,
      `--data-dir=${join(folder, names[i]!)}`,
      `--listen-peer-urls=${peerUrls[i]}`,
      `--initial-advertise-peer-urls=${peerUrls[i]}`,
      `--listen-client-urls=${clientUrls[i]}`,
      `--advertise-client-urls=${clientUrls[i]}`,
    ];
    members[i] = spawn(etcd, [...local, ...own], { stdio: 'ignore', env: {} });
  };
  const kill = async (i: number): Promise<void> => {
    if (members[i]!.kill('SIGKILL')) await once(members[i]!, 'exit');
  };
  onTestFinished(async () => {
    await Promise.all(members.map((_, i) => kill(i)));
    rmSync(folder, { recursive: true });
  });
  names.forEach((_, i) => start(i));
  /** Waits until every member confirms a write, and returns the index of the leader. */
  const leader = (): Promise<number> =>
    vi.waitFor(
      async () => {
        await Promise.all(clientUrls.map((url) => put(url)));
        type Status = { header: { member_id: string }; leader: string };
        const all = await Promise.all(
          clientUrls.map((url) => post<Status>(`${url}/v3/maintenance/status`, {}, 1000)),
        );
        const index = all.findIndex((one) => one.leader === one.header.member_id);
        if (index < 0) throw new Error('no leader');
        return index;
      },
      { timeout: 60_000, interval: 100 },
    );
  return { names, clientUrls, start, kill, leader };
}
