import { US_PER_S } from '../../model/time.ts';
import type { Sample } from '../metrics/families.ts';
import type { Run } from '../run/run.ts';
import { crossAzBytesOf, readClientTallies } from './tallies.ts';

/** The metrics that Prometheus would scrape from the running read clients. */
export function readClientMetrics(run: Run): Sample[] {
  const { world } = run;
  return readClientTallies(run).flatMap(({ process, tally }): Sample[] => {
    if (process.health !== 'up') return [];
    const labels = { instance: process.id, zone: process.zone };
    const outageUs = tally.currentOutage(world.now)?.lengthUs ?? 0;
    return [
      { name: 'raftide_read_seconds_sum', labels, value: tally.latencySumUs / US_PER_S },
      { name: 'raftide_read_seconds_count', labels, value: tally.answered },
      { name: 'raftide_read_failures', labels, value: tally.failed },
      { name: 'raftide_read_gap_seconds', labels, value: outageUs / US_PER_S },
      { name: 'raftide_read_cross_zone_bytes', labels, value: crossAzBytesOf(process, world) },
    ];
  });
}
