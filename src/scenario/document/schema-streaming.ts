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
  flag,
  list,
  name,
  oneOf,
  withDefault,
  strictObjectSchema,
  text,
  time,
  integerSchema,
} from './schema-parts.ts';

const count = integerSchema(1, MAX.count);

const view = strictObjectSchema({
  name: text(),
  sql: text(),
  node: withDefault(integerSchema(1, MAX.nodes), DEFAULT_VIEW.node),
  rowUs: withDefault(time(1, MAX.rowUs), DEFAULT_VIEW.rowUs),
});

const cluster = strictObjectSchema({
  id: name,
  changefeed: name,
  scope: withDefault(oneOf(COMMIT_SCOPES), DEFAULTS.scope),
  isolation: withDefault(flag, DEFAULTS.isolation),
  barrierIntervalUs: withDefault(
    time(MAX.intervalMinMs * US_PER_MS, MAX.intervalMaxMs * US_PER_MS),
    DEFAULTS.barrierIntervalUs,
  ),
  checkpointFrequency: withDefault(count, DEFAULTS.checkpointFrequency),
  inFlightBarriers: withDefault(count, DEFAULTS.inFlightBarriers),
  maxLagEpochs: withDefault(integerSchema(0, MAX.count), DEFAULTS.maxLagEpochs),
  computeNodes: withDefault(integerSchema(1, MAX.nodes), DEFAULTS.computeNodes),
  nodeTimeoutUs: withDefault(time(2 * NODE_HEARTBEAT_US), DEFAULTS.nodeTimeoutUs),
  barrierRpc: withDefault(oneOf(BARRIER_RPCS), DEFAULTS.barrierRpc),
  channelRows: withDefault(count, DEFAULTS.channelRows),
  logBufferEpochs: withDefault(count, DEFAULTS.logBufferEpochs),
  mergeLagEpochs: withDefault(count, DEFAULTS.mergeLagEpochs),
  retentionUs: withDefault(time(), DEFAULTS.retentionUs),
  timeTravelUs: withDefault(time(), DEFAULTS.timeTravelUs),
  storeUs: withDefault(time(), DEFAULTS.storeUs),
  commitUs: withDefault(time(), DEFAULTS.commitUs),
  views: list(view, MAX.views, 1),
});

/** The schema of a document's `cluster.streaming`. */
export const streamingSchema = list(cluster, MAX.clusters, 1);
