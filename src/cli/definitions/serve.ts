import { PUBLIC_URL_OPTION } from './shared.ts';
import type { CommandDefinition } from './types.ts';

export const SERVE_DEFINITION = {
  name: 'serve',
  details:
    '`cap-local` without a command does the same. Browsers keep saved work by address, so another port starts afresh.',
  // The default host and port are the same as for `npm start`. Browser storage is kept per origin,
  // so the user then sees the same saved work with both servers.
  options: {
    port: {
      value: 'N',
      description: 'The port; 0 takes any free one',
      default: 4173,
      range: [0, 65_535],
    },
    host: {
      value: 'ADDRESS',
      description: 'The address to listen on; `0.0.0.0` also serves the local network',
      default: '127.0.0.1',
    },
    open: { description: 'Open the page in the default browser, or with the program in `BROWSER`' },
    ...PUBLIC_URL_OPTION,
  },
  examples: [
    ['Open the page', '--open'],
    ['Let a class on the same Wi-Fi open it', '--host 0.0.0.0'],
  ],
} as const satisfies CommandDefinition;
