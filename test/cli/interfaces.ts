import type { NetworkInterfaceInfo } from 'node:os';
import type { NetworkInterfaces } from '../../src/cli/network.ts';

export const interfacesOf = (
  byName: Readonly<Record<string, readonly string[]>>,
): NetworkInterfaces =>
  Object.fromEntries(
    Object.entries(byName).map(([name, addresses]) => [
      name,
      addresses.map((address) => {
        const family = address.includes(':') ? 'IPv6' : 'IPv4';
        return { address, family, internal: name === 'lo' } as NetworkInterfaceInfo;
      }),
    ]),
  );

/** Fake network interfaces in which a second loopback address stands in for the Wi-Fi address. */
export const CLASSROOM = interfacesOf({ lo: ['127.0.0.1'], wlan0: ['127.0.0.2'] });

/** False on macOS, whose only loopback address is 127.0.0.1 unless aliases are added. */
export const HAS_SECOND_LOOPBACK = process.platform !== 'darwin';
