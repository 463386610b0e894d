import process from 'node:process';
import fc from 'fast-check';

// Every run of the tests draws the same cases, so that a failure comes again. `PROPERTY_SEED` explores others.
const given = process.env.PROPERTY_SEED ?? '1';
if (!/^\d+$/.test(given)) throw new Error(`PROPERTY_SEED: expected a whole number, got "${given}"`);
fc.configureGlobal({ seed: Number(given) });
