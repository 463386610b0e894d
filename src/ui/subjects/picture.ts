import type { Frame } from '../../model/frame.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { accountsAt, recoveryPointsAt, rollbackRecordsAt, accountSourcesOf } from './accounts.ts';
import { clocksAt } from './clocks.ts';
import { counterAt } from './copies.ts';
import { ddlGatesAt } from './gate.ts';
import { historiesAt } from './histories.ts';
import { logAt } from './log.ts';
import { clusterAt, tideAt, viewsAt } from './outlines.ts';
import { relayAt } from './relay.ts';
import { sinkAt } from './sink.ts';
import { spansAt } from './spans.ts';
import type { Subject } from './subject.ts';

/** Everything that a story's picture shows at one moment, as plain data. */
export type Picture = ReturnType<typeof pictureOf>;
export type PictureOf<Is extends Picture['is']> = Extract<Picture, { is: Is }>;

/**
 * Returns the data of a story's picture at a frame. `records` are of the kinds in `traceKindsFor(subject)`, and may reach beyond the frame.
 * Without a `changefeed`, the first is drawn.
 */
export function pictureOf(
  subject: Subject,
  frame: Frame,
  records: readonly TraceRecord[],
  changefeed: string | null = null,
) {
  const { at } = frame;
  switch (subject.is) {
    case 'accounts': {
      // Use the time of the last record: nothing changes between two records, and a reader's answer stays shown until the next record.
      const upTo = records.findLast((record) => record.at <= at)?.at ?? 0;
      const { reads, ...accounts } = accountsAt(records, upTo, subject.isDownstream);
      const rolledBack = accounts.cluster === 'upstream' ? rollbackRecordsAt(records, at) : [];
      return {
        is: subject.is,
        ...accounts,
        ...(rolledBack.length > 0 && { rolledBack }),
        ...(subject.isDownstream && { source: accountSourcesOf(frame, accounts.accounts) }),
        right: reads[0]?.sum ?? null,
        points: recoveryPointsAt(records, upTo),
      };
    }
    case 'log':
      return { is: subject.is, ...logAt(records, subject.region, at, subject.line, frame.peers) };
    case 'clocks':
      return { is: subject.is, ...clocksAt(frame, records, subject.key) };
    case 'sink':
      return { is: subject.is, ...sinkAt(frame, records, changefeed) };
    case 'gate':
      return { is: subject.is, ...ddlGatesAt(frame, records, changefeed) };
    case 'spans':
      return { is: subject.is, ...spansAt(frame, changefeed, records) };
    case 'relay':
      return { is: subject.is, ...relayAt(frame) };
    case 'alerts':
      return { is: subject.is, gauges: frame.alertGauges };
    case 'copies':
      return {
        is: subject.is,
        keys: frame.downstream,
        ...(subject.isCounted && { counter: counterAt(records, at) }),
      };
    case 'histories':
      return { is: subject.is, ...historiesAt(subject, frame, records) };
    case 'cluster':
      return { is: subject.is, ...clusterAt(frame) };
    case 'tide':
      return { is: subject.is, ...tideAt(frame) };
    case 'views':
      return { is: subject.is, ...viewsAt(frame) };
  }
}
