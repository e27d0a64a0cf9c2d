/**
 * The `mumbai` topology with its two southern sites cut off from 10 s to 30 s. Ten clients share five wallets, each
 * used on both sides of the partition.
 */
import type { ClientSettings, Scenario } from '../types.ts';
import { CITY_ACCESS_LATENCY, ms } from '../common.ts';
import { MUMBAI_CUTS, MUMBAI_FIBRES, MUMBAI_SITES, mumbai } from './mumbai.ts';

const WALLETS = ['wallet-1', 'wallet-2', 'wallet-3', 'wallet-4', 'wallet-5'];
const CUSTOMERS_A_PLACE = 2;
/**
 * Each wallet's initial balance in rupees. It is high enough that few payments are declined, given
 * about 150 payments of Rs 55 per wallet per minute.
 */
const OPENING_BALANCE = 20_000;

/**
 * Builds client i, which uses wallets i and i + 1 (mod 5). That puts every wallet in use on both sides of the
 * partition.
 */
function customer(index: number, site: string): ClientSettings {
  const wallet = (offset: number): string => WALLETS[(index + offset) % WALLETS.length]!;
  return {
    id: `customer-${index + 1}`,
    site,
    service: 'main',
    host: site,
    access: CITY_ACCESS_LATENCY,
    deadline: ms(250),
    workload: {
      kind: 'open-loop',
      gapMin: ms(300),
      gapMax: ms(500),
      // Start after the first election, so that the run measures only the partition.
      start: ms(1000),
      keys: [wallet(0), wallet(1)],
      readShare: 0.5,
      payMin: 10,
      payMax: 100,
    },
  };
}

const ISLAND_CITY = MUMBAI_CUTS[0]!.fibres;

export const mumbaiIslandCut: Scenario = {
  ...mumbai,
  name: 'mumbai-island-cut',
  sites: MUMBAI_SITES,
  fibres: MUMBAI_FIBRES,
  services: {
    main: {
      ...mumbai.services['main']!,
      initial: Object.fromEntries(WALLETS.map((wallet) => [wallet, OPENING_BALANCE])),
    },
  },
  clients: MUMBAI_SITES.flatMap((site, place) =>
    Array.from({ length: CUSTOMERS_A_PLACE }, (_, person) =>
      customer(place * CUSTOMERS_A_PLACE + person, site.id),
    ),
  ),
  timeline: [
    { kind: 'cut', at: ms(10_000), fibres: ISLAND_CITY },
    { kind: 'heal', at: ms(30_000), fibres: ISLAND_CITY },
  ],
};
