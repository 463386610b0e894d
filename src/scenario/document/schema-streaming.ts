import {
  BARRIER_RPCS,
  DEFAULT_STREAMING as DEFAULTS,
  DEFAULT_VIEW,
  NODE_HEARTBEAT_US,
  COMMIT_SCOPES,
  STREAM_LIMITS as MAX,
} from '../../model/streaming/spec.ts';
import { US_PER_MS } from '../../model/time.ts';
import {
  booleanSchema,
  listSchema,
  nameSchema,
  enumSchema,
  withDefault,
  strictObjectSchema,
  textSchema,
  durationSchema,
  integerSchema,
} from './schema-parts.ts';

const count = integerSchema(1, MAX.count);

const view = strictObjectSchema({
  name: textSchema(),
  sql: textSchema(),
  node: withDefault(integerSchema(1, MAX.nodes), DEFAULT_VIEW.node),
  rowUs: withDefault(durationSchema(1, MAX.rowUs), DEFAULT_VIEW.rowUs),
});

const streamClusterSchema = strictObjectSchema({
  id: nameSchema,
  changefeed: nameSchema,
  scope: withDefault(enumSchema(COMMIT_SCOPES), DEFAULTS.scope),
  isolation: withDefault(booleanSchema, DEFAULTS.isolation),
  barrierIntervalUs: withDefault(
    durationSchema(MAX.intervalMinMs * US_PER_MS, MAX.intervalMaxMs * US_PER_MS),
    DEFAULTS.barrierIntervalUs,
  ),
  checkpointFrequency: withDefault(count, DEFAULTS.checkpointFrequency),
  inFlightBarriers: withDefault(count, DEFAULTS.inFlightBarriers),
  maxLagEpochs: withDefault(integerSchema(0, MAX.count), DEFAULTS.maxLagEpochs),
  computeNodes: withDefault(integerSchema(1, MAX.nodes), DEFAULTS.computeNodes),
  nodeTimeoutUs: withDefault(durationSchema(2 * NODE_HEARTBEAT_US), DEFAULTS.nodeTimeoutUs),
  barrierRpc: withDefault(enumSchema(BARRIER_RPCS), DEFAULTS.barrierRpc),
  channelRows: withDefault(count, DEFAULTS.channelRows),
  logBufferEpochs: withDefault(count, DEFAULTS.logBufferEpochs),
  mergeLagEpochs: withDefault(count, DEFAULTS.mergeLagEpochs),
  retentionUs: withDefault(durationSchema(), DEFAULTS.retentionUs),
  timeTravelUs: withDefault(durationSchema(), DEFAULTS.timeTravelUs),
  storeUs: withDefault(durationSchema(), DEFAULTS.storeUs),
  commitUs: withDefault(durationSchema(), DEFAULTS.commitUs),
  views: listSchema(view, MAX.views, 1),
});

/** The schema of a document's `cluster.streaming`. */
export const streamingSchema = listSchema(streamClusterSchema, MAX.clusters, 1);
