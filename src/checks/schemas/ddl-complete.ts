import { nameOfJob } from '../../model/catalogue.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { Basis } from '../basis.ts';
import type { CheckInfo, CheckSpec } from '../check.ts';
import { FEED_KINDS, holdsTable, ONLY, raise, SchemaCheck, tablesOf } from './schema-check.ts';
import type { Feed, Say } from './schema-check.ts';

const INFO = {
  id: 'ddl-complete',
  title: 'Every schema change arrives',
  words:
    'A checkpoint beyond a schema change means that the target has it. Only for an index in TiDB does a changefeed not wait, and that is a warning until it is built.',
  source: 'tiflow#1260; tiflow: cdc/sink/ddlsink/mysql/async_ddl.go',
  only: ONLY,
  kinds: [...FEED_KINDS, 'ddl.applied', 'ddl.finished'],
} as const satisfies CheckInfo;

class DdlComplete extends SchemaCheck {
  protected judge(event: TraceEvent, feed: Feed & { readonly startTs: Ts }, say: Say): void {
    if (event.kind === 'ddl.applied') raise(feed, `judged ${event.version}`, 1);
    if (event.kind === 'ddl.finished' && !event.waited) raise(feed, `building ${event.version}`, 1);
    if (event.kind !== 'changefeed.persisted') return;
    for (const job of this.catalogue.jobs) {
      if (
        job.ts <= feed.startTs ||
        job.ts >= event.checkpoint ||
        !tablesOf(job).some((table) => holdsTable(feed, table))
      )
        continue;
      this.evaluations++;
      if (feed.marks.has(`judged ${job.version}`) || feed.marks.has(`building ${job.version}`)) continue;
      raise(feed, `judged ${job.version}`, 1);
      say(['ddl-complete.lost', feed.id, event.checkpoint, ...nameOfJob(job), job.ts]);
    }
  }

  caveats(): readonly Caveat[] {
    return [...this.feeds.values()].flatMap(({ id, marks }) =>
      this.catalogue.jobs
        .filter(({ version }) => marks.has(`building ${version}`) && !marks.has(`judged ${version}`))
        .map((job): Caveat => ({
          ...{ id: `${this.id}/${id}/${job.version}`, kind: 'damage', check: this.id, cause: null },
          ...{ size: 1, unit: 'changes', keys: [], says: ['damage.index-missing', id, nameOfJob(job)[1]] },
        })),
    );
  }

  clone(basis: Basis): DdlComplete {
    return this.copyInto(new DdlComplete(INFO, basis));
  }
}

export const ddlComplete: CheckSpec = { ...INFO, create: (basis) => new DdlComplete(INFO, basis) };
