import type { AddressInfo } from 'node:net';
import type { NetworkInterfaceInfo } from 'node:os';

export type NetworkInterfaces = NodeJS.Dict<readonly NetworkInterfaceInfo[]>;

export interface NetworkAddress {
  readonly url: string;
  readonly name: string;
}

/** Interfaces of containers, VMs and VPNs, which a nearby phone is unlikely to reach. */
const VIRTUAL =
  /^(docker|br-|veth|virbr|podman|cni|lxc|lxd|bridge|vmnet|vmware|vbox|virtualbox|u?tun|tap|wg|tailscale|zt|zerotier)/i;
/** IPv6 link-local addresses. They need a zone id (`%eth0`), which browsers reject in URLs. */
const LINK_LOCAL = /^fe[89ab].:/i;
/** IPv4 addresses that an interface assigns itself when DHCP fails. */
const SELF_ASSIGNED = /^169\.254\./;

export const isListeningOnAllInterfaces = ({ address }: AddressInfo): boolean =>
  address === '0.0.0.0' || address === '::';

export const isLoopback = ({ address }: AddressInfo): boolean =>
  address === '::1' || /^(::ffff:)?127\./.test(address);

const urlOf = (address: string, port: number): string =>
  `http://${address.includes(':') ? `[${address}]` : address}:${port}/`;

/**
 * Returns the URL at which this computer can open the server. A wildcard address, which browsers
 * refuse, is replaced with 127.0.0.1.
 */
export const localUrl = (bound: AddressInfo): string =>
  urlOf(isListeningOnAllInterfaces(bound) ? '127.0.0.1' : bound.address, bound.port);

/**
 * Returns the URLs at which other devices can reach this server, best candidate first. The list is
 * empty unless the server listens on all interfaces.
 */
export function networkAddresses(
  bound: AddressInfo,
  interfaces: NetworkInterfaces,
): NetworkAddress[] {
  if (!isListeningOnAllInterfaces(bound)) return [];
  return Object.entries(interfaces)
    .flatMap(([name, all = []]) => all.map((info) => ({ name, ...info })))
    .filter(({ internal, address }) => !internal && !LINK_LOCAL.test(address))
    .filter(({ family }) => family === 'IPv4' || bound.family === 'IPv6')
    .map(({ name, address, family }) => ({
      name,
      url: urlOf(address, bound.port),
      rank: VIRTUAL.test(name) || SELF_ASSIGNED.test(address) ? 2 : Number(family === 'IPv6'),
    }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ name, url }) => ({ name, url }));
}
