import type { Catalogue, CommittedDdlJob } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import { CheckBase } from '../check.ts';
import type { CheckInfo, ReportViolation } from '../check.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';

/** The kinds of event that every check of schema changes reads. */
export const CHANGEFEED_EVENT_KINDS = [
  'ddl.followed',
  'changefeed.persisted',
  'changefeed.overwritten',
  'changefeed.state-changed',
] as const;

export const SCHEMA_CHECK_PRECONDITION = 'changefeeds of a scenario with tables';

export type ReportViolationMessage = (statement: ViolationStatement) => void;

/** What a schema check knows of a changefeed since its start, or since an operator last set its checkpoint. */
export interface WatchedChangefeed {
  readonly id: ChangefeedId;
  /** The changefeed's start ts; null until etcd has its first status. */
  readonly startTs: Ts | null;
  /** Numbers that a check remembers for this changefeed, such as high-water marks, under keys of its own choice. */
  readonly marks: Map<string, number>;
}

/**
 * The base class of the checks of schema changes. Tracks the changefeeds and the table catalogue, which comes from the rows of the DDL job
 * table that took effect upstream.
 */
export abstract class SchemaCheck extends CheckBase {
  protected changefeeds = new Map<ChangefeedId, WatchedChangefeed>();

  constructor(
    info: CheckInfo,
    protected readonly shared: SharedCheckState,
  ) {
    super(info, shared.writes);
  }

  protected get catalogue(): Catalogue {
    return this.shared.writes.catalogue;
  }

  protected get replicated(): ReplicatedTables {
    return this.shared.replicated;
  }

  protected abstract judge(
    event: TraceRecord['event'],
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    reportViolation: ReportViolationMessage,
  ): void;

  observe(record: TraceRecord, report: ReportViolation): void {
    this.shared.writes.tookEffect(record);
    const { event } = record;
    if (!('changefeed' in event)) return;
    const id = event.changefeed;
    const changefeed = this.changefeeds.get(id);
    if (changefeed === undefined) {
      if (event.kind !== 'ddl.followed') return;
      this.changefeeds.set(id, {
        id,
        startTs: null,
        marks: new Map(),
      });
    } else if (event.kind === 'changefeed.state-changed' && event.state === 'removed')
      this.changefeeds.delete(id);
    else if (
      event.kind === 'changefeed.overwritten' ||
      (event.kind === 'changefeed.persisted' && changefeed.startTs === null)
    )
      this.changefeeds.set(id, { ...changefeed, startTs: event.checkpoint, marks: new Map() });
    else if (changefeed.startTs !== null)
      this.judge(event, { ...changefeed, startTs: changefeed.startTs }, (statement) =>
        report(this.violation(record, 0, 0, statement)),
      );
  }

  protected jobOf(version: number): CommittedDdlJob | undefined {
    return this.catalogue.jobs.find((job) => job.version === version);
  }

  protected copyInto<Copy extends SchemaCheck>(copy: Copy): Copy {
    copy.evaluations = this.evaluations;
    for (const [id, changefeed] of this.changefeeds)
      copy.changefeeds.set(id, { ...changefeed, marks: new Map(changefeed.marks) });
    return copy;
  }
}

/** Returns the ids that a DDL job's table has before and after the job. */
export function tableIdsOfJob({ before, after }: CommittedDdlJob): readonly number[] {
  return [before, after].flatMap((table) => table?.id ?? []);
}

export function raiseHighWaterMark({ marks }: WatchedChangefeed, name: string, value: number): void {
  if (value > (marks.get(name) ?? 0)) marks.set(name, value);
}
