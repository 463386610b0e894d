/**
 * The most events that a tier's unit tests may simulate, without `TEST_ALL=1`. Simulation takes most of their time, and unlike
 * seconds, the count is the same on every machine.
 */
export const EVENT_BUDGET = { quick: 1_100_000, long: 63_000_000 };
