import { isDeepEqual } from '../../base/deep-equal.ts';
import type { StoreId } from '../../model/ids.ts';
import type { Outcome } from '../../model/outcome.ts';
import { PD_OPTIONS, pdOptionIn, pdOptionText, type PdOption } from '../../model/settings/pd-options.ts';
import {
  STORE_OPTIONS,
  storeOptionIn,
  storeOptionText,
  type StoreOption,
} from '../../model/settings/store-options.ts';
import { parseSinkUri } from '../../model/sink-uri.ts';
import type { Price, UnmodelledCost } from '../../model/tries.ts';
import type { HealthSample } from '../outcome/health.ts';
import { divertedAt, shedsLoadAt, type RecoveryCriteria } from '../outcome/recovered.ts';
import type { Run } from '../run/run.ts';
import { captureActor, captureProcesses } from '../servers/captures.ts';
import { sinkOfChangefeed } from '../servers/changefeeds.ts';
import { pdOf } from '../servers/pd.ts';
import { storeIds, storeOf, storeProcess } from '../servers/stores.ts';
import type { PlayedTry } from './played-try.ts';

/** The prices (side effects) of a remedy. Most are read from the cluster's final state, so a refused or reverted command has none. */

/** What raising each of these settings costs on a real cluster, but not in the model. */
const UNMODELLED: Partial<Record<StoreOption | PdOption, UnmodelledCost>> = {
  'cdc.incremental-scan-speed-limit': 'scans',
  'cdc.incremental-scan-concurrency': 'scans',
  'cdc.incremental-scan-concurrency-limit': 'memory',
  'cdc.sink-memory-quota': 'memory',
  'server.snap-io-max-bytes-per-sec': 'snapshots',
  'replica-schedule-limit': 'snapshots',
  'region-schedule-limit': 'snapshots',
  'store-limit': 'snapshots',
};

const UNMODELLED_WHEN_LOWERED: typeof UNMODELLED = { 'max-store-down-time': 'needless-repairs' };

const DESTRUCTIVE_DDL = ['dropTable', 'truncateTable', 'dropColumn'];

interface SettingInForce {
  readonly name: StoreOption | PdOption;
  /** The store on which the setting has this value; null for a setting of PD. */
  readonly store: StoreId | null;
  readonly value: number;
  readonly text: string;
}

/** The parts of a cluster's state at the end of a run from which a remedy's side effects are derived. */
export interface EndState {
  /** Lasting conditions, such as an evicted store. Each is a side effect of the remedy, unless it also arises when nothing is done. */
  readonly standing: readonly Price[];
  readonly settings: readonly SettingInForce[];
  readonly violated: readonly string[];
  readonly lost: number;
  /** The materialized views that exist. */
  readonly views: readonly string[];
}

export function endStateOf(run: Run, { safety, lost, delivery }: Outcome): EndState {
  const { world, schedule, scenario } = run;
  const pd = pdOf(world).state;
  const stores = storeIds(world);
  const servers = [...world.allProcesses()];
  const pdConfig = { ...scenario.config.pd, ...pd.changedSettings() };
  const removalOf = (store: StoreId): Price[] => {
    if (pd.hasFailed(storeProcess(store, world))) return [{ is: 'given-up', store }];
    return (pd.storeStatus(store)?.state ?? 'Up') === 'Up' ? [] : [{ is: 'deleted', store }];
  };
  return {
    violated: safety.violated,
    lost,
    views: delivery.flatMap(({ kind, id }) => (kind === 'view' ? id : [])),
    standing: [
      ...stores.flatMap(removalOf),
      ...servers.flatMap(({ id, health }): Price[] => (health === 'up' ? [] : [{ is: 'down', process: id }])),
      ...delivery
        .filter(
          ({ kind, state }) => kind === 'changefeed' && ['stopped', 'failed', 'removed'].includes(state),
        )
        .map(({ id }): Price => ({ is: 'stopped', changefeed: id })),
      ...[...schedule.changefeeds].flatMap((id): Price[] => {
        const sink = parseSinkUri(sinkOfChangefeed(id, world));
        if (!sink.ok || sink.value.kind !== 'mysql') return [];
        return [{ is: 'setting', name: 'worker-count', value: String(sink.value.workers), unmodelled: null }];
      }),
      ...pd.evicted().map((store): Price => ({ is: 'evicted', store })),
      ...captureProcesses(world)
        .filter((process) => process.health === 'up' && captureActor(process).isDrained)
        .map(({ id }): Price => ({ is: 'drained', process: id })),
      ...pd.patrol.picture.leaderZones.map(({ zone, where }): Price => ({ is: 'leader-rule', zone, where })),
      ...servers.flatMap(({ id, kind }): Price[] =>
        kind === 'store' || kind === 'capture' ? [{ is: 'added', process: id }] : [],
      ),
    ],
    settings: [
      ...stores.flatMap((store) =>
        STORE_OPTIONS.map((name) => {
          const value = storeOptionIn(storeOf(world, store).config, name);
          return { name, store, value, text: storeOptionText(name, value) };
        }),
      ),
      ...PD_OPTIONS.map((name) => ({
        name,
        store: null,
        value: pdOptionIn(pdConfig, name),
        text: pdOptionText(name, pdConfig),
      })),
    ],
  };
}

/** Returns a remedy's side effects, the most serious first: how the cluster's end state differs from that after doing nothing. */
export function pricesOf(played: PlayedTry, untouched: EndState, criteria: RecoveryCriteria): Price[] {
  const own = played.end;
  const checks = own.violated.filter((id) => !untouched.violated.includes(id));
  const lost = own.lost - untouched.lost;
  return [
    ...(checks.length > 0 ? [{ is: 'violated', checks } as const] : []),
    ...(lost > 0 ? [{ is: 'lost', count: lost } as const] : []),
    ...droppedBy(played, untouched).map((name) => ({ is: 'dropped', name }) as const),
    ...givenUpIn(played.samples, criteria),
    ...own.standing.filter((price) => !untouched.standing.some((other) => isDeepEqual(price, other))),
    ...changedSettingsOf(played, untouched),
  ];
}

/** Returns the names of the views and tables from which a mitigation has removed data. */
function droppedBy({ end, commands, isRefused }: PlayedTry, untouched: EndState): string[] {
  const tables = commands.flatMap((command) =>
    command.do === 'ddl' && DESTRUCTIVE_DDL.includes(command.op) && !isRefused ? command.table : [],
  );
  return [...untouched.views.filter((view) => !end.views.includes(view)), ...new Set(tables)];
}

/** Returns the changes and the load that a run has given up at any time. Restoring a sink or the load later does not bring them back. */
function givenUpIn(samples: readonly HealthSample[], criteria: RecoveryCriteria): Price[] {
  const diverted = new Map<string, Price>();
  let lowestLoad = Infinity;
  for (const [i, { destinations, load }] of samples.entries()) {
    if (shedsLoadAt(samples, i, criteria)) lowestLoad = Math.min(lowestLoad, load);
    for (const changefeed of divertedAt(samples, i, criteria)) {
      const to = destinations.get(changefeed)?.downstream ?? null;
      const isSame =
        to === (criteria.untouched[i] ?? criteria.untouched.at(-1))?.destinations.get(changefeed)?.downstream;
      diverted.set(changefeed, { is: 'diverted', changefeed, to: isSame ? null : to });
    }
  }
  return [
    ...diverted.values(),
    ...(lowestLoad < Infinity ? [{ is: 'less-load', times: lowestLoad } as const] : []),
  ];
}

function changedSettingsOf({ end: own, commands }: PlayedTry, untouched: EndState): Price[] {
  const changed = new Map<string, Price>();
  for (const { name, store, value, text } of own.settings) {
    const before =
      untouched.settings.find((each) => each.name === name && each.store === store)?.value ?? value;
    const unmodelled = (value > before ? UNMODELLED : UNMODELLED_WHEN_LOWERED)[name] ?? null;
    // A command may give a real cluster's value, which the engine has scaled. The side effect names the value as it was given.
    const command = commands.findLast((each) => 'scale' in each && each.name === name);
    const given = command !== undefined && 'scale' in command ? command.value : text;
    if (value !== before) changed.set(`${name}=${given}`, { is: 'setting', name, value: given, unmodelled });
  }
  return [...changed.values()];
}
