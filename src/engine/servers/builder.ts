import { Rng } from '../../base/rng.ts';
import { StringPool } from '../../base/string-pool.ts';
import type { ProcessKind } from '../../model/servers.ts';
import type { ZoneId, ClusterName, ProcessId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Actor } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';

/** The largest initial offset of a wall clock, in µs: what NTP leaves inside a data centre. */
const CLOCK_OFFSET_MAX_US = 2_000;

/** Adds a document's servers to a world, and holds what they share. */
export class WorldBuilder {
  readonly chance: Rng;
  /** One pool for the values of all stores, since replicas hold the same values. */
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
