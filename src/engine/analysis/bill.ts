import type { ScenarioDoc } from '../../scenario/document/document.ts';

const BYTES_PER_GB = 1_000_000_000;
const CENTS_PER_USD = 100;

const S_PER_MONTH = 30 * 86_400;

/** The cost in US dollars of sending `bytes` between zones. */
export function crossZoneCostUsd(bytes: number, { config }: ScenarioDoc): number {
  return (bytes / BYTES_PER_GB) * (config.replication.centsPerGb / CENTS_PER_USD);
}

export function usdPerMonth(bytesPerS: number, scenario: ScenarioDoc): number {
  return crossZoneCostUsd(bytesPerS * S_PER_MONTH, scenario);
}
