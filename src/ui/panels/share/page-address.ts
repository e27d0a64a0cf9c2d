/** Finds the base URL for shared links and QR codes, and which devices can open it. */
import { useEffect, useState } from 'react';

export interface PageAddress {
  /** The page's URL without query and fragment. */
  readonly url: string;
  /**
   * `network`: the server's LAN address replaces the one in the address bar. `loopback` and `file`: the URL opens
   * only on this device. Null: no caveat applies.
   */
  readonly reach: 'network' | 'loopback' | 'file' | null;
}

/** Loopback host names, as `URL` normalises them. On another device they point to that device. */
const LOOPBACK = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f..:.+\])$/;
/** Timeout in milliseconds. The server is local, so a slower reply will not come at all. */
const ANSWER_MS = 3000;

const shownUrl = (): string => location.href.replace(/[?#].*$/s, '');

/** Fetches the LAN URL from `network.json`, which only `cap-local` and `npm start` serve (build/network-file.ts). */
async function networkUrl(page: string): Promise<string | null> {
  // The development server does not serve `network.json`.
  if (!import.meta.env.PROD) return null;
  try {
    const signal = AbortSignal.timeout(ANSWER_MS);
    const response = await fetch(new URL('network.json', page), { signal });
    const [first] = (await response.json()) as unknown[];
    return typeof first === 'string' && /^https?:/.test(first) ? new URL(first).href : null;
  } catch {
    return null;
  }
}

/** Finds the shareable address. Never rejects. Not cached, because the computer may change networks. */
export async function findPageAddress(url = shownUrl()): Promise<PageAddress> {
  const { protocol, hostname } = new URL(url);
  // Android opens a downloaded file at a `content:` address.
  if (!protocol.startsWith('http')) return { url, reach: 'file' };
  if (!LOOPBACK.test(hostname)) return { url, reach: null };
  const network = await networkUrl(url);
  return network === null ? { url, reach: 'loopback' } : { url: network, reach: 'network' };
}

export const isLocalOnly = ({ reach }: PageAddress): boolean =>
  reach === 'loopback' || reach === 'file';

/** The shareable address. Returns the address bar's URL until the server has replied. */
export function usePageAddress(): PageAddress {
  const [address, setAddress] = useState<PageAddress>(() => ({ url: shownUrl(), reach: null }));
  useEffect(() => {
    void findPageAddress().then(setAddress);
  }, []);
  return address;
}
