import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { root } from './sources.mjs';
import { bundle } from './test/bundle.mjs';

/** `npm run validate -- [EXPERIMENT…]`: plays the experiments that were done to a real cluster, and prints each real figure beside today's. */

const folder = await bundle([path.join(root, 'tests/real-cluster/command.ts')]);
/** @type {typeof import('../tests/real-cluster/command.ts')} */
const { validate } = await import(pathToFileURL(path.join(folder, 'tests/real-cluster/command.mjs')).href);
process.exitCode = validate(process.argv.slice(2), console);
