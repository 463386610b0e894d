import path from 'node:path';
import { root } from './sources.mjs';

/**
 * What nobody does in the first moments of the first story (docs/page.md#the-first-load): files that others import, each with all that
 * only such files import. Another story may need one of them at once; its prelude is given up at once, too.
 */
export const LATE_PARTS = [
  // Commands, faults and churn.
  'src/engine/run/churn.ts',
  'src/engine/actions/index.ts',
  'src/engine/actions/roles.ts',
  'src/engine/actions/rolling-restart.ts',
  'src/engine/actions/failover.ts',
  // Transactions, operations on many keys, retries, and workloads of other kinds.
  'src/systems/client/operations/batch.ts',
  'src/systems/client/operations/cas.ts',
  'src/systems/client/operations/scan.ts',
  'src/systems/tikv-client/retry.ts',
  'src/systems/client/operations/txn.ts',
  'src/systems/client/workloads/bank.ts',
  'src/systems/client/workloads/counter.ts',
  'src/systems/client/workloads/locks.ts',
  'src/systems/client/workloads/ranges.ts',
  'src/systems/client/workloads/ycsb.ts',
  'src/systems/tikv-client/txn/lock-inquiry.ts',
  'src/systems/tikv/gc.ts',
  'src/systems/tikv/mvcc.ts',
  'src/systems/tikv/raftstore/trace-txn.ts',
  'src/systems/tikv/txn-records.ts',
  'src/systems/tikv/txn/percolator.ts',
  'src/systems/tikv/txn/check.ts',
  'src/systems/tikv/txn/flashback.ts',
  // Regions that a document places itself, and replication in both directions.
  'src/engine/servers/bdr.ts',
  'src/engine/servers/given.ts',
  // PD's initiative.
  'src/systems/pd/balance.ts',
  'src/systems/pd/cluster-view.ts',
  'src/systems/pd/evict-leaders.ts',
  'src/systems/pd/idle.ts',
  'src/systems/pd/merge-checker.ts',
  'src/systems/pd/operators.ts',
  'src/systems/pd/placement.ts',
  'src/systems/pd/rule-checker.ts',
  'src/systems/pd/unsafe-recovery.ts',
  // Replicas that pass entries on.
  'src/raft/relay.ts',
  'src/raft/relay-agent.ts',
  'src/raft/relay-snapshots.ts',
  'src/systems/tikv/raftstore/relaying.ts',
  // etcd as a process of its own.
  'src/systems/etcd/actor.ts',
  // Snapshots, and peers that come and go.
  'src/systems/tikv/misdirected.ts',
  'src/systems/tikv/replicas.ts',
  'src/systems/tikv/raftstore/log-gc.ts',
  'src/systems/tikv/raftstore/destroy.ts',
  'src/systems/tikv/raftstore/admin.ts',
  'src/systems/tikv/raftstore/force-leader.ts',
  'src/systems/tikv/raftstore/members.ts',
  'src/systems/tikv/raftstore/merge.ts',
  'src/systems/tikv/raftstore/pd-tasks.ts',
  'src/systems/tikv/raftstore/snapshot.ts',
  'src/systems/tikv/raftstore/split.ts',
  'src/systems/tikv/raftstore/stale-peers.ts',
  // Capturing: the lease of an owner is all that captures come to.
  'src/systems/ticdc/agent.ts',
  'src/systems/ticdc/span.ts',
  'src/systems/ticdc/syncpoint.ts',
  'src/systems/ticdc/redo/meta-log.ts',
  'src/systems/ticdc/redo/writer.ts',
  'src/systems/ticdc/coordinator.ts',
  'src/systems/ticdc/sinks/tikv/sink-worker.ts',
  'src/systems/ticdc/sinks/queue/index.ts',
  'src/systems/ticdc/sinks/sql/index.ts',
  'src/systems/ticdc/sinks/storage/index.ts',
  'src/systems/ticdc/sinks/watermark.ts',
  'src/model/sql-target.ts',
  'src/systems/broker/actor.ts',
  'src/systems/object-store/actor.ts',
  'src/systems/sql-server/actor.ts',
  'src/systems/consumer/actor.ts',
  'src/systems/tikv/cdc/deltas.ts',
  'src/systems/tikv/cdc/end.ts',
  'src/systems/tikv/cdc/min-ts.ts',
  'src/systems/tikv/cdc/publish.ts',
  'src/systems/tikv/cdc/register.ts',
  'src/systems/tikv/cdc/scanner.ts',
];

/** Parts that only some documents need: they arrive with an `import()` of them, and not with the engine. */
const ON_DEMAND = [file('src/engine/streaming/index.ts')];

/** Fetched at last, with all parts. */
const WHOLE = file('src/engine/engine.ts');
const STAND_IN = file('src/worker/stand-in.ts');

/** Modules that are made here. */
const STANDS_FOR = '\0stands-for:';
const ARRIVALS = '\0arrivals';
const ARRIVAL_OF = '\0arrival-of:';

/**
 * A plugin for the build of the worker: it has the late parts fetched with the whole engine, without a line about it in the engine.
 *
 *     prelude ──import──▶ [late part]                     as it is written, and as tests and the headless runner load it
 *     prelude ──import──▶ stand-in ◀──arrive── engine ──import──▶ [late part]      as it is built
 *
 * What others import of a late part is a variable of its stand-in, which the engine sets to the real thing before it
 * does anything. Until then using it throws `NotFetched`, and the host gives the prelude up (`src/worker/host.ts`).
 * Another worker than the engine's has nothing late. Only classes, functions and tables have stand-ins: a build fails whose prelude imports anything else of a late part, or nothing.
 *
 * @returns {import('vite').Plugin}
 */
export function lateParts() {
  const parts = LATE_PARTS.map(file);
  const unused = new Set(parts);
  let whole = false;
  return {
    name: 'raftide-late-parts',
    apply: 'build',
    enforce: 'pre',
    async resolveId(source, importer, { kind }) {
      if (source === ARRIVALS || source.startsWith(STANDS_FOR)) return source;
      if (importer === undefined || importer === ARRIVALS || importer.startsWith(ARRIVAL_OF)) return null;
      const resolved = await this.resolve(source, importer, { skipSelf: true });
      if (resolved === null) return null;
      if (ON_DEMAND.includes(resolved.id))
        return (kind === 'dynamic-import' ? ARRIVAL_OF : STANDS_FOR) + resolved.id;
      return parts.includes(resolved.id) && !parts.includes(importer) ? STANDS_FOR + resolved.id : null;
    },
    async load(id) {
      if (id === ARRIVALS) return parts.map(arrival).join('\n');
      if (id.startsWith(ARRIVAL_OF)) return arrival(id.slice(ARRIVAL_OF.length), 0);
      if (!id.startsWith(STANDS_FOR)) return null;
      const part = id.slice(STANDS_FOR.length);
      unused.delete(part);
      const { code } = await this.load({ id: part });
      return standIns(this.parse(code ?? '').body.flatMap(exported));
    },
    transform(code, id) {
      whole ||= id === WHOLE;
      return id === WHOLE ? `import ${JSON.stringify(ARRIVALS)};\n${code}` : null;
    },
    buildEnd(error) {
      if (error === undefined && whole && unused.size > 0)
        this.error(`late parts that nothing imports: ${[...unused].join(', ')}`);
    },
  };
}

/** @param {string} part */
function file(part) {
  return path.join(root, part);
}

/** @param {string} part @param {number} index */
function arrival(part, index) {
  return `import * as part${index} from ${JSON.stringify(part)};
import { arrive as arrive${index} } from ${JSON.stringify(STANDS_FOR + part)};
arrive${index}(part${index});`;
}

/** The module that stands for a part. @param {readonly string[]} names */
function standIns(names) {
  return `import { standIn } from ${JSON.stringify(STAND_IN)};
let part;
${names.map((name) => `export let ${name} = /* @__PURE__ */ standIn(() => part?.${name});`).join('\n')}
export function arrive(whole) {
  part = whole;
  ${names.map((name) => `${name} = part.${name};`).join('\n  ')}
}`;
}

/**
 * The classes, functions and tables that a statement exports.
 *
 * @param {ReturnType<import('vite').Rolldown.PluginContext['parse']>['body'][number]} statement
 * @returns {string[]}
 */
function exported(statement) {
  if (statement.type !== 'ExportNamedDeclaration') return [];
  const { declaration } = statement;
  if (declaration?.type === 'FunctionDeclaration' || declaration?.type === 'ClassDeclaration')
    return declaration.id === null ? [] : [declaration.id.name];
  if (declaration?.type !== 'VariableDeclaration') return [];
  return declaration.declarations.flatMap(({ id, init }) =>
    id.type === 'Identifier' && /^(ArrowFunction|Object)Expression$/.test(init?.type ?? '') ? [id.name] : [],
  );
}
