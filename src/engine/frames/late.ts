import { blocksUntilUserActs, innermostChainLink } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { CaptureRow, ChangefeedRow, RegionRow } from '../../model/frame.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { Delivery } from '../../model/outcome.ts';
import type { StreamRow } from '../../model/streaming/rows.ts';
import { physicalMs } from '../../model/ts.ts';
import { changefeedLagLimitUs } from '../causes/changefeed.ts';
import { causeOfObstacle, blocksAllProgress } from '../causes/wait-obstacle.ts';
import { regionLagLimitUs, spanLagLimitUs } from '../causes/lateness.ts';
import { pdObstacle } from '../causes/pd.ts';
import type { CauseSearchContext } from '../causes/search-context.ts';
import { regionLeadership } from '../causes/region.ts';
import { resolvedTsObstacle } from '../causes/resolved-ts.ts';
import { minTsIntervalInForceUs } from '../servers/stores.ts';

/**
 * Flags the late Regions, changefeeds, captures and views in a snapshot of the run (a frame), so that the page needs no thresholds of its
 * own.
 */

/**
 * The most Regions for which one snapshot of the run explains why they are late. The UI draws only a few, and a dead store can make
 * thousands of Regions late.
 */
const CAUSES_MAX = 32;

/**
 * Flags the late upstream Regions, and adds the causes of the first `CAUSES_MAX`. A Region is late if a changefeed that covers it waits,
 * and its resolved ts is too old or it has none, as without subscribers.
 */
export function markLateRegions(
  rows: readonly RegionRow[],
  coveringCause: (row: RegionRow) => Cause | null,
  ctx: CauseSearchContext,
): RegionRow[] {
  const lagLimitUs = regionLagLimitUs(ctx.run.scenario, minTsIntervalInForceUs(ctx.run));
  let explainedCount = 0;
  return rows.map((row) => {
    const isSubscribed = physicalMs(row.resolvedTs) > 0;
    if (row.cluster !== 'upstream' || (isSubscribed && ctx.ageUs(row.resolvedTs) <= lagLimitUs)) return row;
    const inheritedCause = coveringCause(row);
    if (inheritedCause === null) return row;
    const region = explainedCount++ < CAUSES_MAX ? ctx.regions('upstream').byId(row.id)?.region : undefined;
    if (region === undefined) return { ...row, isLate: true };
    const { leader, lost } = regionLeadership(region, ctx);
    if (leader !== null && !isSubscribed) return { ...row, isLate: true, cause: inheritedCause };
    const obstacle = leader === null ? lost : resolvedTsObstacle(leader, region, ctx);
    return {
      ...row,
      isLate: true,
      cause: causeOfObstacle(obstacle, ctx.world.now - ctx.ageUs(row.resolvedTs)),
    };
  });
}

export function markLateChangefeeds(
  rows: readonly ChangefeedRow[],
  waiting: ReadonlyMap<ChangefeedId, Cause>,
  ctx: CauseSearchContext,
): ChangefeedRow[] {
  return rows.map((row) => {
    const cause = waiting.get(row.id);
    if (cause === undefined) return row;
    return {
      ...row,
      // The owner considers a DDL statement running once it is sent. Do not show it as running while it is blocked.
      ...(row.ddl !== undefined &&
        blocksUntilUserActs(cause) &&
        innermostChainLink(cause, 'via.ddl') !== undefined && {
          ddl: { ...row.ddl, pending: row.ddl.pending.map((each) => ({ ...each, runningUs: null })) },
        }),
      spans: row.spans.map((span) =>
        marked(span, ctx.ageUs(span.checkpointTs) > changefeedLagLimitUs(row.id, ctx)),
      ),
    };
  });
}

export function markLateCaptures(
  rows: readonly CaptureRow[],
  waiting: ReadonlyMap<ChangefeedId, Cause>,
  ctx: CauseSearchContext,
): CaptureRow[] {
  const lagLimitUs = spanLagLimitUs(ctx.run.scenario, minTsIntervalInForceUs(ctx.run));
  return rows.map((row) => ({
    ...row,
    spans: row.spans.map((span) => {
      if (!waiting.has(span.changefeed)) return span;
      const isCheckpointLate = ctx.ageUs(span.checkpointTs) > changefeedLagLimitUs(span.changefeed, ctx);
      return marked(
        isCheckpointLate ? { ...span, isCheckpointLate } : span,
        ctx.ageUs(span.resolvedTs) > lagLimitUs,
      );
    }),
  }));
}

export function markLateViews(streams: readonly StreamRow[], delivery: readonly Delivery[]): StreamRow[] {
  return streams.map((stream) => ({
    ...stream,
    views: stream.views.map((view) => {
      const ids = [view.name, `${stream.id}/${view.name}`];
      const cause = delivery.find(({ kind, id }) => kind === 'view' && ids.includes(id))?.cause ?? null;
      return cause === null ? view : { ...view, cause };
    }),
  }));
}

export function pdOutageCause(ctx: CauseSearchContext): Cause | null {
  const obstacle = ctx.isDisturbed ? pdObstacle(ctx) : null;
  return blocksAllProgress(obstacle) ? causeOfObstacle(obstacle, ctx.world.now) : null;
}

function marked<Row>(row: Row, isLate: boolean): Row {
  return isLate ? { ...row, isLate } : row;
}
