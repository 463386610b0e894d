import { note, type Check, type RealCluster, type RealCommands } from './real-command.ts';

const TRANSACTIONS = 'SELECT session_id, start_time FROM information_schema.cluster_tidb_trx;';

/** True for a server of RisingWave. */
export const isStreamProcess = (process: string) => /-(meta|frontend|compute-\d+)$/.test(process);

/** Returns the checks that RisingWave's materialized views are updated again (risingwave: src/frontend/src/expr/function_impl). */
export function viewChecks({ words: { expect } }: RealCluster): Check[] {
  return [
    ['SELECT rw_recovery_status();', expect.running],
    ['FLUSH;', expect.flushed],
  ];
}

/** The real commands of the actions on TiDB and RisingWave. */
export const SQL_COMMANDS: RealCommands = {
  txnRollback: {
    source: 'tidb: pkg/executor/simple.go, pkg/infoschema/tables.go',
    write: ({ txn }, { words }) => ({
      loss: words.loss.transaction(txn),
      steps: [TRANSACTIONS, `KILL TIDB <session_id of ${txn}>;`],
      checks: [[TRANSACTIONS, words.expect.gone(txn)]],
      undo: [note(words.noRollback.transaction(txn))],
    }),
  },
  unregisterNode: {
    source: 'risingwave: src/ctl/src/lib.rs',
    write: ({ process }, cluster) => ({
      steps: [`risectl meta unregister-workers --yes --workers <host:port of ${process}>`],
      checks: [['risectl meta cluster-info', cluster.words.expect.gone(process)], ...viewChecks(cluster)],
      undo: { do: 'restart', process },
    }),
  },
  sql: {
    source: 'risingwave: src/frontend/src/handler/drop_mv.rs',
    write: ({ text }, cluster) => {
      const view = /^\s*drop\s+materialized\s+view\s+(\w+)\s*;?\s*$/i.exec(text)?.[1];
      if (view === undefined) return null;
      const { words } = cluster;
      return {
        loss: words.loss.view(view),
        backup: [note(words.recordView), `SHOW CREATE MATERIALIZED VIEW ${view};`],
        steps: [`DROP MATERIALIZED VIEW ${view};`],
        checks: [['SHOW MATERIALIZED VIEWS;', words.expect.gone(view)], ...viewChecks(cluster)],
        undo: [note(words.createView(view))],
      };
    },
  },
};
