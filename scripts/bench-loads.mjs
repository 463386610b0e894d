import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';

/** One side of `bench-against.mjs`: it runs a load whenever it is told to, and answers with the CPU time. */

const [load = '', version = '', documents = ''] = process.argv.slice(2);

/** @param {string} folder @param {string} name */
const part = (folder, name) => import(pathToFileURL(path.join(folder, `${name}.mjs`)).href);

function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** @param {string} name */
async function scenario(name) {
  const written = JSON.stringify((await part(documents, 'docs'))[name]());
  const doc = (await part(version, 'parse')).parseScenario(JSON.parse(written)).value;
  const { createEngine } = await part(version, 'engine');
  const before = cpuMs();
  createEngine(doc, { history: false }).value.advance(doc.untilUs);
  return cpuMs() - before;
}

/** @param {string} name @param {...unknown} sizes */
async function raft(name, ...sizes) {
  return (await part(version, 'raft'))[name](...sizes, cpuMs).ms;
}

/** @type {Record<string, () => Promise<number>>} */
export const LOADS = {
  'first-light': () => scenario('firstLightBench'),
  large: () => scenario('largeBench'),
};
for (const peers of [3, 5])
  for (const [kind, entries] of Object.entries({ seq: 20_000, pipe: 20_000, batch: 200_000 }))
    LOADS[`raft: ${peers} peers, ${kind}`] = () => raft('benchGroup', peers, kind, entries);
for (const active of [1_000, 100, 0])
  LOADS[`raft: 1000 groups, ${active} active`] = () =>
    raft('benchMulti', 1_000, active, active === 1_000 ? 40 : 200);

process.on('message', () => void LOADS[load]?.().then((ms) => process.send?.(ms)));
