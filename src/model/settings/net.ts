import { US_PER_MS, US_PER_S } from '../time.ts';
import { bytesSetting, intervalSetting, durationSetting, integerSetting } from './setting.ts';

/** The network between all processes. */
export const NET_SETTINGS = {
  /** The one-way latency within a zone. Modeled: half of a round trip of 0.5 ms. */
  intraAzUs: durationSetting(250),
  /**
   * The one-way latency between two zones, unless `cluster.distances` names the pair. Modeled: half of a round trip of 1 ms between zones
   * of one city.
   */
  crossAzUs: durationSetting(500),
  /** The mean of a random time that is added to each message. Modeled: an exponential tail stands for the long tail of real networks. */
  jitterUs: durationSetting(50),
  /**
   * The minimum one-way latency between servers of the upstream and the downstream cluster. Half of a round trip of 30 ms between cities
   * (rfcs: text/0083-rawkv-change-data-capture.md).
   */
  crossClusterUs: durationSetting(15 * US_PER_MS),
  /** How fast a link carries messages. Modeled: 10 Gbit/s. */
  bandwidthBytesPerS: bytesSetting(1_250_000_000),
  /**
   * How long a connection to a paused process lives. Across a network partition or to a machine without power, a gRPC connection ends once
   * its data has waited for 3/13 of this. TiKV: `server.grpc-keepalive-time` (10 s) plus `grpc-keepalive-timeout` (3 s),
   * in tikv: src/server/config.rs.
   */
  keepaliveTimeoutUs: intervalSetting(13 * US_PER_S, 1_300 * US_PER_MS),
  /**
   * How long the handshake of a new connection may take, unless a capture opens it. client-go: `dialTimeout`, in
   * client-go: internal/client/client.go. A store waits as long (tikv: src/server/raft_client.rs).
   */
  connectTimeoutUs: intervalSetting(5 * US_PER_S, 500 * US_PER_MS),
  /** How long a capture's handshake may take. TiCDC: `MinConnectTimeout`, in tiflow: cdc/kv/sharedconn/conn_and_client.go. */
  captureConnectTimeoutUs: intervalSetting(3 * US_PER_S, 300 * US_PER_MS),
  /** How often a handshake is retried across a network partition. Modeled: TCP's first retransmission timeout, without its backoff. */
  connectRetryUs: intervalSetting(US_PER_S, 100 * US_PER_MS),
  /**
   * How many messages may wait on one connection, during a network partition or a handshake. If the queue overflows, all of them are
   * dropped and the connection is reset, so with 0 even the shortest partition resets it. Modeled: it stands for the buffers of a sender
   * and its socket.
   */
  backlogMessages: integerSetting(0, 65_536, 8_192),
};
