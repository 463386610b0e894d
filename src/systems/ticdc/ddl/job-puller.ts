import { decodeJob, ddlSubscriptionIdOf, withCommittedJob } from '../../../model/catalogue.ts';
import type { Catalogue } from '../../../model/catalogue.ts';
import { ruleOn } from '../../../model/config.ts';
import type { ChangefeedId } from '../../../model/ids.ts';
import { DDL_JOB_TABLE_ID } from '../../../model/record-key.ts';
import { TS_ZERO, type Ts } from '../../../model/ts.ts';
import type { CdcEventBatch } from '../../tikv/msg.ts';
import type { CaptureContext } from '../capture-context.ts';
import { KvClient } from '../kv-client.ts';
import { Sorter } from '../sorter.ts';
import { spanOfTable } from '../span.ts';

/**
 * Learns the schema changes of one changefeed on one capture, by subscribing to the job table like any other table
 * (tiflow: cdc/puller/ddl_puller.go). It reads the table from its beginning, whereas TiCDC starts from a snapshot of the schema.
 */
export class JobPuller {
  private kv: KvClient;
  private sorter = new Sorter();

  constructor(
    /** The key that routes events and timers to this puller. */
    readonly key: string,
    private readonly changefeed: ChangefeedId,
    private knownCatalogue: Catalogue,
  ) {
    // DDL jobs use a separate event stream. Otherwise rows that wait for a job could fill the stream, and block that very job.
    this.kv = new KvClient(key, ddlSubscriptionIdOf(changefeed), spanOfTable(DDL_JOB_TABLE_ID), 1 as Ts, {
      ownStream: true,
    });
  }

  get client(): KvClient {
    return this.kv;
  }

  /** The schema history, with every job up to `resolved`. */
  get catalogue(): Catalogue {
    return this.knownCatalogue;
  }

  get resolved(): Ts {
    return this.sorter.gateTs;
  }

  onEvents(message: CdcEventBatch, context: CaptureContext): void {
    this.kv.onEvents(message, this.sorter, context);
  }

  onResolved(requestId: number, ts: Ts, context: CaptureContext): void {
    this.kv.onResolved(requestId, ts, context);
  }

  publish({ env: { rules } }: CaptureContext): void {
    const { frontier } = this.kv;
    this.sorter.raiseGate(frontier.initialized ? frontier.min : TS_ZERO);
    for (let row = this.sorter.next(rules); row !== null; row = this.sorter.next(rules)) {
      if (row.value === null) continue;
      const job = decodeJob(row.value);
      // With the rule R-DDL-BY-TS off, a job with a lower schema version than a known job is wrongly skipped as a duplicate. Jobs of
      // different tables can commit in any order (tiflow#11714).
      if (
        !ruleOn(rules, 'R-DDL-BY-TS') &&
        this.knownCatalogue.jobs.some(({ version }) => version > job.version)
      )
        continue;
      this.knownCatalogue = withCommittedJob(this.knownCatalogue, job, row.ts);
    }
  }

  clone(): JobPuller {
    const copy = new JobPuller(this.key, this.changefeed, this.knownCatalogue);
    copy.kv = this.kv.clone();
    copy.sorter = this.sorter.clone();
    return copy;
  }
}
