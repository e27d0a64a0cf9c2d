/**
 * Lists the built-in systems, which are scenarios modelled on real services. Importing this file
 * registers them with the engine, so package.json lists the file under `sideEffects`.
 */
import { registerSystems } from '../../../engine/run/built-in.ts';
import { ADAPTIVE } from './adaptive/index.ts';
import { BANK } from './bank/index.ts';
import { BIG_BILLION_DAYS } from './big-billion-days/index.ts';
import { CASSANDRA_INDIA } from './cassandra-india/index.ts';
import { DELIVERY } from './delivery/index.ts';
import { EDGE } from './edge/index.ts';
import { FLIPKART } from './flipkart/index.ts';
import { LEDGERS } from './ledgers/index.ts';
import { IRCTC } from './irctc/index.ts';
import { MERGING } from './merging/index.ts';
import { MICROSERVICES } from './microservices/index.ts';
import { MIGRATION } from './migration/index.ts';
import { MONSOON } from './monsoon-2023/index.ts';
import { PAYTM } from './paytm/index.ts';
import type { SystemRecord } from '../../../engine/systems/system.ts';
import { NETWORK_TIERS } from './tiers/index.ts';
import { TRAINS } from './trains/index.ts';
import { UPI_EVENING } from './upi-evening/index.ts';
import { UPI } from './upi/index.ts';
import { WHATIF } from './whatif/index.ts';
import { WHATSAPP } from './whatsapp/index.ts';

/** The systems shown in the gallery and the CLI. Append only: share links refer to them by position. */
export const BUILT_IN_SYSTEMS: readonly SystemRecord[] = [
  TRAINS,
  MERGING,
  UPI,
  UPI_EVENING,
  PAYTM,
  WHATIF,
  MONSOON,
  CASSANDRA_INDIA,
  DELIVERY,
  FLIPKART,
  MICROSERVICES,
  ADAPTIVE,
  LEDGERS,
  IRCTC,
  BIG_BILLION_DAYS,
  BANK,
  MIGRATION,
  EDGE,
  WHATSAPP,
  NETWORK_TIERS,
];

/**
 * All built-in scenarios, both the playground's and the systems'. Share links identify a scenario
 * by its position in this list.
 */
export const BUILT_IN = registerSystems(BUILT_IN_SYSTEMS);
