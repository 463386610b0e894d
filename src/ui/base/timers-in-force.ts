import type { SystemConfig } from '../../model/config.ts';
import type { Frame } from '../../model/frame.ts';

/** The longest `cdc.min-ts-interval` of an upstream store, after the changes made during the run. */
export function minTsIntervalInForceUs({ cdc }: SystemConfig, frame: Frame | null): number {
  const intervalsUs = (frame?.stores ?? [])
    .filter(({ cluster, diskLost }) => cluster === 'upstream' && !diskLost)
    .map(({ changedOptions }) => changedOptions?.['cdc.min-ts-interval'] ?? cdc.minTsIntervalUs);
  return intervalsUs.length === 0 ? cdc.minTsIntervalUs : Math.max(...intervalsUs);
}

/** PD's `max-store-down-time`, after the changes made during the run. */
export function maxStoreDownInForceUs({ pd }: SystemConfig, frame: Frame | null): number {
  return (
    frame?.pd.find(({ changedSettings }) => changedSettings)?.changedSettings?.maxStoreDownUs ??
    pd.maxStoreDownUs
  );
}
