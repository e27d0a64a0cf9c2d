/** Use a fixed seed so that failures reproduce. `npm run prove` uses fresh seeds. */
import * as fc from 'fast-check';

if (!process.env['PROVE']) fc.configureGlobal({ seed: 1 });
