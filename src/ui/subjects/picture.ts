import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import type { TraceRecord } from '../../model/trace.ts';
import {
  accountsPictureAt,
  recoveryTargetTimestampsAt,
  rollbackRecordsAt,
  accountSpansByCapture,
} from './accounts.ts';
import { clocksPictureAt } from './clocks.ts';
import { counterWorkloadTallyAt } from './counter-tally.ts';
import { ddlBarrierPictureAt } from './ddl-barrier.ts';
import { commitHistoriesPictureAt } from './histories.ts';
import { raftLogPictureAt } from './log.ts';
import { clusterPictureAt, resolvedTsPictureAt, materializedViewsPictureAt } from './simplified-pictures.ts';
import { replicationRoutePictureAt } from './replication-route.ts';
import { sinkPictureAt } from './sink.ts';
import { spansPictureAt } from './spans.ts';
import type { StoryDiagramSubject } from './subject.ts';

/** Everything that a story's picture shows at one moment, as plain data. */
export type PictureData = ReturnType<typeof pictureDataAt>;
export type PictureDataOfKind<Is extends PictureData['is']> = Extract<PictureData, { is: Is }>;

/**
 * Returns the data of a story's picture at a frame. `records` are of the kinds in `traceKindsFor(subject)`, and may reach beyond the frame.
 * A picture about one changefeed or Region shows `changefeed` or `region`, and by default the first.
 */
export function pictureDataAt(
  subject: StoryDiagramSubject,
  frame: Frame,
  records: readonly TraceRecord[],
  changefeed: string | null = null,
  region?: RegionId,
) {
  const { at } = frame;
  switch (subject.is) {
    case 'accounts': {
      // Use the time of the last record: nothing changes between two records, and a reader's answer stays shown until the next record.
      const upTo = records.findLast((record) => record.at <= at)?.at ?? 0;
      const { reads, ...accounts } = accountsPictureAt(records, upTo, subject.isDownstream);
      const rolledBack = accounts.cluster === 'upstream' ? rollbackRecordsAt(records, at) : [];
      return {
        is: subject.is,
        ...accounts,
        ...(rolledBack.length > 0 && { rolledBack }),
        ...(subject.isDownstream && { source: accountSpansByCapture(frame, accounts.accounts) }),
        right: reads[0]?.sum ?? null,
        points: recoveryTargetTimestampsAt(records, upTo),
      };
    }
    case 'log':
      return { is: subject.is, ...raftLogPictureAt(records, subject.region, at, subject.line, frame.peers) };
    case 'clocks':
      return { is: subject.is, ...clocksPictureAt(frame, records, subject.key) };
    case 'sink':
      return { is: subject.is, ...sinkPictureAt(frame, records, changefeed) };
    case 'gate':
      return { is: subject.is, ...ddlBarrierPictureAt(frame, records, changefeed) };
    case 'spans':
      return { is: subject.is, ...spansPictureAt(frame, changefeed, records) };
    case 'relay':
      return { is: subject.is, ...replicationRoutePictureAt(frame, region) };
    case 'alerts':
      return { is: subject.is, gauges: frame.alertGauges };
    case 'copies':
      return {
        is: subject.is,
        keys: frame.downstream,
        ...(subject.isCounted && { counter: counterWorkloadTallyAt(records, at) }),
      };
    case 'histories':
      return { is: subject.is, ...commitHistoriesPictureAt(subject, frame, records) };
    case 'cluster':
      return { is: subject.is, ...clusterPictureAt(frame) };
    case 'tide':
      return { is: subject.is, ...resolvedTsPictureAt(frame) };
    case 'views':
      return { is: subject.is, ...materializedViewsPictureAt(frame) };
  }
}
