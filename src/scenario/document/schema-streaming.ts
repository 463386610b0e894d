import {
  BARRIER_RPCS,
  DEFAULT_STREAMING as DEFAULTS,
  DEFAULT_VIEW,
  NODE_HEARTBEAT_US,
  SCOPES,
  STREAM_LIMITS as MAX,
} from '../../model/streaming/spec.ts';
import { US_PER_MS } from '../../model/time.ts';
import { flag, list, name, oneOf, or, section, text, time, whole } from './schema-parts.ts';

const count = whole(1, MAX.count);

const view = section({
  name: text(),
  sql: text(),
  node: or(whole(1, MAX.nodes), DEFAULT_VIEW.node),
  rowUs: or(time(1, MAX.rowUs), DEFAULT_VIEW.rowUs),
});

const cluster = section({
  id: name,
  changefeed: name,
  scope: or(oneOf(SCOPES), DEFAULTS.scope),
  isolation: or(flag, DEFAULTS.isolation),
  barrierIntervalUs: or(
    time(MAX.intervalMinMs * US_PER_MS, MAX.intervalMaxMs * US_PER_MS),
    DEFAULTS.barrierIntervalUs,
  ),
  checkpointFrequency: or(count, DEFAULTS.checkpointFrequency),
  inFlightBarriers: or(count, DEFAULTS.inFlightBarriers),
  maxLagEpochs: or(whole(0, MAX.count), DEFAULTS.maxLagEpochs),
  computeNodes: or(whole(1, MAX.nodes), DEFAULTS.computeNodes),
  nodeTimeoutUs: or(time(2 * NODE_HEARTBEAT_US), DEFAULTS.nodeTimeoutUs),
  barrierRpc: or(oneOf(BARRIER_RPCS), DEFAULTS.barrierRpc),
  channelRows: or(count, DEFAULTS.channelRows),
  logBufferEpochs: or(count, DEFAULTS.logBufferEpochs),
  mergeLagEpochs: or(count, DEFAULTS.mergeLagEpochs),
  retentionUs: or(time(), DEFAULTS.retentionUs),
  timeTravelUs: or(time(), DEFAULTS.timeTravelUs),
  storeUs: or(time(), DEFAULTS.storeUs),
  commitUs: or(time(), DEFAULTS.commitUs),
  views: list(view, MAX.views, 1),
});

/** The schema of a document's `cluster.streaming`. */
export const streamingSchema = list(cluster, MAX.clusters, 1);
