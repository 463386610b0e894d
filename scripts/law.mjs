import { readdirSync } from 'node:fs';
import path from 'node:path';
import { root } from './sources.mjs';

/**
 * The import rules, in one list. `law.test.mjs` checks every source file against it. There are no exceptions: move the code that
 * needs a forbidden import, or change the rule here and say why.
 *
 * A room may import itself and what `may` names. A name that ends in `/` is a folder, any other a file; `*`
 * stands for one path segment. The room of a file is the longest one that contains it.
 *
 * @typedef {object} Room
 * @property {string} path folder that the rule is about
 * @property {readonly string[]} may folders and files that it may import, besides itself
 * @property {readonly string[]} [never] parts of itself or of `may` that stay closed to it
 * @property {readonly string[]} [packages] packages that it may import; none when left out
 * @property {boolean} [pure] true where a run is computed: no clock, no chance, no locale (see bans.mjs)
 */

const BASE = 'src/base/';
const MODEL = 'src/model/';
const FORMATS = 'src/formats/';
const SIM = 'src/sim/';
const RAFT = 'src/raft/';
const FAULTS = 'src/faults/';
const CHECKS = 'src/checks/';
const SCENARIO = 'src/scenario/';
const DUMP = 'src/dump/';
const HUNT = 'src/hunt/';
const HEADLESS = 'src/headless/';
const SYSTEMS = 'src/systems/';
const ENGINE = 'src/engine/';
const WORKER = 'src/worker/';
const UI = 'src/ui/';

/** What every simulated server sees: the kernel's nouns, other servers' messages, and the libraries that servers share. */
const SERVER = [
  BASE,
  MODEL,
  FORMATS,
  SIM,
  'src/systems/*/msg.ts',
  'src/systems/timestamps/',
  'src/systems/tikv-client/',
];

/** @type {readonly Room[]} */
const listed = [
  { path: BASE, may: [], pure: true },
  { path: MODEL, may: [BASE], pure: true },
  { path: FORMATS, may: [BASE, MODEL], pure: true },
  { path: SIM, may: [BASE, MODEL], pure: true },
  { path: RAFT, may: [BASE], pure: true },
  { path: FAULTS, may: [BASE, MODEL], pure: true },
  { path: CHECKS, may: [BASE, MODEL], packages: ['sorted-btree'], pure: true },
  { path: SCENARIO, may: [BASE, MODEL], packages: ['valibot', '@valibot/to-json-schema'], pure: true },
  // Facts about real clusters share only `model/placement` with the simulated PD, so a test can compare them.
  { path: DUMP, may: [BASE, MODEL, SCENARIO], packages: ['yaml'], pure: true },
  // The search decides what to run and runs nothing, so that the page can steer it without loading the engine.
  { path: HUNT, may: [BASE, MODEL, SCENARIO], pure: true },

  // One folder per simulated server, and two libraries: `timestamps/` is shared by PD and TiKV, `tikv-client/` by
  // everybody who reads and writes a TiKV cluster.
  { path: 'src/systems/timestamps/', may: [BASE, MODEL], pure: true },
  { path: 'src/systems/tikv-client/', may: [BASE, MODEL, SIM, 'src/systems/*/msg.ts'], pure: true },
  { path: 'src/systems/pd/', may: SERVER, pure: true },
  { path: 'src/systems/etcd/', may: [...SERVER, RAFT], pure: true },
  // PD and etcd know only each other's messages; this one puts them into one process.
  {
    path: 'src/systems/pd-server/',
    may: [...SERVER, 'src/systems/pd/', 'src/systems/etcd/'],
    pure: true,
  },
  { path: 'src/systems/ticdc/', may: SERVER, packages: ['sorted-btree'], pure: true },
  // The tools of disaster recovery read and write with the parts of a capture.
  { path: 'src/systems/recovery/', may: [...SERVER, 'src/systems/ticdc/'], pure: true },
  { path: 'src/systems/tikv/', may: [...SERVER, RAFT], packages: ['sorted-btree'], pure: true },
  // Observers point upward: the raft store offers taps and knows none of those who listen.
  {
    path: 'src/systems/tikv/raftstore/',
    may: [...SERVER, RAFT, 'src/systems/tikv/'],
    never: ['src/systems/tikv/cdc/', 'src/systems/tikv/rawkv/', 'src/systems/tikv/txn/'],
    packages: ['sorted-btree'],
    pure: true,
  },
  // Benches that tests of several servers share; an oracle may judge them.
  { path: 'src/systems/testing/', may: [BASE, MODEL, SIM, RAFT, SYSTEMS, CHECKS], pure: true },

  {
    path: ENGINE,
    may: [BASE, MODEL, FORMATS, SIM, RAFT, SYSTEMS, FAULTS, CHECKS, SCENARIO, HUNT],
    pure: true,
  },
  // SQLite beside a run: never a part of it.
  { path: 'src/database/', may: [BASE, MODEL, FORMATS], packages: ['comlink', 'sql.js'] },
  { path: WORKER, may: [BASE, MODEL, SCENARIO, HUNT, ENGINE], packages: ['comlink'] },
  {
    path: UI,
    may: [BASE, MODEL, FAULTS, SCENARIO, DUMP, HUNT, 'src/worker/protocol.ts', 'src/database/client.ts'],
    packages: [
      'cmdk',
      'd3-array',
      'd3-axis',
      'd3-scale',
      'fflate',
      'html-to-image',
      'mediabunny',
      'd3-selection',
      'd3-shape',
      'lucide-react',
      'radix-ui',
      'react',
      'react-dom',
      'tinykeys',
      'zustand',
    ],
  },
  {
    path: 'src/app/',
    may: [BASE, MODEL, SCENARIO, HUNT, WORKER, UI, 'src/database/'],
    packages: ['react', 'react-dom'],
  },
  // What the package and the command line share.
  { path: HEADLESS, may: [BASE, MODEL, FAULTS, CHECKS, SCENARIO, ENGINE, DUMP], pure: true },
  {
    path: 'src/package/',
    may: [BASE, MODEL, CHECKS, ENGINE, SCENARIO, HUNT, DUMP, HEADLESS],
    packages: ['valibot'],
    pure: true,
  },
  // The driver of demos runs in Node, and reaches the page only through a browser.
  {
    path: 'src/playwright/',
    may: [BASE, MODEL, SCENARIO, 'src/cli/page-server.ts', 'src/package/window.ts'],
    packages: ['node:*', 'playwright-core'],
  },
  {
    path: 'src/cli/',
    may: [
      BASE,
      MODEL,
      ENGINE,
      SCENARIO,
      DUMP,
      HUNT,
      HEADLESS,
      FAULTS,
      CHECKS,
      'src/raft/script/',
      'src/raft/bench.ts',
      'src/raft/fuzz.ts',
    ],
    packages: ['node:*'],
  },
];

/** Any other folder of a server: it needs what every server needs. */
const plainServers = readdirSync(path.join(root, 'src/systems'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map((entry) => `src/systems/${entry.name}/`)
  .filter((folder) => !listed.some((room) => room.path === folder))
  .toSorted()
  .map((folder) => ({ path: folder, may: SERVER, pure: true }));

/** @type {readonly Room[]} */
const rooms = [...listed, ...plainServers];

/** A test directly in `src/` checks several layers against each other, so it may import all of them. @type {Room} */
const crossLayerTests = { path: 'src/', may: [], packages: ['sql.js', 'ajv'] };

/** What a test may import on top of what its room may: shared benches, and the oracles to judge by. */
const tests = {
  may: ['src/systems/testing/', CHECKS],
  packages: ['vitest', 'fast-check', 'node:*'],
};

/** Folders that the rest of their room imports only through `index.ts`. */
const SUBSYSTEMS = ['src/engine/recovery/', 'src/engine/streaming/'];

/** The only places that may start a worker: the root of the page, and the threads of the headless runner. */
export const workerStarters = ['src/app/', 'src/cli/jobs.ts'];

/** @param {string} file */
export const isTest = (file) => /\.test\.(ts|tsx|mjs)$/.test(file);

/**
 * The room that a file belongs to, null outside all of them.
 *
 * @param {string} file path from the project's root
 * @returns {Room | null}
 */
export function roomOf(file) {
  if (isTest(file) && path.posix.dirname(file) === 'src') return crossLayerTests;
  /** @type {Room | null} */
  let best = null;
  for (const room of rooms) {
    if (file.startsWith(room.path) && (best === null || room.path.length > best.path.length)) best = room;
  }
  return best;
}

/**
 * @param {string} pattern folder (`…/`), file, or either with `*` for one segment
 * @param {string} file
 */
export function covers(pattern, file) {
  const wanted = pattern.split('/');
  const got = file.split('/');
  const folder = wanted.at(-1) === '';
  if (folder) wanted.pop();
  if (folder ? got.length <= wanted.length : got.length !== wanted.length) return false;
  return wanted.every((part, i) => part === '*' || part === got[i]);
}

/**
 * Why `from` may not import the file `to`, or null when it may.
 *
 * @param {string} from
 * @param {string} to
 */
export function breachOfFile(from, to) {
  const subsystem = SUBSYSTEMS.find((folder) => to.startsWith(folder) && !from.startsWith(folder));
  if (subsystem !== undefined && to !== `${subsystem}index.ts` && !isTest(from))
    return `${from} imports ${to}; the entry point is ${subsystem}index.ts`;
  const room = roomOf(from);
  if (room === null) return `${from} is in no room of the import law`;
  const open = [room.path, ...room.may, ...(isTest(from) ? tests.may : [])];
  const closed = (room.never ?? []).some((p) => covers(p, to));
  if (!closed && open.some((p) => covers(p, to))) return null;
  return `${from} imports ${to}; ${room.path} sees only ${[...new Set(open)].join(', ')}${
    room.never ? `, never ${room.never.join(', ')}` : ''
  }`;
}

/**
 * Why `from` may not import the package `specifier`, or null when it may.
 *
 * @param {string} from
 * @param {string} specifier
 */
export function breachOfPackage(from, specifier) {
  const room = roomOf(from);
  if (room === null) return `${from} is in no room of the import law`;
  const open = [...(room.packages ?? []), ...(isTest(from) ? tests.packages : [])];
  const allowed = open.some((p) =>
    p.endsWith('*') ? specifier.startsWith(p.slice(0, -1)) : specifier === p || specifier.startsWith(`${p}/`),
  );
  if (allowed) return null;
  return `${from} imports the package ${specifier}; ${room.path} may use ${open.join(', ') || 'none'}`;
}
