import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { Server, request } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { preview } from 'vite';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { assetHeadersPlugin } from '../../src/build/content-policy.ts';
import { lanUrlsPlugin } from '../../src/build/network-file.ts';
import { networkAddresses } from '../../src/cli/network.ts';
import type { NetworkInterfaces } from '../../src/cli/network.ts';
import { serveCommand } from '../../src/cli/serve.ts';
import { UsageError } from '../../src/cli/usage.ts';
import { CLASSROOM, HAS_SECOND_LOOPBACK, interfacesOf } from './interfaces.ts';
import { occupyPort } from './shell.ts';
import { scratchFolder } from './scratch.ts';

const { folder } = scratchFolder();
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
const SCRIPT = 'console.log("the same line again");\n'.repeat(500);
writeFileSync(join(dist, 'assets/long.js'), SCRIPT);
writeFileSync(join(folder, 'outside.txt'), 'outside');
symlinkSync(join(folder, 'outside.txt'), join(dist, 'linked.txt'));

const listens = vi.spyOn(Server.prototype, 'listen');
afterEach(() => {
  for (const server of listens.mock.contexts as Server[]) server.close().closeAllConnections();
  vi.unstubAllEnvs();
});
afterAll(() => listens.mockRestore());

const serve = (options: string[], page = dist, interfaces = () => CLASSROOM) =>
  serveCommand(page, interfaces)(options, () => 'cap-local');
const started = async (...options: string[]): Promise<string> =>
  /http:\S+/.exec((await serve(['--port', '0', ...options])) as string)![0];

/** Uses `request` because `fetch` would normalise `..` in the path before sending it. */
async function statusOf(address: string, path: string): Promise<number | undefined> {
  const [response] = (await once(request(address, { path }).end(), 'response')) as [
    IncomingMessage,
  ];
  return response.resume().statusCode;
}

test('serves every file with the same content type, caching and CSP headers as `npm start`', async () => {
  const ours = await started();
  const options = { host: '127.0.0.1', port: 0 };
  const plugins = [assetHeadersPlugin(), lanUrlsPlugin()];
  const vite = await preview({ configFile: false, root: folder, plugins, preview: options });
  const seen = async (address: string) => {
    const response = await fetch(address);
    const names = ['content-type', 'cache-control', 'content-security-policy'];
    // Vite adds the charset for only some URLs, so ignore it.
    const values = names.map((name) => response.headers.get(name)?.replace(';charset=utf-8', ''));
    return [await response.text(), ...values];
  };
  try {
    for (const file of ['', '?lab', 'network.json', ...FILES])
      expect(await seen(ours + file)).toEqual(await seen(vite.resolvedUrls!.local[0] + file));
  } finally {
    await vite.close();
  }
  expect(await seen(`${ours}assets/worker.js`)).toContain(
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'",
  );
});

test('`serve` listens only on the loopback interface and serves only the app’s own files', async () => {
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

test('sends a link whose # was escaped on to the page', async () => {
  const { headers } = await fetch(new URL('/%23pending-4.', await started()), {
    redirect: 'manual',
  });
  expect(headers.get('Location')).toBe('/#pending-4');
});

test('replies 304 when If-None-Match matches the file’s ETag', async () => {
  const address = await started();
  const headers = { 'If-None-Match': (await fetch(address)).headers.get('etag')! };
  expect((await fetch(address, { headers })).status).toBe(304);
  expect((await fetch(`${address}sw.js`, { headers })).status).toBe(200);
});

/** Returns the raw response bytes; `fetch` would decompress them. */
async function sent(url: string, headers: Record<string, string>) {
  const [response] = (await once(request(url, { headers }).end(), 'response')) as [IncomingMessage];
  return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
}

test.each([
  ['gzip, deflate', true],
  ['br;q=1.0, GZIP; q=0.5', true],
  ['*', true],
  ['gzip;q=0, *', false],
  ['identity', false],
  ['', false],
])(
  'a script is gzipped only if the Accept-Encoding header allows it (header: "%s", gzipped: %s)',
  async (accepted, isCompressed) => {
    const { headers, body } = await sent(`${await started()}assets/long.js`, {
      'Accept-Encoding': accepted,
    });
    expect(headers['content-encoding']).toBe(isCompressed ? 'gzip' : undefined);
    expect(headers).toMatchObject({ vary: 'Accept-Encoding', 'content-length': `${body.length}` });
    expect(String(isCompressed ? gunzipSync(body) : body)).toBe(SCRIPT);
    expect(body.length < SCRIPT.length / 10).toBe(isCompressed);
  },
);

test('gzipped and uncompressed responses have different ETags, and images and fonts are not gzipped', async () => {
  const address = await started();
  const gzip = { 'Accept-Encoding': 'gzip' };
  const known = { 'If-None-Match': (await sent(address, gzip)).headers.etag! };
  expect((await sent(address, { ...gzip, ...known })).status).toBe(304);
  expect((await sent(address, known)).status).toBe(200);
  for (const file of ['icon.png', 'assets/hindi.woff2'])
    expect(String((await sent(address + file, gzip)).body)).toBe(file);
});

const EVERYWHERE = ['--port', '0', '--host', '0.0.0.0'];
const urlsIn = (printed: unknown): string[] => String(printed).match(/http:\S+/g)!;
const networkOf = async (address: string): Promise<unknown> =>
  (await fetch(`${address}network.json`)).json();

test.runIf(HAS_SECOND_LOOPBACK)(
  '--host 0.0.0.0 prints an address that other devices can open',
  async () => {
    const [own, ...others] = urlsIn(await serve(EVERYWHERE));
    expect(others).toEqual([own!.replace('127.0.0.1', '127.0.0.2')]);
    expect(await (await fetch(others[0]!)).text()).toBe('index.html');
    expect(await networkOf(own!)).toEqual(others);
  },
);

test('when bound to loopback, reports that no other device can connect', async () => {
  const printed = await serve(['--port', '0']);
  expect(printed).toContain('Only this computer can open it');
  expect(urlsIn(printed)).toHaveLength(1);
  expect(await networkOf(urlsIn(printed)[0]!)).toEqual([]);
});

test('the server picks up a network interface that comes up after it has started', async () => {
  const interfaces = vi.fn((): NetworkInterfaces => {
    throw new Error('not permitted');
  });
  const printed = await serve(EVERYWHERE, dist, interfaces);
  expect(printed).toContain('No network was found');
  interfaces.mockReturnValue(CLASSROOM);
  const own = urlsIn(printed)[0]!;
  expect(await networkOf(own)).toEqual([own.replace('127.0.0.1', '127.0.0.2')]);
});

test('the server lists its Wi-Fi addresses before those of containers and VPNs', () => {
  const interfaces = interfacesOf({
    lo: ['127.0.0.1', '::1'],
    docker0: ['192.0.2.1'],
    'vEthernet (WSL)': ['192.0.2.9'],
    'Wi-Fi': ['fe80::1', '2001:db8::7', '198.51.100.7'],
  });
  const hosts = (address: string, family: string) =>
    networkAddresses({ address, family, port: 81 }, interfaces).map(
      ({ url }) => new URL(url).hostname,
    );
  expect(hosts('0.0.0.0', 'IPv4')).toEqual(['198.51.100.7', '192.0.2.1', '192.0.2.9']);
  expect(hosts('::', 'IPv6').slice(0, 3)).toEqual(['198.51.100.7', '[2001:db8::7]', '192.0.2.1']);
  expect(hosts('198.51.100.7', 'IPv4')).toEqual([]);
});

test('--open passes the server’s URL to the browser', async () => {
  const browser = join(folder, 'browser');
  const opened = join(folder, 'opened');
  writeFileSync(browser, `#!/bin/sh\nprintf %s "$1" > "${opened}"\n`, { mode: 0o755 });
  vi.stubEnv('BROWSER', browser);
  const address = await started('--open');
  await expect.poll(() => readFileSync(opened, 'utf8'), { timeout: 60_000 }).toBe(address);
});

test('--open warns if no browser can be started, and still serves the page', async () => {
  vi.stubEnv('BROWSER', join(folder, 'no-browser'));
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    expect((await fetch(await started('--open'))).status).toBe(200);
    expect(stderr).toHaveBeenCalledWith(expect.stringContaining('No browser could be opened'));
  } finally {
    stderr.mockRestore();
  }
});

test('reports a port that is in use and suggests --port', async () => {
  const { server, port } = await occupyPort();
  const refused = await serve(['--port', String(port)]).catch((error: unknown) => error);
  server.close();
  expect(refused).toBeInstanceOf(UsageError);
  expect(String(refused)).toContain(`Port ${port} is in use. Choose another with --port`);
});

test.each([
  [['--port', 'abc'], '--port is a whole number from 0 to 65535, not "abc".'],
  [['--port', '65536'], 'not "65536"'],
  [['--port', '-1'], 'not "-1"'],
  [['--port', '0', '--host', ''], '--host needs a value.'],
  [['--port', 'x', '--lang', 'hi'], 'पूर्ण संख्या'],
])(
  '`serve` rejects invalid options with a message that explains the mistake: %j',
  async (options, message) => {
    await expect(serve(options)).rejects.toThrow(message);
  },
);

test('`serve` names the folder it searched if the built app is missing', async () => {
  await expect(serve(['--port', '0'], folder)).rejects.toThrow(
    `The page is missing from ${folder}`,
  );
});
