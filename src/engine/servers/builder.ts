import { Rng } from '../../base/rng.ts';
import { StringPool } from '../../base/string-pool.ts';
import type { ProcessKind } from '../../model/servers.ts';
import type { ZoneId, ClusterName, ProcessId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Actor } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';

/** Wall clocks start this far off at most, µs: what NTP leaves inside a data centre. */
const CLOCK_OFFSET_MAX_US = 2_000;

/** What the servers of a document are added to, and what they share. */
export class Builder {
  readonly chance: Rng;
  /** Values of all stores: replicas have the same ones. */
  readonly strings = new StringPool();

  constructor(
    readonly scenario: ScenarioDoc,
    readonly world: World,
  ) {
    this.chance = Rng.fromSeed(scenario.seed);
  }

  add(id: ProcessId, kind: ProcessKind, cluster: ClusterName, zone: ZoneId, actor: Actor): void {
    const clockOffsetUs = this.chance.fork(`${id}/clock`).between(-CLOCK_OFFSET_MAX_US, CLOCK_OFFSET_MAX_US);
    this.world.addProcess({ id, kind, cluster, zone, actor, clockOffsetUs });
  }
}
