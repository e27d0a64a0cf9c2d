/**
 * Lists the built-in systems, which are scenarios modelled on real services. Importing this file
 * registers them with the engine, so package.json lists the file under `sideEffects`.
 */
import { registerSystems } from '../../../engine/run/built-in.ts';
import { ADAPTIVE_SYSTEM } from './adaptive/index.ts';
import { BANK_SYSTEM } from './bank/index.ts';
import { BIG_BILLION_DAYS_SYSTEM } from './big-billion-days/index.ts';
import { CASSANDRA_INDIA_SYSTEM } from './cassandra-india/index.ts';
import { DELIVERY_SYSTEM } from './delivery/index.ts';
import { EDGE_SYSTEM } from './edge/index.ts';
import { FLIPKART_SYSTEM } from './flipkart/index.ts';
import { LEDGERS_SYSTEM } from './ledgers/index.ts';
import { IRCTC_SYSTEM } from './irctc/index.ts';
import { MERGING_SYSTEM } from './merging/index.ts';
import { MICROSERVICES_SYSTEM } from './microservices/index.ts';
import { MIGRATION_SYSTEM } from './migration/index.ts';
import { MONSOON_SYSTEM } from './monsoon-2023/index.ts';
import { PAYTM_SYSTEM } from './paytm/index.ts';
import type { SystemRecord } from '../../../engine/systems/system.ts';
import { NETWORK_TIERS_SYSTEM } from './tiers/index.ts';
import { TRAINS_SYSTEM } from './trains/index.ts';
import { UPI_EVENING_SYSTEM } from './upi-evening/index.ts';
import { UPI_SYSTEM } from './upi/index.ts';
import { WHATIF_SYSTEM } from './whatif/index.ts';
import { WHATSAPP_SYSTEM } from './whatsapp/index.ts';

/** The systems shown in the gallery and the CLI. Append only: share links refer to them by position. */
export const BUILT_IN_SYSTEMS: readonly SystemRecord[] = [
  TRAINS_SYSTEM,
  MERGING_SYSTEM,
  UPI_SYSTEM,
  UPI_EVENING_SYSTEM,
  PAYTM_SYSTEM,
  WHATIF_SYSTEM,
  MONSOON_SYSTEM,
  CASSANDRA_INDIA_SYSTEM,
  DELIVERY_SYSTEM,
  FLIPKART_SYSTEM,
  MICROSERVICES_SYSTEM,
  ADAPTIVE_SYSTEM,
  LEDGERS_SYSTEM,
  IRCTC_SYSTEM,
  BIG_BILLION_DAYS_SYSTEM,
  BANK_SYSTEM,
  MIGRATION_SYSTEM,
  EDGE_SYSTEM,
  WHATSAPP_SYSTEM,
  NETWORK_TIERS_SYSTEM,
];

/**
 * All built-in scenarios, both the playground's and the systems'. Share links identify a scenario
 * by its position in this list.
 */
export const BUILT_IN = registerSystems(BUILT_IN_SYSTEMS);
