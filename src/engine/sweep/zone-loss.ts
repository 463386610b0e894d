import { must } from '../../base/assert.ts';
import type { SystemConfig } from '../../model/config.ts';
import { physicalMs } from '../../model/ts.ts';
import { US_PER_MS } from '../../model/time.ts';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import { createEngine } from '../engine.ts';

export interface ZoneLoss {
  /** The time from the zone's loss until the last write that had to wait, or failed, has ended. */
  readonly writesMs: number;
  /** The time from the zone's loss until the changefeed's lag stays within 1.5 times its earlier maximum. */
  readonly lagMs: number;
  readonly ok: boolean;
}

/** Measures the cluster of the story `a-store-dies` after it permanently loses one of its three zones. The seed selects the zone. */
export function measureZoneLoss(seed: number, config: SystemConfig): ZoneLoss {
  const electionTimeoutUs = config.raft.electionTicks * config.raft.tickUs;
  const lostAt = electionTimeoutUs + 5_000 * US_PER_MS;
  const untilUs = lostAt + 6 * electionTimeoutUs + 5_000 * US_PER_MS;
  const commands = [{ at: lostAt, do: 'killAz', az: `az-${(seed % 3) + 1}` } as const];
  const workload = aStoreDiesStory.workload.map((spec) => ({ ...spec, threads: 4 }));
  const engineResult = createEngine(
    { ...aStoreDiesStory, seed, config, workload, commands, untilUs },
    { history: false },
  );
  const engine = must(engineResult.ok ? engineResult.value : null, 'the first story');
  let [waited, lagged, answered, published] = [lostAt, lostAt, lostAt, lostAt];
  let [calmMs, checkpointMs] = [0, 0];
  engine.observe({
    onRecord: ({ at, event }) => {
      if (event.kind === 'client.failed' || event.kind === 'client.unknown') waited = at;
      else if (event.kind === 'client.acked') {
        answered = at;
        if (event.latencyUs > electionTimeoutUs / 10) waited = Math.max(waited, at);
      } else if (event.kind === 'changefeed.checkpoint') {
        // The lag is largest just before the checkpoint moves.
        const lagMs = physicalMs(event.pdNow) - checkpointMs;
        [published, checkpointMs] = [at, physicalMs(event.checkpoint)];
        if (at > lostAt && lagMs > 1.5 * calmMs) lagged = at;
        else if (at <= lostAt && at > (2 * lostAt) / 3) calmMs = Math.max(calmMs, lagMs);
      }
    },
  });
  engine.advance(untilUs);
  const goesOn = Math.min(answered, published) > untilUs - electionTimeoutUs;
  return {
    writesMs: (waited - lostAt) / US_PER_MS,
    lagMs: (lagged - lostAt) / US_PER_MS,
    ok: goesOn && engine.report().ok,
  };
}
