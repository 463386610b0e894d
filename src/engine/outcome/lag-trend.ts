import { US_PER_MS, US_PER_S, type SimTime } from '../../model/time.ts';
import { physicalMs, type Ts } from '../../model/ts.ts';

/** Tracks whether a checkpoint falls behind although it advances. Lag is sampled only at each advance, to ignore the sawtooth between. */
export interface LagTrend {
  /** The start of the current measuring period. `lagUs` is the lag then; it includes the clocks' offset, so only its changes matter. */
  readonly at: SimTime;
  readonly lagUs: number;
  /** In how many periods in a row the lag has grown. */
  readonly growths: number;
  /** When the lag began to rise, and its value then; null once it has fallen back to that value. */
  readonly rise: { readonly since: SimTime; readonly fromUs: number } | null;
}

const PERIOD_US = US_PER_S;
/** The lag counts as growing if it rises by at least this fraction of the time that has passed. */
const GROWTH_SHARE = 0.05;
/** How many periods in a row the lag must grow to count as a trend. A mere stall makes it grow for one. */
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

/** True if the lag has been growing for `GROWTHS_MIN` periods, which includes a checkpoint that stands still that long. */
export function isLagGrowing({ at, growths, rise }: LagTrend, now: SimTime): boolean {
  return now - (growths > 0 ? (rise?.since ?? at) : at) >= GROWTHS_MIN * PERIOD_US;
}
