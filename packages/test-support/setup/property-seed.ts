/** Property tests try the same cases in every run. `GREVY_SEED` tries others: a number, or `random`. */
import * as fc from 'fast-check';

const seed = process.env['GREVY_SEED'] ?? '1';
if (seed !== 'random') fc.configureGlobal({ seed: Number(seed) });
