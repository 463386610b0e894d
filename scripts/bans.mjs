/**
 * What may not stand in a source file, read from its syntax tree. The same RunSpec must give the same
 * fingerprint everywhere, so in the pure folders there is no clock but the simulated one, no chance but the
 * named streams, no locale, and no arithmetic whose last bit differs between JavaScript engines.
 *
 * @typedef {import('./module-facts.mjs').Node} Node
 * @typedef {import('./module-facts.mjs').ModuleFacts} ModuleFacts
 */

/** @type {Readonly<Record<string, string>>} */
const GLOBALS = {
  Date: 'simulated time comes from the context',
  performance: 'simulated time comes from the context',
  Intl: 'its answers differ between machines',
  BigInt: 'timestamps are safe integers, see model/ts.ts',
  setTimeout: 'set a timer in the simulated world',
  setInterval: 'set a timer in the simulated world',
  setImmediate: 'set a timer in the simulated world',
  queueMicrotask: 'the kernel decides what runs next',
  requestAnimationFrame: 'the page pulls',
  crypto: 'chance comes from named streams',
  console: 'what happened is a trace event',
  WeakRef: 'it shows when memory was collected',
  FinalizationRegistry: 'it shows when memory was collected',
};

/** Exact in every engine; all the rest of `Math` is not, or is chance. */
const EXACT_MATH = new Set([
  'abs',
  'ceil',
  'clz32',
  'floor',
  'imul',
  'max',
  'min',
  'round',
  'sign',
  'sqrt',
  'trunc',
]);

const MARKS = /\b(?:TO[D]O|FIX[M]E|XX[X]|HA[C]K)\b/;
const SUPPRESSIONS = /@ts-(?:ignore|nocheck|expect-error)|(?:eslint|oxlint)-disable/;

/**
 * Breaches of what holds in every source file.
 *
 * @param {ModuleFacts} facts
 * @returns {{ line: number, what: string }[]}
 */
export function everywhere(facts) {
  const found = [];
  for (const { text, line } of facts.comments) {
    const mark = MARKS.exec(text) ?? SUPPRESSIONS.exec(text);
    if (mark !== null) found.push({ line, what: `comment with ${mark[0]}` });
  }
  for (const node of facts.nodes) {
    const what = everywhereNode(node);
    if (what !== null) found.push({ line: facts.lineAt(node.start), what });
  }
  return found;
}

/** @param {Node} node @returns {string | null} */
function everywhereNode(node) {
  if (node.type === 'TSAnyKeyword') return '`any`';
  if (node.type === 'TSEnumDeclaration') return 'an enum; use a union of strings';
  if (node.type === 'TSAsExpression') {
    const inner = /** @type {Node} */ (node.expression);
    const type = /** @type {Node | undefined} */ (inner.typeAnnotation);
    if (inner.type === 'TSAsExpression' && type?.type === 'TSUnknownKeyword') return '`as unknown as`';
  }
  return null;
}

/**
 * Breaches of what holds where a run is computed.
 *
 * @param {ModuleFacts} facts
 * @param {string} [file]
 * @param {boolean} [draws] true if the file only draws, so that the last bit of a number does not matter
 * @returns {{ line: number, what: string }[]}
 */
export function inPureFolders(facts, file, draws = false) {
  const found = [];
  for (const node of facts.nodes) {
    if (file === REAL_TIMES && convertsTime(node)) continue;
    if (draws && isArithmetic(node)) continue;
    const what = pureNode(node);
    if (what !== null) found.push({ line: facts.lineAt(node.start), what });
  }
  return found;
}

/** True for `**`, and for any member of `Math` but `random`. @param {Node} node */
function isArithmetic(node) {
  if (node.type !== 'MemberExpression') return node.operator === '**' || node.operator === '**=';
  const [object, property] = /** @type {[Node, Node]} */ ([node.object, node.property]);
  return object.name === 'Math' && node.computed !== true && property.name !== 'random';
}

/** The file that reads the dates and 64-bit timestamps of real clusters. */
const REAL_TIMES = 'src/dump/time.ts';

/** True for `BigInt`, `Date.UTC` and `new Date(ms).toISOString`, which read no clock and no time zone. @param {Node} node */
function convertsTime({ name, parent }) {
  if (name !== 'Date') return name === 'BigInt';
  const isConstructed = Array.isArray(parent?.arguments) && parent.arguments.length === 1;
  const member = /** @type {Node | undefined} */ ((isConstructed ? parent.parent : parent)?.property);
  return member?.name === (isConstructed ? 'toISOString' : 'UTC');
}

/** @param {Node} node @returns {string | null} */
function pureNode(node) {
  switch (node.type) {
    case 'Identifier': {
      const name = String(node.name);
      const reason = Object.hasOwn(GLOBALS, name) ? GLOBALS[name] : undefined;
      return reason !== undefined && isReference(node) ? `${name}: ${reason}` : null;
    }
    case 'MemberExpression': {
      const object = /** @type {Node} */ (node.object);
      const property = /** @type {Node} */ (node.property);
      if (object.name === 'globalThis') return 'globalThis: there is nothing global here';
      const name = node.computed === true ? property.value : property.name;
      if (typeof name === 'string' && /^(?:toLocale|localeCompare)/.test(name)) {
        return `${name}: its answer differs between machines`;
      }
      if (object.name === 'Math' && !EXACT_MATH.has(String(name))) {
        return `Math.${String(name)}: it differs between engines in the last bit, or is chance`;
      }
      return null;
    }
    case 'BinaryExpression':
      return node.operator === '**' ? '**: it differs between engines in the last bit' : null;
    case 'AssignmentExpression':
      return node.operator === '**=' ? '**=: it differs between engines in the last bit' : null;
    case 'VariableDeclarator': {
      const init = /** @type {Node | null} */ (node.init);
      return init?.type === 'Identifier' && init.name === 'Math' ? 'Math under another name' : null;
    }
    case 'Literal':
      return typeof node.bigint === 'string' ? 'a BigInt literal' : null;
    default:
      return null;
  }
}

/**
 * False for names that only look like a global: the key of a property, the right side of a dot.
 *
 * @param {Node} node
 */
function isReference(node) {
  const parent = node.parent;
  if (parent === null) return true;
  if (node.role === 'property') return parent.computed === true;
  if (node.role === 'key') return parent.computed === true;
  return node.role !== 'right' || parent.type !== 'TSQualifiedName';
}

/**
 * Workers are started at the root of the page, and by the headless runner for its jobs.
 *
 * @param {ModuleFacts} facts
 * @returns {{ line: number, what: string }[]}
 */
export function workerStarts(facts) {
  const found = [];
  for (const node of facts.nodes) {
    const callee = /** @type {Node | undefined} */ (node.callee);
    const starts = node.type === 'NewExpression' && callee?.name === 'Worker';
    if (starts) found.push({ line: facts.lineAt(node.start), what: 'new Worker outside the roots' });
  }
  for (const { specifier, line } of facts.imports) {
    if (/\?(?:shared)?worker\b/.test(specifier))
      found.push({ line, what: `a worker by import: ${specifier}` });
  }
  return found;
}

/**
 * Without the tag of `ui/strings/marked.ts`, the page would show a sentence's brackets.
 *
 * @param {ModuleFacts} facts
 */
export function untaggedMarks(facts) {
  return facts.nodes.flatMap((node) => {
    const isUntagged = node.type === 'TemplateElement' && node.parent?.role !== 'quasi';
    const text = isUntagged ? /** @type {{ raw: string }} */ (node.value).raw : node.value;
    return typeof text === 'string' && text.includes('[[')
      ? [{ line: facts.lineAt(node.start), what: '[[ outside a template with the tag `marked`' }]
      : [];
  });
}

/** Where a run is only shown. */
const PRINTERS = ['src/ui/', 'src/app/', 'src/cli/'];
/** They place single writes and checkpoints in a picture, or decide how much of the past it needs. */
const DRAWERS = [
  'src/ui/chart/',
  'src/ui/tide/',
  'src/ui/base/waiting.ts',
  'src/ui/builder/chart.tsx',
  'src/ui/story/latency-plot.ts',
  'src/ui/story/lag-plot.ts',
  'src/ui/state/story-tracker.ts',
];
/** They list each check with its own counts. */
const LISTERS = ['src/ui/panels/checks-panel.tsx', 'src/cli/report-text.ts'];

/** What a verdict, a latency, a lag or a cause is made of, and who may use it all the same. @type {ReadonlyMap<string, readonly string[]>} */
const RAW_MATERIAL = new Map([
  ['latencyOf', DRAWERS],
  ['lagAt', DRAWERS],
  ['quantilesOf', []],
  ['checkpointLagUs', []],
  ['checkpointLagMs', []],
  // What servers say of themselves is no cause. Scripts still get it in words, and the table of views has a column for it.
  ['heldBy', ['src/app/in-english.ts', 'src/cli/report-text.ts']],
  ['evaluations', LISTERS],
  // A receipt says whether one check was violated.
  ['violations', [...LISTERS, 'src/cli/bench/recovery.ts', 'src/ui/causes/evidence-order.ts']],
]);

/**
 * The page and the command line print the engine's outcome. Sums of their own would forget what did not happen.
 *
 * @param {string} file
 * @param {ModuleFacts} facts
 */
export function ownSums(file, facts) {
  if (!PRINTERS.some((folder) => file.startsWith(folder)) || file.endsWith('/testing.ts')) return [];
  return facts.nodes.flatMap((node) => {
    const name = isHeldStatement(node) && !file.startsWith('src/ui/strings/') ? 'heldBy' : usedName(node);
    const allowed = RAW_MATERIAL.get(name)?.some((place) => file.startsWith(place)) ?? true;
    return allowed ? [] : [{ line: facts.lineAt(node.start), what: `${name}: read the outcome instead` }];
  });
}

/** Any mention of `heldBy`, or of the id of one of its statements. @param {Node} node */
function isHeldStatement(node) {
  if (node.type === 'Literal') return typeof node.value === 'string' && node.value.startsWith('held.');
  return node.name === 'heldBy' && node.role === 'key';
}

/** The name that a node imports, or the field that it reads. @param {Node} node */
function usedName(node) {
  const used = { ImportSpecifier: node.imported, MemberExpression: node.property }[node.type];
  return /** @type {{ name?: string } | undefined} */ (used)?.name ?? '';
}
