import type { ChangefeedId } from '../../model/ids.ts';
import { recordKey } from '../../model/record-key.ts';
import { reverseChangefeedId } from '../../model/recovery.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import { runsOnUpstreamCluster, nonReadWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { WorldBuilder } from './builder.ts';
import { startReversedChangefeed, startDownstreamClient } from '../recovery/index.ts';

/**
 * Adds the downstream cluster's own changefeed and client for BDR mode. Only tables are replicated back, since a raw write has no field for
 * a source id.
 */
export function addReverseReplication(changefeed: ChangefeedId, { scenario, world }: WorldBuilder): void {
  startReversedChangefeed(
    { id: reverseChangefeedId(changefeed), startKey: recordKey(ACCOUNTS_TABLE.id, 0), bdrMode: true },
    scenario,
    world,
  );
  startDownstreamClient(
    nonReadWorkloadsOf(scenario).filter((spec) => !runsOnUpstreamCluster(spec)),
    scenario,
    world,
  );
}
