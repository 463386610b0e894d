import { TYPED_VALUE_BYTES_MAX } from '../../model/command.ts';
import { DISK_GIB_MAX } from '../../model/placement/store-spec.ts';
import { US_PER_S } from '../../model/time.ts';

/**
 * The size limits of a run. Everything that a document or a link can request is bounded, so that no input can hang the page or exhaust its
 * memory. Each limit gives its reason, and reaching one is always reported.
 */
export const LIMITS = {
  /** The most zones. They are columns of the map, and more do not fit on a screen. */
  azs: 9,
  /** The longest round trip: more than on any path on Earth or by satellite. */
  roundTripUs: 2 * US_PER_S,
  /** The most stores. The page draws a card per store, and every store ticks its own clock, disk and endpoint. */
  stores: 100,
  /** The most Regions. Each costs replicas × (raft state + log + ticks); a thousand with three replicas stays interactive. */
  regions: 1_000,
  /** The largest initial size of a Region. It is only a number; the bytes of all Regions stay a safe integer. */
  regionMib: 4 * 1_048_576,
  /** The largest disk, 1 PiB: more than any store has, and its bytes stay a safe integer. */
  diskMib: DISK_GIB_MAX * 1_024,
  /**
   * The range of a store limit, in replicas per minute. Below it, no replica would move in many runs' time; above it, the limit has no
   * effect.
   */
  storeLimit: { min: 0.001, max: 1_000_000 },
  /** The most replicas of a Region. Raft groups have at most seven in practice; more only slow every commit. */
  replicas: 7,
  /** The most replicas that the placement rules of one Region may ask for together: fitting replicas to rules tries their combinations. */
  ruleReplicas: 10,
  /** The most placement rules: a few for each table. */
  placementRules: 1_000,
  /** The most labels of one store, and the most constraints of one rule. */
  labels: 16,
  /** The most location labels. Each level multiplies the isolation score by 100, which must stay a safe integer. */
  locationLabels: 6,
  /** The most PD members. A cluster runs three or five; more only slow etcd. */
  pdMembers: 7,
  captures: 100,
  changefeeds: 16,
  /** The most spans of one changefeed; each is a row in the page's lane of captures. */
  spans: 100,
  tables: 200,
  filterRules: 50,
  workloads: 16,
  /** The most client threads; each has a request in flight. */
  threads: 1_000,
  /** The most keys of one thread of a counter workload, or of a whole mixed workload. */
  keys: 100_000,
  /** The most keys of all workloads together: each is kept upstream, downstream and by the checks (4 GB machine). */
  keysTotal: 2_000_000,
  valueBytes: 1_048_576,
  /** The longest run, one hour of simulated time: timestamps, series and keyframes are sized for it. */
  untilUs: 3_600 * US_PER_S,
  /** The memory budget of one run, whatever its fields multiply to; the run stops there (docs/reference/documents.md#memory). */
  memoryBytes: 1_000_000_000,
  commands: 1_000,
  churn: 16,
  churnCount: 100_000,
  beats: 200,
  /** The most characters in an id, name or key that a person types. */
  nameChars: 128,
  /** The longest key typed at the console: enough for one that TiKV finds too large (8 KiB). */
  typedKeyChars: 16_384,
  /** The largest padded value typed at the console: enough for one that TiKV finds too large (8 MiB). */
  typedValueBytes: TYPED_VALUE_BYTES_MAX,
  /** The most characters in a title, caption or value. */
  textChars: 2_000,
  /** The most parameters of one fault. */
  faultParams: 16,
  /** The largest scenario file that is read from disk. */
  fileBytes: 4 * 1_048_576,
  /** The longest link: what browsers and chat programs still carry as one address. */
  linkChars: 65_536,
  /** The largest document in a link after decompression. It stops a decompression bomb (deflate reaches 1,000 : 1). */
  linkJsonBytes: 1_048_576,
  /** The highest playback speed, in simulated seconds per second. */
  rate: 1_000,
} as const;
