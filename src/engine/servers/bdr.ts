import type { ChangefeedId } from '../../model/ids.ts';
import { recordKey } from '../../model/record-key.ts';
import { reverseChangefeedId } from '../../model/recovery.ts';
import { ACCOUNTS } from '../../model/table-row.ts';
import { runsUpstream, withoutReaders } from '../../scenario/workloads/traits.ts';
import type { Builder } from './builder.ts';
import { startReversedChangefeed, startDownstreamClient } from '../recovery/index.ts';

/**
 * Adds the downstream cluster's own changefeed and client for BDR mode. Only tables are replicated back, since a raw write has no field for
 * a source id.
 */
export function addReverseDirection(changefeed: ChangefeedId, { scenario, world }: Builder): void {
  startReversedChangefeed(
    { id: reverseChangefeedId(changefeed), startKey: recordKey(ACCOUNTS.id, 0), bdrMode: true },
    scenario,
    world,
  );
  startDownstreamClient(
    withoutReaders(scenario).filter((spec) => !runsUpstream(spec)),
    scenario,
    world,
  );
}
