import type { ProcessId } from '../../model/ids.ts';
import { isReadClient } from '../../model/reads.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { World } from '../../sim/world.ts';
import { clientActor } from '../servers/clients.ts';

/** A period in which a read client with work left was down or paused. It sends nothing then, so its own counters cannot show the outage. */
export interface ReadClientDowntime {
  readonly process: ProcessId;
  readonly from: SimTime;
  /** When the read client came back; null while it is still stopped. */
  readonly until: SimTime | null;
}

export function updateReadClientDowntimes(
  stops: readonly ReadClientDowntime[],
  event: TraceEvent,
  world: World,
): readonly ReadClientDowntime[] {
  switch (event.kind) {
    case 'process.crashed':
    case 'process.paused': {
      const { process } = event;
      const isNew =
        isReadClient(process) && !stops.some((each) => each.process === process && each.until === null);
      return isNew && clientActor(world.process(process)).hasWorkLeft
        ? [...stops, { process, from: world.now, until: null }]
        : stops;
    }
    case 'process.started':
    case 'process.resumed':
      return stops.map((each) =>
        each.process === event.process ? { ...each, until: each.until ?? world.now } : each,
      );
    default:
      return stops;
  }
}
