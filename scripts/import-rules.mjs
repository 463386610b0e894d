import { readdirSync } from 'node:fs';
import path from 'node:path';
import { root } from './sources.mjs';

/**
 * The import rules, in one list. `import-rules.test.mjs` checks every source file against it. There are no exceptions: move the code that
 * needs a forbidden import, or change the rule here and say why.
 *
 * A folder may import itself and what `may` names. A name that ends in `/` is a folder, any other a file; `*`
 * stands for one path segment. The longest listed folder that contains a file decides.
 *
 * @typedef {object} Folder
 * @property {string} path folder that the rule is about
 * @property {readonly string[]} may folders and files that it may import, besides itself
 * @property {readonly string[]} [never] parts of itself or of `may` that stay closed to it
 * @property {readonly string[]} [packages] packages that it may import; none when left out
 * @property {boolean} [pure] true where a run is computed: no clock, no chance, no locale (see bans.mjs)
 * @property {boolean} [draws] true for a pure folder that only shows a finished run. It may use inexact math, so only other such folders
 *   and those with `showsRuns` may load it; any other pure folder may import only its types
 * @property {boolean} [showsRuns] true for a pure folder that hands drawings and reports to its callers
 */

const BASE = 'src/base/';
const JOBS = 'src/jobs/';
const MODEL = 'src/model/';
const FORMATS = 'src/formats/';
const SIM = 'src/sim/';
const RAFT = 'src/raft/';
const FAULTS = 'src/faults/';
const CHECKS = 'src/checks/';
const AXIS = 'src/axis/';
const TRACKS = 'src/tracks/';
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

/**
 * The folders of the page, lowest first. Each may import those of earlier rows; the folders of one row do not know each other.
 */
const UI_ROWS = [
  ['storage'],
  ['strings', 'theme'],
  ['base'],
  ['subjects', 'offers'],
  ['narration'],
  ['state'],
  ['widgets'],
  ['glossary', 'actions', 'causes', 'lanes', 'image'],
  ['stage'],
  ['tide', 'chart'],
  ['pictures', 'reads', 'transactions', 'transport', 'trade-off', 'tracks'],
  ['panels', 'streams', 'recovery', 'cluster', 'tries', 'waterfall'],
  ['story'],
  ['breaking'],
  ['messages', 'rules', 'compare', 'script', 'servers', 'scene'],
  ['lesson'],
  ['dock', 'hunt', 'layouts', 'course', 'builder', 'share', 'help'],
  ['shell'],
].map((row) => row.map((name) => `${UI}${name}/`));

/** What every folder of the page sees of the rest. */
const BELOW_UI = [
  BASE,
  MODEL,
  FAULTS,
  AXIS,
  TRACKS,
  SCENARIO,
  DUMP,
  HUNT,
  JOBS,
  'src/worker/protocol.ts',
  'src/database/client.ts',
];

const BYTES = '@exodus/bytes';

const UI_PACKAGES = [
  BYTES,
  'cmdk',
  'd3-array',
  'd3-scale',
  'd3-shape',
  'fflate',
  'lucide-react',
  'mediabunny',
  'radix-ui',
  'react',
  'react-dom',
  'tinykeys',
  'zustand',
];

/** @type {readonly Folder[]} */
const listed = [
  { path: BASE, may: [], packages: [BYTES, 'dequal'], pure: true },
  { path: MODEL, may: [BASE], pure: true },
  { path: FORMATS, may: [BASE, MODEL], packages: [BYTES], pure: true },
  { path: SIM, may: [BASE, MODEL], pure: true },
  { path: RAFT, may: [BASE], pure: true },
  { path: FAULTS, may: [BASE, MODEL], pure: true },
  { path: CHECKS, may: [BASE, MODEL], packages: ['sorted-btree'], pure: true },
  { path: AXIS, may: [BASE, MODEL], packages: ['d3-array', 'd3-scale'], pure: true, draws: true },
  // The Timeline's drawing, which the page, the incident report and the command line share.
  { path: TRACKS, may: [BASE, MODEL, AXIS], packages: ['d3-scale'], pure: true, draws: true },
  {
    path: SCENARIO,
    may: [BASE, MODEL],
    packages: ['valibot', '@valibot/to-json-schema', BYTES, 'fastest-levenshtein', 'jsonc-parser'],
    pure: true,
  },
  // The incident report, with its picture of the Timeline.
  { path: 'src/scenario/write-up/', may: [BASE, MODEL, SCENARIO, AXIS, TRACKS], pure: true, draws: true },
  // Facts about real clusters share only `model/placement` with the simulated PD, so a test can compare them.
  { path: DUMP, may: [BASE, MODEL, SCENARIO], packages: ['yaml'], pure: true },
  // The search decides what to run and runs nothing, so that the page can steer it without loading the engine.
  { path: HUNT, may: [BASE, MODEL, FAULTS, SCENARIO], pure: true },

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
    packages: [BYTES, 'fflate'],
    pure: true,
  },
  // SQLite beside a run: never a part of it.
  { path: 'src/database/', may: [BASE, MODEL, FORMATS], packages: ['comlink', 'sql.js'] },
  // Background work, for the page and the command line. It is given its workers, and knows nothing of the engine.
  { path: JOBS, may: [] },
  { path: WORKER, may: [BASE, JOBS, MODEL, SCENARIO, HUNT, ENGINE], packages: ['comlink'] },
  ...UI_ROWS.flatMap((row, index) =>
    row.map((folder) => ({
      path: folder,
      may: [...BELOW_UI, ...UI_ROWS.slice(0, index).flat()],
      packages: UI_PACKAGES,
    })),
  ),
  {
    path: 'src/app/',
    may: [BASE, JOBS, MODEL, SCENARIO, HUNT, WORKER, UI, 'src/database/'],
    packages: ['react', 'react-dom', 'devalue', BYTES],
  },
  // What the package and the command line share.
  {
    path: HEADLESS,
    may: [BASE, MODEL, FAULTS, CHECKS, TRACKS, SCENARIO, ENGINE, DUMP],
    pure: true,
    showsRuns: true,
  },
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
      TRACKS,
      ENGINE,
      SCENARIO,
      DUMP,
      HUNT,
      JOBS,
      HEADLESS,
      FAULTS,
      CHECKS,
      'src/raft/script/',
      'src/raft/bench.ts',
      'src/raft/fuzz.ts',
    ],
    // It gets the outcome from a report, and effects from the engine's entry point.
    never: ['src/engine/outcome/', 'src/engine/analysis/'],
    packages: ['node:*', BYTES, 'sirv', 'valibot'],
  },
];

/** Any other folder of a server: it needs what every server needs. */
const plainServers = readdirSync(path.join(root, 'src/systems'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map((entry) => `src/systems/${entry.name}/`)
  .filter((folder) => !listed.some((rule) => rule.path === folder))
  .toSorted()
  .map((folder) => ({ path: folder, may: SERVER, pure: true }));

/** @type {readonly Folder[]} */
const folders = [...listed, ...plainServers];

/** A test in `tests/` checks several layers against each other, so it may import all of them. @type {Folder} */
const crossLayerTests = {
  path: 'tests/',
  may: ['src/'],
  packages: ['sql.js', 'ajv', 'comlink', 'react', 'react-dom/server', 'vite'],
};

/** What a test may import on top of what its folder may: shared benches, the helpers directly in `tests/`, and the oracles to judge by. */
const tests = {
  may: ['src/systems/testing/', 'tests/*', CHECKS],
  packages: ['vitest', 'fast-check', 'node:*'],
};

/** Subfolders that the rest of the engine imports only through `index.ts`. */
const SUBSYSTEMS = ['src/engine/recovery/', 'src/engine/streaming/'];

/** The only places that may start a worker: the root of the page, and the threads of the headless runner. */
export const workerStarters = ['src/app/', 'src/cli/jobs.ts'];

/** @param {string} file */
export const isTest = (file) => file.startsWith(crossLayerTests.path) || /\.test\.(ts|tsx|mjs)$/.test(file);

/**
 * The folder that a file belongs to, null outside all of them.
 *
 * @param {string} file path from the project's root
 * @returns {Folder | null}
 */
export function folderOf(file) {
  if (file.startsWith(crossLayerTests.path)) return crossLayerTests;
  /** @type {Folder | null} */
  let best = null;
  for (const folder of folders) {
    if (file.startsWith(folder.path) && (best === null || folder.path.length > best.path.length))
      best = folder;
  }
  return best;
}

/**
 * @param {string} pattern folder (`…/`), file, or either with `*` for one segment
 * @param {string} file
 */
function covers(pattern, file) {
  const wanted = pattern.split('/');
  const got = file.split('/');
  const isFolder = wanted.at(-1) === '';
  if (isFolder) wanted.pop();
  if (isFolder ? got.length <= wanted.length : got.length !== wanted.length) return false;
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
  const folder = folderOf(from);
  if (folder === null) return `${from} is in no folder that the import rules name`;
  const open = [folder.path, ...folder.may, ...(isTest(from) ? tests.may : [])];
  const closed = (folder.never ?? []).some((pattern) => covers(pattern, to));
  if (!closed && open.some((pattern) => covers(pattern, to))) return null;
  return `${from} imports ${to}; ${folder.path} sees only ${[...new Set(open)].join(', ')}${
    folder.never ? `, never ${folder.never.join(', ')}` : ''
  }`;
}

/**
 * Why `from` may import only the types of `to`, or null when it may also load it.
 *
 * @param {string} from
 * @param {string} to
 */
export function breachOfLoading(from, to) {
  const { pure = false, draws = false, showsRuns = false } = folderOf(from) ?? {};
  return pure && !draws && !showsRuns && !isTest(from) && folderOf(to)?.draws === true
    ? `${from} loads ${to}, whose inexact math must not reach a run`
    : null;
}

/**
 * Why `from` may not import the package `specifier`, or null when it may.
 *
 * @param {string} from
 * @param {string} specifier
 */
export function breachOfPackage(from, specifier) {
  const folder = folderOf(from);
  if (folder === null) return `${from} is in no folder that the import rules name`;
  const open = [...(folder.packages ?? []), ...(isTest(from) ? tests.packages : [])];
  const allowed = open.some((name) =>
    name.endsWith('*')
      ? specifier.startsWith(name.slice(0, -1))
      : specifier === name || specifier.startsWith(`${name}/`),
  );
  if (allowed) return null;
  return `${from} imports the package ${specifier}; ${folder.path} may use ${open.join(', ') || 'none'}`;
}
