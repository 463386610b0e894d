import { REDO_STORE } from '../../model/recovery.ts';
import { parseSinkUri, sinkServerOf } from '../../model/sink-uri.ts';
import type { EventOf, TraceEvent, TraceKind } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { StreamingSpec } from '../../model/streaming/spec.ts';

interface Path {
  readonly name: string;
  readonly kind: TraceKind;
  readonly is: (event: TraceEvent) => boolean;
}

function path<K extends TraceKind>(
  name: string,
  kind: K,
  is: (event: EventOf<K>) => boolean = () => true,
): Path {
  return { name, kind, is: is as Path['is'] };
}

/** Returns the rare events that a sweep counts, limited to those that this scenario can produce. */
function pathsOf(scenario: ScenarioDoc): readonly Path[] {
  const { cluster } = scenario;
  const sinkTargets = cluster.changefeeds.flatMap(({ sink }) => {
    const target = sink === undefined ? null : parseSinkUri(sink);
    return (target?.ok === true ? sinkServerOf(target.value)?.id : null) ?? [];
  });
  // The sink that writes transactions to the downstream cluster retries forever.
  const neverGivesUp =
    cluster.recovery !== null &&
    cluster.changefeeds.every(({ sink }) => sink === undefined) &&
    scenario.workload.every(({ kind }) => kind === 'bank');
  return [
    path('store crashed', 'process.crashed', ({ process }) => process.startsWith('store-')),
    path('PD crashed', 'process.crashed', ({ process }) => process.startsWith('pd-')),
    path('snapshot applied', 'region.updated', ({ reason }) => reason === 'snapshot'),
    path('merge applied', 'region.merge-committed'),
    ...(cluster.pd.otherAzs.length === 0 ? [] : [path('PD stepped down', 'pd.stepped-down')]),
    ...(cluster.changefeeds.length === 0
      ? []
      : [
          path('capture crashed', 'process.crashed', ({ process }) => process.startsWith('capture-')),
          path('capture lost its lease', 'capture.session-lost'),
          ...(neverGivesUp
            ? []
            : [
                path(
                  'sink gave up',
                  'changefeed.state-changed',
                  ({ reason }) => reason[0] === 'feed.sink-failed',
                ),
              ]),
        ]),
    ...(cluster.streaming ?? []).flatMap(streamPaths),
    ...recoveryPaths(scenario),
    ...[...new Set(sinkTargets)].map((id) =>
      path(`${id} crashed`, 'process.crashed', ({ process }) => process === id),
    ),
  ];
}

function streamPaths({ id, scope }: StreamingSpec): readonly Path[] {
  const causes = ['actor', 'node', 'upload', 'commit', 'meta', ...(scope === 'view' ? [] : ['channel'])];
  const paths = [
    ...causes.map((name) => path(`restart (${name})`, 'stream.restarting', ({ cause }) => cause === name)),
    path('part of a snapshot committed', 'stream.backfilled', ({ done, total }) => done > 0 && done < total),
    path('view created', 'stream.created'),
    path('view moved', 'stream.moved'),
    path('view dropped', 'stream.dropped'),
    path('query read', 'stream.read'),
    scope === 'view'
      ? path('table held back', 'stream.injected', ({ held }) => held.length > 0)
      : path('barrier waited for a merge', 'stream.merging'),
    ...(scope === 'global' ? [] : [path('log lost', 'stream.log-lost')]),
  ];
  return paths.map(({ name, kind, is }) => ({
    name: `${id}: ${name}`,
    kind,
    is: (event) => 'stream' in event && event.stream === id && is(event),
  }));
}

function recoveryPaths({ cluster: { changefeeds } }: ScenarioDoc): readonly Path[] {
  return [
    ...(changefeeds.some(({ syncpointIntervalUs }) => syncpointIntervalUs !== undefined)
      ? [
          path('syncpoint written', 'syncpoint.written'),
          path('syncpoint came to a second owner', 'syncpoint.repeated'),
        ]
      : []),
    ...(changefeeds.some(({ redo }) => redo !== undefined)
      ? [
          path('redo store crashed', 'process.crashed', ({ process }) => process === REDO_STORE),
          path('redo file deleted', 'storage.deleted', (event) => event.path.endsWith('.log')),
        ]
      : []),
  ];
}

/**
 * Returns the events that the scenario's own commands should lead to, such as the end of a recovery. A sweep counts them because a recovery
 * that never ends violates no check.
 */
function goalsOf({ commands }: ScenarioDoc): readonly Path[] {
  const hasAnyKind = (...kinds: readonly string[]): boolean =>
    commands.some((command) => kinds.includes(command.do));
  return [
    ...(hasAnyKind('recover', 'switchover')
      ? [path('recovered and compared', 'recovery.ended'), path('service back', 'recovery.served')]
      : []),
    ...(hasAnyKind('restore')
      ? [path('backup restored', 'backup.restored'), path('drained and compared', 'run.drained')]
      : []),
  ];
}

/** Counts the rare events that faults lead to. Events that never occurred are listed with 0, since the sweep proves nothing about them. */
export class RareEventCounter {
  readonly tally: Record<string, number> = {};
  private readonly byKind = new Map<TraceKind, readonly Path[]>();

  constructor(scenario: ScenarioDoc, nemesis = true) {
    for (const each of [...(nemesis ? pathsOf(scenario) : []), ...goalsOf(scenario)]) {
      this.tally[each.name] = 0;
      this.byKind.set(each.kind, [...(this.byKind.get(each.kind) ?? []), each]);
    }
  }

  observe(event: TraceEvent): void {
    const paths = this.byKind.get(event.kind);
    if (paths === undefined) return;
    for (const { name, is } of paths) if (is(event)) this.tally[name] = (this.tally[name] ?? 0) + 1;
  }
}
