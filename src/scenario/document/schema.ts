import { labelsSchema, placementSchema } from './schema-placement.ts';
import * as v from 'valibot';
import type { SystemConfig } from '../../model/config.ts';
import { RAW_RESOLVED_TS } from '../../model/settings/cdc.ts';
import { SETTINGS } from '../../model/settings/index.ts';
import type { Setting, SettingKind } from '../../model/settings/setting.ts';
import { TIMERS_NAMES } from '../../model/timers.ts';
import { REDO_DEFAULTS, REDO_FLUSH_MIN_US, SYNCPOINT_ALIGNMENTS } from '../../model/recovery.ts';
import { LIMIT_IDS, SERVER_LIMITS } from '../../model/server-limits.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { ACTION_KINDS } from '../../model/actions/index.ts';
import { actionFieldSchemas } from '../actions/shapes.ts';
import { DEFAULT_CHANGEFEED, DEFAULT_CHURN, DEFAULT_CLUSTER, DEFAULT_RUN } from './defaults.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';
import { FIRST_NEW_ID_MAX } from './ids.ts';
import { pictureSchema } from './schema-picture.ts';
import { LIMITS } from './limits.ts';
import {
  keyBoundarySchema,
  decimalSchema,
  filterRulesSchema,
  booleanSchema,
  userKeySchema,
  listSchema,
  nameSchema,
  regionIdSchema,
  storeIdSchema,
  enumSchema,
  withDefault,
  scalarSchema,
  strictObjectSchema,
  sqlNameSchema,
  textSchema,
  durationSchema,
  integerSchema,
} from './schema-parts.ts';
import { isTraceKind, TRACE_KINDS } from './trace-kinds.ts';
import { RULE_IDS } from '../rules/index.ts';
import { workloadSchema } from '../workloads/index.ts';
import { streamingSchema } from './schema-streaming.ts';
import { SELECTION_PATTERN } from '../link/viewpoint.ts';
import { DOCUMENT_VERSION } from './upgrades.ts';
import { ID_MAX } from '../../model/ids.ts';

/** The schema of a sparse document, which has only what differs from the defaults. Parsing fills in the rest. */

/** The schema of an interval of at least 1 ms. A shorter one would flood the event queue and starve everything else. */
const intervalSchema = durationSchema(US_PER_MS);
const count = integerSchema(1, 1_000_000);

const config = strictObjectSchema(
  mapValues(SETTINGS, (settings) =>
    v.optional(
      strictObjectSchema(
        mapValues<Setting<unknown>, v.GenericSchema>(settings, (each) =>
          withDefault(shapeOf(each.kind), each.real),
        ),
      ),
      {},
    ),
  ),
) as v.GenericSchema as v.GenericSchema<unknown, SystemConfig>;

function shapeOf(kind: SettingKind): v.GenericSchema {
  switch (kind.type) {
    case 'time':
      return durationSchema(kind.min, kind.max);
    case 'whole':
      return integerSchema(kind.min, kind.max);
    case 'flag':
      return booleanSchema;
    case 'one':
      return enumSchema(kind.of);
    case 'some':
      return listSchema(enumSchema(kind.of), kind.of.length);
  }
}

function mapValues<A, B>(record: Readonly<Record<string, A>>, change: (value: A) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(record).map(([field, value]) => [field, change(value)]));
}

const zoneRefSchema = strictObjectSchema({ az: nameSchema });
const amountSchema = integerSchema(0, Number.MAX_SAFE_INTEGER);
const diskSchema = strictObjectSchema({
  capacityMib: integerSchema(1, LIMITS.diskMib),
  otherMib: v.exactOptional(integerSchema(0, LIMITS.diskMib)),
  ratio: v.exactOptional(decimalSchema(0, 1_000_000)),
});
const perMinute = v.exactOptional(decimalSchema(LIMITS.storeLimit.min, LIMITS.storeLimit.max));
const store = strictObjectSchema({
  az: nameSchema,
  labels: v.exactOptional(labelsSchema),
  learners: v.exactOptional(booleanSchema),
  disk: v.exactOptional(diskSchema),
  regionWeight: v.exactOptional(decimalSchema(0, 1_000_000)),
  limits: v.exactOptional(strictObjectSchema({ addPeer: perMinute, removePeer: perMinute })),
  down: v.exactOptional(booleanSchema),
  offline: v.exactOptional(booleanSchema),
  rawResolvedTs: v.exactOptional(enumSchema(RAW_RESOLVED_TS)),
  realId: v.exactOptional(amountSchema),
  isIdAssumed: v.exactOptional(booleanSchema),
});
const storeIds = (min: number) => listSchema(storeIdSchema, LIMITS.replicas, min);
const region = strictObjectSchema({
  voters: storeIds(1),
  learners: v.exactOptional(storeIds(0)),
  pending: v.exactOptional(storeIds(0)),
  down: v.exactOptional(storeIds(0)),
  outgoing: v.exactOptional(storeIds(1)),
  leader: withDefault(integerSchema(0, ID_MAX) as typeof storeIdSchema, 0),
  mib: withDefault(integerSchema(0, LIMITS.regionMib), 0),
  keys: withDefault(amountSchema, 0),
  realId: v.exactOptional(amountSchema),
  standsFor: v.exactOptional(integerSchema(1, 1_000_000_000)),
});

const redoSchema = strictObjectSchema({
  flushUs: withDefault(durationSchema(REDO_FLUSH_MIN_US), REDO_DEFAULTS.flushUs),
  metaFlushUs: withDefault(durationSchema(REDO_FLUSH_MIN_US), REDO_DEFAULTS.metaFlushUs),
  fileBytesMax: withDefault(integerSchema(1_048_576, 1_073_741_824), REDO_DEFAULTS.fileBytesMax),
});

const changefeed = strictObjectSchema({
  id: nameSchema,
  atUs: withDefault(durationSchema(), DEFAULT_CHANGEFEED.atUs),
  startKey: withDefault(keyBoundarySchema, DEFAULT_CHANGEFEED.startKey),
  endKey: withDefault(keyBoundarySchema, DEFAULT_CHANGEFEED.endKey),
  spans: withDefault(integerSchema(1, LIMITS.spans), DEFAULT_CHANGEFEED.spans),
  after: v.exactOptional(enumSchema(['first-puts', 'workload'])),
  filter: v.exactOptional(filterRulesSchema),
  sink: v.exactOptional(textSchema()),
  targetTs: v.exactOptional(durationSchema()),
  splitKeys: v.exactOptional(listSchema(userKeySchema, LIMITS.spans)),
  syncpointIntervalUs: v.exactOptional(durationSchema(US_PER_S)),
  syncpointRetentionUs: v.exactOptional(durationSchema(US_PER_S)),
  bdrMode: v.exactOptional(booleanSchema),
  syncpointAlign: v.exactOptional(enumSchema(SYNCPOINT_ALIGNMENTS)),
  redo: v.exactOptional(redoSchema),
});

const distanceSchema = strictObjectSchema({
  between: listSchema(nameSchema, 2, 2),
  roundTripUs: durationSchema(2, LIMITS.roundTripUs),
  typed: v.exactOptional(booleanSchema),
});

const zone = strictObjectSchema({
  id: nameSchema,
  name: textSchema(LIMITS.nameChars),
  city: v.exactOptional(nameSchema),
});

const pdSchema = strictObjectSchema({
  az: withDefault(nameSchema, DEFAULT_CLUSTER.pd.az),
  otherAzs: v.optional(listSchema(nameSchema, LIMITS.pdMembers - 1), () => []),
  priorities: v.exactOptional(listSchema(integerSchema(0, 1_000), LIMITS.pdMembers)),
});

const recoverySchema = strictObjectSchema({
  stores: withDefault(integerSchema(1, LIMITS.stores), 1),
  replicas: withDefault(integerSchema(1, LIMITS.replicas), 1),
  az: nameSchema,
  splitKeys: v.exactOptional(listSchema(userKeySchema, LIMITS.spans)),
  gcLifeTimeUs: v.exactOptional(durationSchema(US_PER_S)),
});

const table = strictObjectSchema({
  name: sqlNameSchema,
  rows: v.exactOptional(integerSchema(0, 1_000_000_000)),
});

const firstNewIdSchema = integerSchema(1, FIRST_NEW_ID_MAX);

const clusterSchema = strictObjectSchema({
  azs: v.optional(listSchema(zone, LIMITS.azs, 1), () => [...DEFAULT_CLUSTER.azs]),
  distances: v.exactOptional(listSchema(distanceSchema, (LIMITS.azs * (LIMITS.azs - 1)) / 2)),
  stores: v.optional(listSchema(store, LIMITS.stores, 1), () => [...DEFAULT_CLUSTER.stores]),
  splitKeys: v.optional(listSchema(userKeySchema, LIMITS.regions - 1), () => [...DEFAULT_CLUSTER.splitKeys]),
  regions: v.exactOptional(listSchema(region, LIMITS.regions, 1)),
  firstNewIds: v.exactOptional(strictObjectSchema({ store: firstNewIdSchema, region: firstNewIdSchema })),
  replicas: withDefault(integerSchema(1, LIMITS.replicas), DEFAULT_CLUSTER.replicas),
  leaderAz: v.exactOptional(nameSchema),
  placement: v.exactOptional(placementSchema),
  pd: v.optional(pdSchema, () => ({ az: DEFAULT_CLUSTER.pd.az, otherAzs: [...DEFAULT_CLUSTER.pd.otherAzs] })),
  etcd: v.optional(v.nullable(zoneRefSchema), () => DEFAULT_CLUSTER.etcd),
  captures: v.optional(listSchema(zoneRefSchema, LIMITS.captures), () => [...DEFAULT_CLUSTER.captures]),
  clientAz: withDefault(nameSchema, DEFAULT_CLUSTER.clientAz),
  clients: withDefault(integerSchema(1, 8), DEFAULT_CLUSTER.clients),
  recovery: v.optional(v.nullable(recoverySchema), DEFAULT_CLUSTER.recovery),
  changefeeds: v.optional(listSchema(changefeed, LIMITS.changefeeds), () => []),
  streaming: v.exactOptional(streamingSchema),
  tables: v.exactOptional(listSchema(table, LIMITS.tables)),
});

/** The schema of a command: any action with its time. `do` is a literal here, so that Valibot's `variant` can tell the actions apart. */
const command = v.variant(
  'do',
  ACTION_KINDS.map((kind) =>
    v.strictObject({ ...actionFieldSchemas(kind), do: v.literal(kind), at: durationSchema() }),
  ),
) as v.GenericSchema<unknown, ScenarioCommand>;

const churnSchema = strictObjectSchema({
  do: enumSchema(['split', 'merge', 'transfer']),
  startAtUs: withDefault(durationSchema(), DEFAULT_CHURN.startAtUs),
  everyUs: withDefault(intervalSchema, DEFAULT_CHURN.everyUs),
  count: withDefault(integerSchema(1, LIMITS.churnCount), DEFAULT_CHURN.count),
});

const traceKind = scalarSchema(
  'the kind of a trace event, such as raft.role-changed',
  (input) => (typeof input === 'string' && isTraceKind(input) ? input : undefined),
  { enum: TRACE_KINDS },
);

const referenceSchema = scalarSchema(
  'a reference such as store:2 or region:3',
  (input) => (typeof input === 'string' && SELECTION_PATTERN.test(input) ? input : undefined),
  { type: 'string', pattern: SELECTION_PATTERN.source },
);

const beatRole = enumSchema(['leader']);

const captionSchema = strictObjectSchema({
  id: nameSchema,
  caption: textSchema(),
  on: v.union([
    strictObjectSchema({ at: durationSchema() }),
    strictObjectSchema({
      kind: traceKind,
      nth: withDefault(count, 1),
      region: v.exactOptional(regionIdSchema),
      process: v.exactOptional(nameSchema),
      role: v.exactOptional(beatRole),
    }),
  ]),
  points: v.exactOptional(referenceSchema),
  picture: v.exactOptional(pictureSchema),
  slowMotion: v.exactOptional(strictObjectSchema({ from: durationSchema(), to: durationSchema() })),
  button: v.exactOptional(textSchema(LIMITS.nameChars)),
  tryNext: v.exactOptional(textSchema()),
});

const rateSchema = scalarSchema(
  `simulated seconds per second, above 0 and at most ${LIMITS.rate}`,
  (input) => (typeof input === 'number' && input > 0 && input <= LIMITS.rate ? input : undefined),
  { type: 'number', exclusiveMinimum: 0, maximum: LIMITS.rate },
);

/** The schema of a list of rule ids. It accepts any text, because `validate` refuses an unknown id and suggests the nearest known one. */
const ruleIds = listSchema(
  v.pipe(v.unknown(), v.metadata({ enum: RULE_IDS }), textSchema(LIMITS.nameChars)),
  200,
);

const limitsSchema = strictObjectSchema(
  Object.fromEntries(
    LIMIT_IDS.map((id) => [
      id,
      v.exactOptional(integerSchema(SERVER_LIMITS[id].least, SERVER_LIMITS[id].usual)),
    ]),
  ),
);

const commandIndexes = listSchema(integerSchema(0, LIMITS.commands - 1), LIMITS.commands);

export const SCENARIO_SCHEMA = strictObjectSchema({
  /** The URL of the JSON Schema, for editors. It is not part of the run, so parsing drops it. */
  $schema: v.exactOptional(textSchema()),
  v: scalarSchema(
    `the document version ${DOCUMENT_VERSION}`,
    (input) => (input === DOCUMENT_VERSION ? DOCUMENT_VERSION : undefined),
    // An editor sees a document before its upgrade.
    { enum: Array.from({ length: DOCUMENT_VERSION }, (_, i) => i + 1) },
  ),
  id: nameSchema,
  basedOn: v.exactOptional(nameSchema),
  title: withDefault(textSchema(LIMITS.nameChars), DEFAULT_RUN.title),
  shows: withDefault(textSchema(), DEFAULT_RUN.shows),
  seed: withDefault(integerSchema(0, Number.MAX_SAFE_INTEGER), DEFAULT_RUN.seed),
  cluster: v.optional(clusterSchema, {}),
  /**
   * With `fast`, settings omitted from `config` default to their shortened timeouts. Command and workload times are not scaled. Without this field, production timeouts are used.
   */
  timers: v.exactOptional(enumSchema(TIMERS_NAMES)),
  config: v.optional(config, {}),
  rules: v.optional(
    strictObjectSchema({
      off: v.optional(ruleIds, () => []),
      on: v.exactOptional(ruleIds),
    }),
    {},
  ),
  limits: v.exactOptional(limitsSchema),
  workload: v.optional(listSchema(workloadSchema, LIMITS.workloads), () => []),
  commands: v.optional(listSchema(command, LIMITS.commands), () => []),
  /**
   * The indexes of the commands that the user added on the page, counted from 0. The page saves them so that the file opens in the same way as its link. They do not affect the run.
   */
  clicks: v.exactOptional(commandIndexes),
  /** The `clicks` that the captions already describe. After any other user action, the page narrates the run instead of showing captions. */
  captioned: v.exactOptional(commandIndexes),
  churn: v.optional(listSchema(churnSchema, LIMITS.churn), () => []),
  beats: v.optional(listSchema(captionSchema, LIMITS.beats), () => []),
  rehearsal: v.exactOptional(
    strictObjectSchema({
      speedup: count,
      replicas: amountSchema,
      dropped: amountSchema,
      leastS: amountSchema,
    }),
  ),
  waitsUs: v.exactOptional(durationSchema(1)),
  untilUs: withDefault(durationSchema(1), DEFAULT_RUN.untilUs),
  stopWhenDrained: withDefault(booleanSchema, DEFAULT_RUN.stopWhenDrained),
  stopOnViolation: withDefault(booleanSchema, DEFAULT_RUN.stopOnViolation),
  rate: withDefault(rateSchema, DEFAULT_RUN.rate),
}) satisfies v.GenericSchema<unknown, ScenarioDoc>;
