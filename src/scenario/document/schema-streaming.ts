import {
  BARRIER_RPCS,
  DEFAULT_STREAMING as D,
  DEFAULT_VIEW,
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
  scope: or(oneOf(SCOPES), D.scope),
  isolation: or(flag, D.isolation),
  barrierIntervalUs: or(
    time(MAX.intervalMinMs * US_PER_MS, MAX.intervalMaxMs * US_PER_MS),
    D.barrierIntervalUs,
  ),
  checkpointFrequency: or(count, D.checkpointFrequency),
  inFlightBarriers: or(count, D.inFlightBarriers),
  maxLagEpochs: or(whole(0, MAX.count), D.maxLagEpochs),
  computeNodes: or(whole(1, MAX.nodes), D.computeNodes),
  barrierRpc: or(oneOf(BARRIER_RPCS), D.barrierRpc),
  channelRows: or(count, D.channelRows),
  logBufferEpochs: or(count, D.logBufferEpochs),
  mergeLagEpochs: or(count, D.mergeLagEpochs),
  retentionUs: or(time(), D.retentionUs),
  timeTravelUs: or(time(), D.timeTravelUs),
  storeUs: or(time(), D.storeUs),
  commitUs: or(time(), D.commitUs),
  views: list(view, MAX.views, 1),
});

/** `cluster.streaming` of a document. */
export const streamingSchema = list(cluster, MAX.clusters, 1);
