import process from 'node:process';
import * as fc from 'fast-check';
import { afterAll, TestRunner } from 'vitest';
import { simulatedEvents } from '../../tests/event-counter.ts';

// Every run of the tests draws the same cases, so that a failure comes again. `PROPERTY_SEED` explores others.
const given = process.env.PROPERTY_SEED ?? '1';
if (!/^\d+$/.test(given)) throw new Error(`PROPERTY_SEED: expected a whole number, got "${given}"`);
fc.configureGlobal({ seed: Number(given) });

// Vitest runs this file before each test file. The reporter reads the count from the file's metadata.
const before = simulatedEvents();
afterAll(() => Object.assign(TestRunner.getCurrentSuite().file.meta, { events: simulatedEvents() - before }));
