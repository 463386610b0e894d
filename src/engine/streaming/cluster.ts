import { assert, AssertionError } from '../../base/assert.ts';
import type { ProcessId } from '../../model/ids.ts';
import {
  frontendProcessOf,
  metaProcessOf,
  computeProcessOf,
  computeProcessesOf,
  storageProcessOf,
} from '../../model/streaming/spec.ts';
import type { StreamingSpec } from '../../model/streaming/spec.ts';
import type { SimTime } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { resolveStreams } from '../../scenario/document/validate-streaming.ts';
import type { World } from '../../sim/world.ts';
import { ObjectStoreActor } from '../../systems/object-store/actor.ts';
import { ComputeNode } from '../../systems/streaming/compute/node.ts';
import type { StreamActor } from '../../systems/streaming/compute/stream-actor.ts';
import { FrontendActor } from '../../systems/streaming/frontend/actor.ts';
import { MetaActor } from '../../systems/streaming/meta/actor.ts';
import type { MetaState } from '../../systems/streaming/meta/state.ts';
import { isReadable, storedView, upToTsOf } from '../../systems/streaming/version.ts';
import type { StoredView } from '../../systems/streaming/version.ts';
import type { WorldBuilder } from '../servers/builder.ts';
import { brokerActor } from '../servers/targets.ts';

/** Adds the streaming clusters, each in its broker's zone. Returns null, or a one-line reason why they cannot be built. */
export function addStreamingClusters(builder: WorldBuilder): string | null {
  const streams = resolveStreams(builder.scenario);
  if (!streams.ok) return streams.error;
  for (const { spec, broker, topic, definitions } of streams.value) {
    const env = { spec, rules: builder.scenario.rules, broker, topic };
    const { cluster, zone } = builder.world.process(broker);
    const { id, scope, isolation, barrierIntervalUs, checkpointFrequency, inFlightBarriers, maxLagEpochs } =
      spec;
    const takenProcessId = streamingProcessesOf(spec).find((process) => builder.world.hasProcess(process));
    if (takenProcessId !== undefined)
      return `cluster.streaming: expected another id than "${id}", since there is a process ${takenProcessId}`;
    const params = {
      scope,
      isolation,
      barrierIntervalUs,
      checkpointFrequency,
      inFlightBarriers,
      maxLagEpochs,
    };
    const version = { id: 0, params, views: definitions.map(storedView), nextViewId: definitions.length };
    builder.add(metaProcessOf(id), 'stream-meta', cluster, zone, new MetaActor(env, version));
    for (const node of computeProcessesOf(spec))
      builder.add(node, 'stream-compute', cluster, zone, new ComputeNode(env));
    builder.add(storageProcessOf(id), 'object-store', cluster, zone, new ObjectStoreActor());
    builder.add(frontendProcessOf(id), 'stream-frontend', cluster, zone, new FrontendActor(env));
  }
  return null;
}

export function streamingProcessesOf(spec: StreamingSpec): ProcessId[] {
  return [
    metaProcessOf(spec.id),
    ...computeProcessesOf(spec),
    storageProcessOf(spec.id),
    frontendProcessOf(spec.id),
  ];
}

export function streamingClustersOf({ cluster }: ScenarioDoc, world: World): StreamingCluster[] {
  return (cluster.streaming ?? []).map((spec) => new StreamingCluster(spec, world));
}

/** Access to all the processes of one streaming cluster at one moment. */
export class StreamingCluster {
  readonly meta: MetaState;
  readonly frontend: FrontendActor;

  constructor(
    readonly spec: StreamingSpec,
    readonly world: World,
  ) {
    const meta = world.process(metaProcessOf(spec.id)).actor;
    const frontend = world.process(frontendProcessOf(spec.id)).actor;
    assert(meta instanceof MetaActor && frontend instanceof FrontendActor, 'no streaming cluster');
    this.meta = meta.state;
    this.frontend = frontend;
  }

  processOf({ node }: StoredView): ProcessId {
    return computeProcessOf(this.spec.id, node);
  }

  nodeOf(view: StoredView): ComputeNode {
    const { id, actor } = this.world.process(this.processOf(view));
    if (actor instanceof ComputeNode) return actor;
    throw new AssertionError(`${id} is no compute node`);
  }

  setCost(view: StoredView, rowUs: number): void {
    for (let node = 1; node <= this.spec.computeNodes; node++)
      this.nodeOf({ ...view, node }).setCost(view.id, rowUs);
  }

  /** Each registered compute node, with the time at which meta drops it unless it is heard again. */
  expiries(): ReadonlyMap<ProcessId, SimTime> {
    const { id, nodeTimeoutUs } = this.spec;
    return new Map(
      [...this.meta.lastHeartbeatUs].map(([node, heardUs]) => [
        computeProcessOf(id, node),
        heardUs + nodeTimeoutUs,
      ]),
    );
  }

  actorOf(view: StoredView): StreamActor | undefined {
    if (this.world.process(this.processOf(view)).health === 'down') return undefined;
    return this.nodeOf(view).actors.get(this.meta.job(view).actor);
  }

  /** The changefeed timestamp up to which a query would see this view; TS_ZERO if it would see nothing. */
  visibleTs({ id }: StoredView): Ts {
    const visibleView = this.frontend.version?.views.find((view) => view.id === id);
    return visibleView !== undefined && isReadable(visibleView) ? upToTsOf(visibleView) : TS_ZERO;
  }

  /** When the topic received the first watermark that covers `ts`. */
  stoodAt(ts: Ts): SimTime {
    const { broker, topic } = this.meta.env;
    return ts === TS_ZERO ? 0 : (brokerActor(this.world.process(broker)).coveredAt(topic, ts) ?? 0);
  }

  ageUs(view: StoredView): number | null {
    const ts = this.visibleTs(view);
    return ts === TS_ZERO ? null : this.world.now - this.stoodAt(ts);
  }
}
