import { createChecks } from '../../checks/index.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { MiniCluster } from './mini-cluster.ts';
import type { MiniOptions } from './mini-cluster.ts';

/** Creates a cluster that all checks observe. The first violation throws. */
export function checkedCluster(options: MiniOptions): MiniCluster {
  const cluster = new MiniCluster(options);
  const checks = createChecks();
  cluster.world.observe({
    onRecord: (record) => {
      for (const check of checks)
        check.observe(record, (violation) => {
          throw new Error(formatStatement(violation.says, english));
        });
    },
  });
  return cluster;
}
