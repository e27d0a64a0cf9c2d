/** Serves the app's LAN URLs, so that a page opened at 127.0.0.1 can build share links that work on other devices. */
import type { Plugin } from 'vite';

/** Endpoint that returns the page's LAN URLs as a JSON list. The URL most likely to be reachable comes first. */
export const LAN_URLS_PATH = '/network.json';

export function lanUrlsPlugin(): Plugin {
  return {
    name: 'network-file',
    configurePreviewServer: (server) => {
      server.middlewares.use(LAN_URLS_PATH, (_, response) => {
        response.writeHead(200, {
          'Content-Type': 'application/json',
          'Cache-Control': 'no-cache',
        });
        response.end(JSON.stringify(server.resolvedUrls?.network ?? []));
      });
    },
  };
}
