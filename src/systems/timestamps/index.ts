/** The entry point of the timestamps library: imported by pd (allocator) and tikv (provider). */
export { BatchTsoProvider } from './batch-tso-provider.ts';
export type { RenewOutcome, TsoCall } from './batch-tso-provider.ts';
export { HybridClock } from './hybrid-clock.ts';
export { TsoAllocator } from './tso-allocator.ts';
