import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { CliWords } from './text/index.ts';
import { defineCommand } from './define-command.ts';
import type { CliCommand } from './define-command.ts';
import { SERVE_DEFINITION } from './definitions/serve.ts';
import { isLoopback, isListeningOnAllInterfaces, networkAddresses, localUrl } from './network.ts';
import type { NetworkInterfaces, NetworkAddress } from './network.ts';
import { createPageServer } from './page-server.ts';
import { readSite } from './site.ts';
import { UsageError } from './usage.ts';

export function serveCommand(
  folder: string,
  interfaces: () => NetworkInterfaces = networkInterfaces,
): CliCommand {
  return defineCommand(SERVE_DEFINITION, async ({ values, words }) => {
    const port = values.port ?? SERVE_DEFINITION.options.port.default;
    const host = values.host ?? SERVE_DEFINITION.options.host.default;
    // Reject an empty host, which Node would take to mean all interfaces. Otherwise `--host
    // "$UNSET"` would expose the server to the network.
    if (host === '') throw new UsageError(words.usage.wantsValue({ option: '--host' }));
    const { files, publicUrl } = readSite(folder, values['public-url'], words);
    // Recomputed for each request, because the machine may join a network after the server starts.
    const network = () =>
      networkAddresses(server.address() as AddressInfo, listInterfaces(interfaces));
    const server: Server = createPageServer(files, () => network().map(({ url }) => url));
    const bound = await listen(server, host, port, words);
    const address = localUrl(bound);
    if (values.open) openBrowser(address, () => process.stderr.write(`${words.serve.notOpened}\n`));
    const reach = reachLines(bound, network(), words);
    if (publicUrl) reach.push(words.site.linksUse({ address: publicUrl }));
    else if (isListeningOnAllInterfaces(bound) && network().length > 1)
      reach.push(words.serve.firstShared);
    return `${[words.serve.at({ address }), ...reach].join('\n')}\n`;
  });
}

/** Lists the network interfaces. The result is empty on systems that forbid listing them, such as Android. */
function listInterfaces(interfaces: () => NetworkInterfaces): NetworkInterfaces {
  try {
    return interfaces();
  } catch {
    return {};
  }
}

function reachLines(
  bound: AddressInfo,
  network: readonly NetworkAddress[],
  { serve }: CliWords,
): string[] {
  if (!isListeningOnAllInterfaces(bound)) return isLoopback(bound) ? [serve.onlyHere] : [];
  if (network.length === 0) return [serve.noNetwork];
  const lines = network.map(({ url, name }) => `  ${url}  (${name})`);
  return [serve.network, ...lines];
}

async function listen(server: Server, host: string, port: number, words: CliWords) {
  server.listen(port, host);
  try {
    await once(server, 'listening');
  } catch (error) {
    const { code = words.unknownReason } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE') throw new UsageError(words.serve.taken({ port: String(port) }));
    if (code === 'EACCES') throw new UsageError(words.serve.forbidden({ port: String(port) }));
    throw new UsageError(words.serve.cannotListen({ host, reason: code }));
  }
  return server.address() as AddressInfo;
}

const OPENERS: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

function openBrowser(address: string, failed: () => void): void {
  const chosen = process.env['BROWSER'];
  const [program = 'xdg-open', ...options] = chosen ? [chosen] : (OPENERS[process.platform] ?? []);
  // Detached, so that Ctrl+C stops the server and not the browser.
  const child = spawn(program, [...options, address], { stdio: 'ignore', detached: true });
  child.on('error', failed).on('exit', (code) => code && failed());
  child.unref();
}
