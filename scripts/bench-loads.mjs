import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';

/** One side of `bench-against.mjs`: it runs a load whenever it is told to, and answers with the CPU time. */

/** @typedef {Record<string, number>} Figures CPU milliseconds by name; a load's only figure has the name '' */

const SEEKS = 12;
const LINK = { story: 'a-store-dies', untilUs: 60_000_000 };

/** The page computes these once, in a new worker, so each run gets a new process and no warm-up. */
export const COLD_LOADS = ['link', 'rehearsal'];

const [load = '', version = '', ...versions] = process.argv.slice(2);

/** @param {string} folder @param {string} name */
const part = (folder, name) => import(pathToFileURL(path.join(folder, `${name}.mjs`)).href);

function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** A load that this version cannot run. */
export class Skipped extends Error {}

/** A document comes from the oldest version that has it, since a newer one may have fields that an older one refuses. @param {string} name */
async function benchDoc(name) {
  const lists = await Promise.all(versions.map((folder) => part(folder, 'docs')));
  return lists.find((list) => name in list)[name]();
}

/** @param {unknown} written */
async function prepare(written) {
  const parsed = (await part(version, 'parse')).parseScenario(JSON.parse(JSON.stringify(written)));
  if (!parsed.ok) throw new Skipped(`refuses its document: ${parsed.error}`);
  return { doc: parsed.value, createEngine: (await part(version, 'engine')).createEngine };
}

/** @param {() => void} work */
function timed(work) {
  const before = cpuMs();
  work();
  return cpuMs() - before;
}

/** @param {string} name @returns {Promise<Figures>} */
async function scenario(name) {
  const { doc, createEngine } = await prepare(await benchDoc(name));
  return { '': timed(() => createEngine(doc, { history: false }).value.advance(doc.untilUs)) };
}

/** As in the page's worker, keyframes are sparse until the last five seconds. @returns {Promise<Figures>} */
async function link() {
  const story = (await part(versions[0] ?? version, 'library')).libraryDoc(LINK.story);
  if (story === null) throw new Skipped(`has no story ${LINK.story}`);
  const { doc, createEngine } = await prepare({ ...story, untilUs: LINK.untilUs });
  const ms = timed(() => {
    const engine = createEngine(doc, { history: true }).value;
    engine.advance(doc.untilUs - 5_000_000, Infinity, true);
    engine.advance(doc.untilUs);
  });
  return { '': ms };
}

/** Plays with history, then seeks back to evenly spaced moments. @returns {Promise<Figures>} */
async function rehearsal() {
  const { doc, createEngine } = await prepare(await benchDoc('storeRemovalBenchScenario'));
  const engine = createEngine(doc, { history: true }).value;
  const playMs = timed(() => engine.advance(doc.untilUs));
  const seeksMs = timed(() => {
    for (let i = SEEKS; i > 0; i--) engine.seek((doc.untilUs * i) / (SEEKS + 1));
  });
  return { 'with history': playMs, 'mean seek': seeksMs / SEEKS };
}

/** @param {string} name @param {...unknown} sizes */
async function raft(name, ...sizes) {
  return { '': (await part(version, 'raft'))[name](...sizes, cpuMs).ms };
}

/** @type {Record<string, () => Promise<Figures>>} */
export const LOADS = {
  'first-light': () => scenario('systemTourBenchScenario'),
  large: () => scenario('largeBenchScenario'),
  link,
  rehearsal,
};
for (const peers of [3, 5])
  for (const [kind, entries] of Object.entries({ seq: 20_000, pipe: 20_000, batch: 200_000 }))
    LOADS[`raft: ${peers} peers, ${kind}`] = () => raft('benchGroup', peers, kind, entries);
for (const active of [1_000, 100, 0])
  LOADS[`raft: 1000 groups, ${active} active`] = () =>
    raft('benchMulti', 1_000, active, active === 1_000 ? 40 : 200);

async function answer() {
  try {
    process.send?.({ figures: await LOADS[load]?.() });
  } catch (error) {
    if (!(error instanceof Skipped)) throw error;
    process.send?.({ skipped: error.message });
  }
}

process.on('message', () => void answer());
