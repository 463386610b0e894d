import { fail, ok } from '../../base/result.ts';
import type { Result } from '../../base/result.ts';
import type { ActionKind, ActionOf } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import { noSuchView } from '../../model/streaming/plan.ts';
import { frontendProcessOf, metaProcessOf, computeProcessesOf } from '../../model/streaming/spec.ts';
import { parseSql, parseViewName } from '../../model/streaming/sql.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { sized } from '../../systems/streaming/msg.ts';
import type { StoredView } from '../../systems/streaming/version.ts';
import type { ActionHandler, ActionPreconditionState, ActionContext } from '../actions/handler.ts';
import { tell } from '../actions/orders.ts';
import { whyProcessIsNotUp, whyNoProcess } from '../actions/refusals.ts';
import { streamingClustersOf } from './cluster.ts';
import type { StreamingCluster } from './cluster.ts';

/** A message to a process, or a function that changes it directly. */
type Effect = Parameters<typeof sized>[0] | (() => void);

/** An action's effect on one process of a streaming cluster, or the reason why the action is refused. */
type Order = Result<readonly [ProcessId, Effect], RefusalStatement>;

/** Builds an action handler that acts on all the streaming clusters concerned or on none, so that clusters side by side stay comparable. */
function handler<K extends ActionKind>(
  ordersOf: (action: ActionOf[K], state: ActionPreconditionState) => readonly Order[],
): ActionHandler<K> {
  return {
    whyNot: (action, state) => {
      if (state.scenario.cluster.streaming === undefined) return ['no.streaming'];
      return (
        ordersOf(action, state)
          .map((order) => (order.ok ? whyProcessIsNotUp(order.value[0], state.world) : order.error))
          .find((reason) => reason !== null) ?? null
      );
    },
    perform: (action, ctx) => {
      for (const order of ordersOf(action, ctx)) if (order.ok) send(...order.value, ctx);
    },
  };
}

/**
 * Carries out an action on one process of a streaming cluster. An SQL statement is tracked until its answer; other messages take effect on
 * arrival.
 */
function send(process: ProcessId, body: Effect, { world, give }: ActionContext): void {
  if (typeof body === 'function') return body();
  const message = sized(body);
  if (body.kind === 'stream.sql')
    give(['sql', process, message, body.text, world.process(process).incarnation]);
  else tell(process, message, world);
}

function inClusters(
  stream: string | undefined,
  { scenario, world }: ActionPreconditionState,
  orderFor: (cluster: StreamingCluster) => Order,
): Order[] {
  const clusters = streamingClustersOf(scenario, world);
  const matchingClusters = clusters.filter(({ spec }) => stream === undefined || spec.id === stream);
  return matchingClusters.length > 0
    ? matchingClusters.map(orderFor)
    : [fail(['no.stream', stream ?? '', clusters.map(({ spec }) => spec.id).join(', ')])];
}

function toView(
  { view, stream }: { readonly view: string; readonly stream?: string },
  state: ActionPreconditionState,
  orderFor: (view: StoredView, cluster: StreamingCluster) => Order,
): Order[] {
  const parsed = parseViewName(view);
  return inClusters(stream, state, (cluster) => {
    const { views } = cluster.meta.version;
    const foundView = views.find(({ name }) => parsed.ok && name === parsed.value);
    return foundView === undefined ? fail(noSuchView(view, views)) : orderFor(foundView, cluster);
  });
}

export const STREAM_HANDLERS = {
  sql: handler<'sql'>(({ text, stream }, state) => {
    const parsed = parseSql(text);
    return parsed.ok
      ? inClusters(stream, state, ({ spec }) =>
          ok([frontendProcessOf(spec.id), { kind: 'stream.sql', text }]),
        )
      : [parsed];
  }),
  slowView: handler<'slowView'>((action, state) =>
    toView(action, state, (view, cluster) =>
      ok([cluster.processOf(view), () => cluster.setCost(view, action.rowUs)]),
    ),
  ),
  failActor: handler<'failActor'>((action, state) =>
    toView(action, state, (view, cluster) => {
      const actor = cluster.actorOf(view)?.id;
      return actor === undefined
        ? fail(['no.actor', view.name])
        : ok([cluster.processOf(view), { kind: 'stream.fail-actor', actor }]);
    }),
  ),
  failUpload: handler<'failUpload'>(({ process }, { world }) => {
    const refusal = whyNoProcess(process, world);
    if (refusal !== null || world.process(process).kind !== 'stream-compute')
      return [fail(refusal ?? ['no.compute-node', process])];
    return [ok([process, { kind: 'stream.fail-upload' }])];
  }),
  unregisterNode: handler<'unregisterNode'>(({ process }, { scenario, world }) => {
    const cluster = streamingClustersOf(scenario, world).find(({ spec }) =>
      computeProcessesOf(spec).includes(process),
    );
    if (cluster === undefined) return [fail(whyNoProcess(process, world) ?? ['no.compute-node', process])];
    const { spec, meta } = cluster;
    const node = computeProcessesOf(spec).indexOf(process) + 1;
    if (!meta.lastHeartbeatUs.has(node))
      return [fail(whyProcessIsNotUp(metaProcessOf(spec.id), world) ?? ['no.registered', process])];
    return [
      meta.lastHeartbeatUs.size > 1
        ? ok([metaProcessOf(spec.id), { kind: 'stream.unregister', node }])
        : fail(['no.last-node', process]),
    ];
  }),
  failCommit: handler<'failCommit'>(({ stream }, state) =>
    inClusters(stream, state, ({ spec }) => ok([metaProcessOf(spec.id), { kind: 'stream.fail-commit' }])),
  ),
};
