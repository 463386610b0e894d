/**
 * Finds numbers in the servers that bound a batch, chunk, page, queue or number of tries, and bypass `src/model/server-limits.ts`.
 * No search reaches such a bound. It goes by the names of constants and fields.
 *
 * @typedef {import('./module-facts.mjs').Node} Node
 */

const BOUND =
  /(?:^|_)(?:MAX|LIMIT|CAP|BATCH|CHUNK|PAGE|QUEUE|BURST|ATTEMPTS|TRIES|RETRIES|AT_ONCE|AHEAD|KEPT|HISTORY)(?:_|$)/;
/** A fault can make anything take too long, so timeouts need no help. */
const TIME = /_(?:US|MS|TICKS)(?:_|$)/;

const SHOWN = 'it only shortens what is shown';
const LOAD = 'it shapes the load, and bounds no server';
const REFUSED = 'a request beyond it is refused, as by the real API';

/** By file under `src/systems/`, and name. @type {Readonly<Record<string, string>>} */
export const EXCEPTIONS = {
  'client/operations/batch.ts ROWS_SHOWN_MAX': SHOWN,
  'client/operations/scan.ts ROWS_SHOWN_MAX': SHOWN,
  'client/operations/scan.ts SCAN_LIMIT_MAX': REFUSED,
  'client/reader/recent.ts ENDED_KEPT': 'only the page sees these reads',
  'client/workloads/bank.ts AMOUNT_MAX': LOAD,
  'client/workloads/journal.ts AMOUNT_MAX': LOAD,
  'client/workloads/ycsb.ts INSERTS_MAX': LOAD,
  'pd/merge-checker.ts TARGET_MAX_MIB': 'it only keeps PD from proposing a merge',
  'pd/merge-checker.ts TARGET_MAX_REGIONS': 'it only keeps PD from proposing a merge',
  'recovery/tool.ts STORE_TRIES': 'a tool that gives up ends for good, so no small value is live',
  'streaming/frontend/actor.ts ROWS_KEPT': SHOWN,
  'ticdc/redo/writer.ts FEW_TRIES': 'it holds only with a rule off',
  'ticdc/retries.ts BACKOFF_CAP': 'it bounds a wait, as a multiple of a setting',
  'tikv-client/call.ts ATTEMPTS_PER_CALL': 'it spaces ids, and ends no retry',
  'tikv/counts.ts SHOWN_MAX': SHOWN,
  'tikv/lock-rows.ts SINGLES_MAX': SHOWN,
  'tikv/raftstore/load-split.ts IMBALANCE_MAX_PERCENT': 'it judges a split key',
  'tikv/rawkv/limits.ts ENTRY_BYTES_MAX': REFUSED,
  'tikv/rawkv/limits.ts KEY_BYTES_MAX': REFUSED,
  'tikv/status.ts IN_FLIGHT_SHOWN_MAX': SHOWN,
  'tikv/timers.ts SHOWN_MAX': SHOWN,
  'tikv/txn-records.ts SHORT_VALUE_MAX_BYTES': 'it is part of the storage format, and long values pass it',
  'tikv/writes.ts PAGE_SIZE': "it lays out the simulator's own memory",
  'timestamps/batch-tso-provider.ts BATCH_LIST_MAX': 'it caps what the setting allocAheadUs can lower',
};

/**
 * @param {import('./module-facts.mjs').ModuleFacts} facts
 * @returns {string[]} the names
 */
export function strayLimits(facts) {
  return facts.nodes.flatMap((node) => {
    const [id, value] = node.type === 'VariableDeclarator' ? [node.id, node.init] : [node.key, node.value];
    const name = /** @type {Node | undefined} */ (id)?.name;
    if (typeof name !== 'string' || !isNumberAboveOne(/** @type {Node | null} */ (value))) return [];
    const words = name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_').toUpperCase();
    return BOUND.test(words) && !TIME.test(words) ? [name] : [];
  });
}

/** A literal, or arithmetic that begins with one, such as `4 * MIB`. @param {Node | null | undefined} node @returns {boolean} */
function isNumberAboveOne(node) {
  if (node?.type === 'Literal') return typeof node.value === 'number' && node.value > 1;
  if (node?.type !== 'BinaryExpression') return false;
  return (
    node.operator === '<<' || (node.operator === '*' && isNumberAboveOne(/** @type {Node} */ (node.left)))
  );
}
