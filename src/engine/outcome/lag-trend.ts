import { US_PER_MS, US_PER_S, type SimTime } from '../../model/time.ts';
import { physicalMs, type Ts } from '../../model/ts.ts';

/** Whether a checkpoint falls behind while it moves. The lag is taken only at its moves, so the sawtooth between them does not count. */
export interface LagTrend {
  /** The start of the current period, and the lag then. It is off by the clocks' offset, so only its changes count. */
  readonly at: SimTime;
  readonly lagUs: number;
  /** In how many periods in a row the lag has grown. */
  readonly growths: number;
  /** When the lag began to rise, and from where; null once it is back there. */
  readonly rise: { readonly since: SimTime; readonly fromUs: number } | null;
}

const PERIOD_US = US_PER_S;
/** The share of a period by which the lag must grow. */
const GROWTH_SHARE = 0.05;
/** After a stall the lag has grown once, and then falls. */
const GROWTHS_MIN = 2;

export function trendAfterMove(trend: LagTrend | undefined, at: SimTime, checkpoint: Ts): LagTrend {
  const lagUs = at - physicalMs(checkpoint) * US_PER_MS;
  if (trend === undefined) return { at, lagUs, growths: 0, rise: null };
  if (at - trend.at < PERIOD_US) return trend;
  if (lagUs - trend.lagUs > GROWTH_SHARE * (at - trend.at))
    return {
      at,
      lagUs,
      growths: trend.growths + 1,
      rise: trend.rise ?? { since: trend.at, fromUs: trend.lagUs },
    };
  return {
    at,
    lagUs,
    growths: 0,
    rise: trend.rise && lagUs > trend.rise.fromUs + PERIOD_US / 2 ? trend.rise : null,
  };
}

/** True if the lag has grown for two periods. It also grows while the checkpoint stands still. */
export function isLagGrowing({ at, growths, rise }: LagTrend, now: SimTime): boolean {
  return now - (growths > 0 ? (rise?.since ?? at) : at) >= GROWTHS_MIN * PERIOD_US;
}
