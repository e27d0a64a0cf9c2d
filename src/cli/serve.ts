/** `cap-local` without a command: serves the built page until the process is stopped. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { CLI_WORDS } from '../words/cli/index.ts';
import type { CliWords } from '../words/cli/index.ts';
import type { Command } from './commands.ts';
import { choice, joined, languageOf, optionError, whole } from './options.ts';
import { pageServer } from './page-server.ts';
import { UsageError } from './usage.ts';
import type { Invocation } from './usage.ts';

/** As `npm start`: browsers keep storage by address, so both find the same saved run. */
const DEFAULTS = { host: '127.0.0.1', port: '4173' };

const usage = (invocation: Invocation): string =>
  `${invocation('serve')} [--port ${DEFAULTS.port}] [--host ${DEFAULTS.host}] [--open] [--lang en|hi-Latn|hi] [--help]`;

/** `folder` holds the built page. The command resolves once the server listens. */
export function serveCommand(folder: string): Command {
  const run: Command['run'] = async (argv, invocation) => {
    const language = languageOf(argv);
    const words = CLI_WORDS[language];
    const { values, positionals } = parsed(argv, words);
    choice(words, '--lang', values.lang ?? language, Object.keys(CLI_WORDS));
    if (values.help) return `${usage(invocation)}\n`;
    if (positionals[0] !== undefined)
      throw new UsageError(words.serve.stray({ given: positionals[0] }));
    const port = whole(words, '--port', values.port ?? DEFAULTS.port, 0, 65_535);
    const host = values.host ?? DEFAULTS.host;
    // Node takes an empty host for all interfaces, which an unset shell variable must not bring about.
    if (host === '') throw new UsageError(words.usage.wantsValue({ option: '--host' }));
    if (!existsSync(join(folder, 'index.html')))
      throw new UsageError(words.serve.noPage({ folder }));
    const address = await listen(folder, host, port, words);
    if (values.open) openBrowser(address, () => process.stderr.write(`${words.serve.notOpened}\n`));
    return `${words.serve.at({ address })}\n`;
  };
  return { usage, run };
}

function parsed(argv: readonly string[], words: CliWords) {
  try {
    return parseArgs({
      args: joined(argv),
      allowPositionals: true,
      options: {
        port: { type: 'string' },
        host: { type: 'string' },
        open: { type: 'boolean' },
        lang: { type: 'string' },
        help: { type: 'boolean', short: 'h' },
      },
    });
  } catch (error) {
    throw optionError(error, words);
  }
}

/** Resolves to the page's URL. */
async function listen(folder: string, host: string, port: number, words: CliWords) {
  const server = pageServer(folder).listen(port, host);
  try {
    await once(server, 'listening');
  } catch (error) {
    const { code = words.unknownReason } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE') throw new UsageError(words.serve.taken({ port: String(port) }));
    if (code === 'EACCES') throw new UsageError(words.serve.forbidden({ port: String(port) }));
    throw new UsageError(words.serve.cannotListen({ host, reason: code }));
  }
  const bound = server.address() as AddressInfo;
  return `http://${nameInUrl(bound.address)}:${bound.port}/`;
}

/** Browsers do not open the addresses that stand for all interfaces. */
function nameInUrl(address: string): string {
  if (address === '0.0.0.0' || address === '::') return DEFAULTS.host;
  return address.includes(':') ? `[${address}]` : address;
}

const OPENERS: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/** With the program in `BROWSER`, else the system's default browser. */
function openBrowser(address: string, failed: () => void): void {
  const chosen = process.env['BROWSER'];
  const [program = 'xdg-open', ...options] = chosen ? [chosen] : (OPENERS[process.platform] ?? []);
  // Detached, so that Ctrl+C stops the server and not the browser.
  const child = spawn(program, [...options, address], { stdio: 'ignore', detached: true });
  child.on('error', failed).on('exit', (code) => code && failed());
  child.unref();
}
