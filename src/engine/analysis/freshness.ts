import type { ByRegion, RegionRows } from '../../checks/index.ts';
import type { ZoneId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf } from '../../model/trace.ts';

/** Appends are kept in blocks, so that a clone shares all but the newest one. */
const BLOCK = 32;
/** Who is further behind than this many blocks counts as being as far behind as the oldest one. */
const BLOCKS_MAX = 32;

/** Last index and moment of each append, by turns. */
type Block = number[];

/** What is known of one Region's log since its leader was elected. */
interface Led {
  readonly leader: StoreId;
  newest: Block;
  /** Newest first. */
  older: readonly Block[];
}

/** How long the entries of upstream Regions take from their leader's log to the disks of other zones. */
export class Freshness {
  private readonly led: ByRegion<Led>;

  /** `azs[i]`: where store `i + 1` runs. */
  constructor(
    private readonly zones: readonly ZoneId[],
    rows: RegionRows,
  ) {
    this.led = rows.byRegion('freshness', (led) => ({ ...led, newest: led.newest.slice() }));
  }

  onRole({ region, store, role }: EventOf<'raft.role-changed'>): void {
    if (role === 'leader') this.led.set(region, { leader: store, newest: [], older: [] });
  }

  onAppended({ region, store, from, terms }: EventOf<'raft.appended'>, at: SimTime): void {
    const led = this.led.get(region);
    if (led?.leader !== store) return;
    if (led.newest.length >= 2 * BLOCK) {
      led.older = [led.newest, ...led.older].slice(0, BLOCKS_MAX - 1);
      led.newest = [];
    }
    led.newest.push(from + terms.length - 1, at);
  }

  /** Adds the age of the newest entry that is now on the disk of another zone. */
  /** How old the entry is that has reached a disk in another zone than its leader's; −1 for any other. */
  ageOnPersisted({ region, store, index }: EventOf<'raft.persisted'>, at: SimTime): number {
    const led = this.led.get(region);
    const zone = this.zones[store - 1];
    if (led === undefined || zone === undefined || zone === this.zones[led.leader - 1]) return -1;
    const since = sinceWhen(led, index);
    return since < 0 ? -1 : at - since;
  }
}

/** When the leader appended the entry at `index`, or the oldest one remembered after it; −1 for one it does not have. */
function sinceWhen({ newest, older }: Led, index: number): SimTime {
  let since = -1;
  for (let b = 0, block: Block | undefined = newest; block !== undefined; block = older[b++]) {
    for (let i = block.length - 2; i >= 0; i -= 2) {
      if ((block[i] as number) < index) return since;
      since = block[i + 1] as number;
    }
  }
  return since;
}
