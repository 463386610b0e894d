export { CaptureActor } from './capture.ts';
export type { CaptureStatus, ConfiguredChangefeed } from './options.ts';
/** The prefix under which `EtcdActor.status` finds the owner election of the capture cluster. */
export { OWNER_PREFIX } from './keys.ts';
export { R_GC_SAFEPOINT, serviceOf } from './gc-manager.ts';
export { specOfChangefeed, tsOfTarget } from './creation.ts';
export { boundsByRegions, boundsByWrites } from './span-splitters.ts';
export { StatusTap } from './status-tap.ts';
export type { Table } from './table.ts';
export type { CaptureWaits, OwnerWaits, SpanWaits } from './waits.ts';
