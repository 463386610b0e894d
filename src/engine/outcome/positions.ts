import type { ChangefeedId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import { isLagGrowing, trendAfterMove, type LagTrend } from './lag-trend.ts';

/** A sink's backlog drains if less than this share of it is left after one or two seconds. Rows leave in batches, so the count wavers. */
const DRAINING_SHARE = 0.9;

/** The progress that a changefeed persisted last. */
export interface ChangefeedPosition {
  readonly checkpoint: Ts;
  readonly resolved: Ts;
  /** When the checkpoint last moved (`movedAt`), and how long it had stood still before each of its last two moves (`stoodUs`). */
  readonly movedAt: SimTime;
  readonly stoodUs: readonly [last: number, before: number];
  readonly trend?: LagTrend;
  /** How many rows waited in the changefeed's sinks at each of the last three seconds, oldest first. */
  readonly sinkRows?: readonly [number, number, number];
}

/** The state that a changefeed's owner last gave it. */
export interface ChangefeedStateInfo {
  readonly state: string;
  readonly reason: ChangefeedStateReason;
  /** When the changefeed entered this state. Alternating between `pending` and `warning` counts as one state. */
  readonly since: SimTime;
  /** The newest error (`error`) and the number of restarts (`restarts`) since the changefeed was last normal. */
  readonly error: ChangefeedStateReason | null;
  readonly restarts: number;
}

/** The progress and state of each changefeed, and the creation time of each view, derived from the trace. */
export class ChangefeedPositions {
  readonly changefeeds: Map<ChangefeedId, ChangefeedPosition>;
  readonly conditions: Map<ChangefeedId, ChangefeedStateInfo>;
  /** When each view was defined, keyed by `cluster/view`. */
  readonly viewsDefinedAt: Map<string, SimTime>;

  constructor(from: ChangefeedPositions | null = null) {
    this.changefeeds = new Map(from?.changefeeds);
    this.conditions = new Map(from?.conditions);
    this.viewsDefinedAt = new Map(from?.viewsDefinedAt);
  }

  observe({ at, event }: TraceRecord): void {
    switch (event.kind) {
      case 'changefeed.checkpoint':
        this.onCheckpoint(event, at);
        return;
      case 'changefeed.state-changed':
        this.onState(event, at);
        return;
      // Reset the backlog counts when a fault is healed: rows that piled up during the fault say nothing about the sink's capacity.
      case 'command.applied':
        if (event.action === 'heal')
          for (const [id, position] of this.changefeeds)
            this.changefeeds.set(id, { ...position, sinkRows: [0, 0, 0] });
        return;
      case 'recovery.reversed':
        this.changefeeds.clear();
        return;
      case 'stream.defined':
        this.viewsDefinedAt.set(`${event.stream}/${event.view}`, at);
        return;
      default:
    }
  }

  /** Records how many rows wait in each changefeed's sinks. Call it once per simulated second. */
  countSinkRows(count: (changefeed: ChangefeedId) => number): void {
    for (const [id, position] of this.changefeeds) {
      const [, older, newer] = position.sinkRows ?? [0, 0, 0];
      this.changefeeds.set(id, { ...position, sinkRows: [older, newer, count(id)] });
    }
  }

  /**
   * True if a changefeed's lag grows, and its sinks have had a backlog for two seconds without reducing it. The lag alone also grows while
   * a sink works through the burst that follows a stall or a spike.
   */
  isBacklogGrowing(changefeed: ChangefeedId, now: SimTime): boolean {
    const { trend, sinkRows: [first, second, third] = [0, 0, 0] } = this.changefeeds.get(changefeed) ?? {};
    const isLasting = first > 0 && third >= DRAINING_SHARE * Math.max(first, second);
    return trend !== undefined && isLasting && isLagGrowing(trend, now);
  }

  checkpointOf(changefeed: ChangefeedId): Ts {
    return this.changefeeds.get(changefeed)?.checkpoint ?? TS_ZERO;
  }

  private onCheckpoint(
    { changefeed, checkpoint, resolved }: EventOf<'changefeed.checkpoint'>,
    at: SimTime,
  ): void {
    const knownPosition = this.changefeeds.get(changefeed);
    if (knownPosition?.checkpoint === checkpoint) {
      this.changefeeds.set(changefeed, { ...knownPosition, resolved });
      return;
    }
    const standstillsUs =
      knownPosition === undefined
        ? ([0, 0] as const)
        : ([at - knownPosition.movedAt, knownPosition.stoodUs[0]] as const);
    this.changefeeds.set(changefeed, {
      ...knownPosition,
      checkpoint,
      resolved,
      movedAt: at,
      stoodUs: standstillsUs,
      trend: trendAfterMove(knownPosition?.trend, at, checkpoint),
    });
  }

  private onState({ changefeed, state, reason }: EventOf<'changefeed.state-changed'>, at: SimTime): void {
    if (state === 'removed') this.changefeeds.delete(changefeed);
    const knownState = this.conditions.get(changefeed);
    const previousError =
      knownState !== undefined && isChangefeedErrorState(knownState.state) ? knownState : null;
    const isStartOver = reason[0] === 'feed.starts-over';
    const goesOn = isChangefeedErrorState(state) || state === 'failed';
    const error = isChangefeedErrorState(state) && !isStartOver ? reason : (previousError?.error ?? null);
    this.conditions.set(changefeed, {
      state,
      reason,
      since: isChangefeedErrorState(state) ? (previousError?.since ?? at) : at,
      error: goesOn ? error : null,
      restarts: goesOn ? (previousError?.restarts ?? 0) + (isStartOver ? 1 : 0) : 0,
    });
  }
}

export function isChangefeedErrorState(state: string): boolean {
  return state === 'pending' || state === 'warning';
}

/** The normal time between a checkpoint's moves: the shorter of the last two, because a stall says nothing about the normal period. */
export function usualCheckpointPeriodUs({ stoodUs }: ChangefeedPosition): number {
  return Math.min(...stoodUs);
}
