import type { RegionColumn, RegionStateTable } from '../../checks/index.ts';
import type { ZoneId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf } from '../../model/trace.ts';

/** Appends are kept in blocks, so that a clone shares all but the newest one. */
const BLOCK_SIZE = 32;
/** The most blocks of appends kept per Region. A replica that is further behind counts as being at the oldest append kept. */
const BLOCKS_MAX = 32;

/** The last index and the time of each append, alternating. */
type Block = number[];

/** The appends to one Region's log since its leader was elected. */
interface Led {
  readonly leader: StoreId;
  newest: Block;
  /** The full blocks of appends, newest first. */
  older: readonly Block[];
}

/** How long the entries of upstream Regions take from their leader's log to the disks of other zones. */
export class CrossZoneLagMeter {
  private readonly led: RegionColumn<Led>;

  constructor(
    private readonly zones: ReadonlyMap<StoreId, ZoneId | undefined>,
    rows: RegionStateTable,
  ) {
    this.led = rows.byRegion('freshness', (led) => ({ ...led, newest: led.newest.slice() }));
  }

  onRole({ region, store, role }: EventOf<'raft.role-changed'>): void {
    if (role === 'leader') this.led.set(region, { leader: store, newest: [], older: [] });
  }

  onAppended({ region, store, from, terms }: EventOf<'raft.appended'>, at: SimTime): void {
    const ledRegion = this.led.get(region);
    if (ledRegion?.leader !== store) return;
    if (ledRegion.newest.length >= 2 * BLOCK_SIZE) {
      ledRegion.older = [ledRegion.newest, ...ledRegion.older].slice(0, BLOCKS_MAX - 1);
      ledRegion.newest = [];
    }
    ledRegion.newest.push(from + terms.length - 1, at);
  }

  /**
   * Returns the age of the entry just persisted, if its store is in another zone than the leader and the leader's append is known;
   * otherwise −1.
   */
  ageOnPersisted({ region, store, index }: EventOf<'raft.persisted'>, at: SimTime): number {
    const ledRegion = this.led.get(region);
    const zone = this.zones.get(store);
    if (ledRegion === undefined || zone === undefined || zone === this.zones.get(ledRegion.leader)) return -1;
    const since = sinceWhen(ledRegion, index);
    return since < 0 ? -1 : at - since;
  }
}

/** When the leader appended the entry at `index`, or the oldest later entry still remembered; −1 if the leader does not have the entry. */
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
