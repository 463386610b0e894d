import { nameOfJob } from '../../model/catalogue.ts';
import { tableOfKey } from '../../model/record-key.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { Basis } from '../basis.ts';
import type { CheckInfo, CheckSpec } from '../check.ts';
import { CHANGEFEED_KINDS, ONLY, raise, SchemaCheck, tablesOf } from './schema-check.ts';
import type { WatchedChangefeed, Say } from './schema-check.ts';

const INFO = {
  id: 'ddl-once',
  title: 'No schema change is repeated over later rows',
  words:
    'A schema change may reach the target twice, but not after a later row of its table was written there.',
  source: 'tiflow#6927',
  noticeable: true,
  only: ONLY,
  kinds: [...CHANGEFEED_KINDS, 'sink.wrote', 'ddl.applied', 'recovery.began'],
} as const satisfies CheckInfo;

class DdlOnce extends SchemaCheck {
  protected judge(
    event: TraceEvent,
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    say: Say,
  ): void {
    // Redo apply repeats a job at its checkpoint, and then writes all later rows again.
    if (event.kind === 'recovery.began' && event.way === 'redo') changefeed.marks.clear();
    if (event.kind === 'sink.wrote') raise(changefeed, `table ${tableOfKey(event.key)}`, event.ts);
    if (event.kind !== 'ddl.applied') return;
    const job = this.jobOf(event.version);
    if (job === undefined) return;
    const again = changefeed.marks.has(`job ${job.version}`);
    raise(changefeed, `job ${job.version}`, 1);
    this.evaluations++;
    const newest = Math.max(
      ...tablesOf(job).map((table) => changefeed.marks.get(`table ${table}`) ?? 0),
    ) as Ts;
    if (again && event.error === null && newest > job.ts)
      say(['ddl-once.again', changefeed.id, ...nameOfJob(job), job.ts, event.process, newest]);
  }

  clone(basis: Basis): DdlOnce {
    return this.copyInto(new DdlOnce(INFO, basis));
  }
}

export const ddlOnce: CheckSpec = { ...INFO, create: (basis) => new DdlOnce(INFO, basis) };
