import { endOfTable, makesTable } from '../../model/catalogue.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { Basis } from '../basis.ts';
import type { CheckInfo, CheckSpec } from '../check.ts';
import { CHANGEFEED_KINDS, holdsTable, ONLY, raise, SchemaCheck } from './schema-check.ts';
import type { WatchedChangefeed, Say } from './schema-check.ts';

const INFO = {
  id: 'tables-covered',
  title: 'No table is left out',
  words:
    'Neither the checkpoint nor the redo log passes a moment at which a table existed that no span had pulled up to there.',
  source: 'tiflow#7682; tiflow#6277',
  noticeable: false,
  only: ONLY,
  kinds: [...CHANGEFEED_KINDS, 'sink.flushed', 'puller.resolved', 'redo.durable'],
} as const satisfies CheckInfo;

class TablesCovered extends SchemaCheck {
  protected judge(
    event: TraceEvent,
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    say: Say,
  ): void {
    if (event.kind === 'sink.flushed' || event.kind === 'puller.resolved')
      raise(changefeed, `${event.kind} ${/^\[t(\d+)_r/.exec(event.span)?.[1]}`, event.ts);
    else if (event.kind === 'changefeed.persisted')
      this.compare(changefeed, 'sink.flushed', event.checkpoint, say);
    else if (event.kind === 'redo.durable') this.compare(changefeed, 'puller.resolved', event.resolved, say);
  }

  /** `kind`: the events that tell how far a span is. */
  private compare(
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    kind: 'sink.flushed' | 'puller.resolved',
    claimed: Ts,
    say: Say,
  ): void {
    const { catalogue } = this;
    const made = catalogue.jobs.flatMap((job) => (makesTable(job) && job.after !== null ? [job.after] : []));
    for (const { id, name, changedTs = 0 } of [...catalogue.initial, ...made]) {
      const owed = Math.min(claimed, endOfTable(catalogue, id)?.ts ?? Infinity);
      if (owed <= Math.max(changefeed.startTs, changedTs) || !holdsTable(changefeed, id)) continue;
      this.evaluations++;
      if ((changefeed.marks.get(`${kind} ${id}`) ?? 0) >= owed) continue;
      // It is told once.
      raise(changefeed, `${kind} ${id}`, Infinity);
      say([
        kind === 'sink.flushed' ? 'tables-covered.checkpoint' : 'tables-covered.redo',
        changefeed.id,
        claimed,
        name,
        id,
      ]);
    }
  }

  clone(basis: Basis): TablesCovered {
    return this.copyInto(new TablesCovered(INFO, basis));
  }
}

export const tablesCovered: CheckSpec = { ...INFO, create: (basis) => new TablesCovered(INFO, basis) };
