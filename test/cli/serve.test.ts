/** The server of the installed package, on a small page of its own. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { Server, request } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { preview } from 'vite';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { workerPolicy } from '../../src/build/content-policy.ts';
import { serveCommand } from '../../src/cli/serve.ts';
import { UsageError } from '../../src/cli/usage.ts';
import { occupied } from './shell.ts';

const folder = mkdtempSync(join(tmpdir(), 'cap-local-serve-'));
const dist = join(folder, 'dist');
const FILES = [
  'index.html',
  'sw.js',
  'icon.svg',
  'icon.png',
  'NOTICE.txt',
  'manifest.webmanifest',
  'scenario.schema.json',
  'assets/worker.js',
  'assets/panel.css',
  'assets/hindi.woff2',
];
mkdirSync(join(dist, 'assets'), { recursive: true });
for (const file of FILES) writeFileSync(join(dist, file), file);
writeFileSync(join(folder, 'outside.txt'), 'outside');
symlinkSync(join(folder, 'outside.txt'), join(dist, 'linked.txt'));

const listens = vi.spyOn(Server.prototype, 'listen');
afterEach(() => {
  for (const server of listens.mock.contexts as Server[]) server.close().closeAllConnections();
  vi.unstubAllEnvs();
});
afterAll(() => {
  listens.mockRestore();
  rmSync(folder, { recursive: true, force: true });
});

const serve = (options: string[], page = dist) =>
  serveCommand(page).run(options, () => 'cap-local');
const started = async (...options: string[]): Promise<string> =>
  /http:\S+/.exec((await serve(['--port', '0', ...options])) as string)![0];

/** `fetch` would resolve the dots of a path before sending it. */
async function statusOf(address: string, path: string): Promise<number | undefined> {
  const [response] = (await once(request(address, { path }).end(), 'response')) as [
    IncomingMessage,
  ];
  return response.resume().statusCode;
}

test('every file comes with the type, caching and policy that `npm start` gives it', async () => {
  const ours = await started();
  const options = { host: '127.0.0.1', port: 0 };
  const plugins = [workerPolicy()];
  const vite = await preview({ configFile: false, root: folder, plugins, preview: options });
  const seen = async (address: string) => {
    const response = await fetch(address);
    const names = ['content-type', 'cache-control', 'content-security-policy'];
    // Vite names the page's charset for some of its addresses only.
    const values = names.map((name) => response.headers.get(name)?.replace(';charset=utf-8', ''));
    return [await response.text(), ...values];
  };
  try {
    for (const file of ['', '?lab', ...FILES])
      expect(await seen(ours + file)).toEqual(await seen(vite.resolvedUrls!.local[0] + file));
  } finally {
    await vite.close();
  }
  expect(await seen(`${ours}assets/worker.js`)).toContain("default-src 'none'; script-src 'self'");
});

test('it listens on the loopback interface, and serves nothing but the files of the page', async () => {
  const address = await started();
  expect((listens.mock.contexts.at(-1) as Server).address()).toMatchObject({
    address: '127.0.0.1',
  });
  const others = [
    '/../outside.txt',
    '/%2e%2e/outside.txt',
    '/linked.txt',
    '/assets/',
    '/%',
    '/no.js',
  ];
  for (const path of others) expect(await statusOf(address, path), path).toBe(404);
  expect((await fetch(address, { method: 'POST' })).status).toBe(405);
  expect(await statusOf(address, '/sw.js')).toBe(200);
});

test('a file that the browser has is not sent again', async () => {
  const address = await started();
  const headers = { 'If-None-Match': (await fetch(address)).headers.get('etag')! };
  expect((await fetch(address, { headers })).status).toBe(304);
  expect((await fetch(`${address}sw.js`, { headers })).status).toBe(200);
});

test('--open hands the address to the browser', async () => {
  const [browser, opened] = [join(folder, 'browser'), join(folder, 'opened')];
  writeFileSync(browser, `#!/bin/sh\nprintf %s "$1" > "${opened}"\n`, { mode: 0o755 });
  vi.stubEnv('BROWSER', browser);
  const address = await started('--open');
  await expect.poll(() => readFileSync(opened, 'utf8'), { timeout: 60_000 }).toBe(address);
});

test('without a browser --open says so, and serves all the same', async () => {
  vi.stubEnv('BROWSER', join(folder, 'no-browser'));
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    expect((await fetch(await started('--open'))).status).toBe(200);
    expect(stderr).toHaveBeenCalledWith(expect.stringContaining('No browser could be opened'));
  } finally {
    stderr.mockRestore();
  }
});

test('a port in use is named, with what to do', async () => {
  const { server, port } = await occupied();
  const refused = await serve(['--port', String(port)]).catch((error: unknown) => error);
  server.close();
  expect(refused).toBeInstanceOf(UsageError);
  expect(String(refused)).toContain(`Port ${port} is in use. Choose another with --port`);
});

test.each([
  [['--port', 'abc'], '--port is a whole number from 0 to 65535, not "abc".'],
  [['--port', '65536'], 'not "65536"'],
  [['--port', '-1'], 'not "-1"'],
  [['--port'], '--port needs a value.'],
  [['--port', '0', '--host', ''], '--host needs a value.'],
  [['--prot', '80'], 'Unknown option "--prot".'],
  [['--open', '8080'], 'Unexpected "8080"'],
  [['--port', 'x', '--lang', 'hi'], 'पूर्ण संख्या'],
])('%j is refused', async (options, said) => {
  await expect(serve(options)).rejects.toThrow(said);
});

test('a missing page is named', async () => {
  await expect(serve(['--port', '0'], folder)).rejects.toThrow(
    `The page is missing from ${folder}`,
  );
});
