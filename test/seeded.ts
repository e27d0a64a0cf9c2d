/** Seeds the property tests, so that failures reproduce. `npm run prove` draws a fresh seed, and prints it. */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['TEST_SEED'] ?? 1) });
