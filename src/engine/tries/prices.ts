import { isDeepEqual } from '../../base/deep-equal.ts';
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
import type { Run } from '../run/run.ts';
import { captureActor, captureProcesses } from '../servers/captures.ts';
import { sinkOfChangefeed } from '../servers/changefeeds.ts';
import { pdOf } from '../servers/pd.ts';
import { storeIds, storeOf, storeProcess } from '../servers/stores.ts';

/** The prices (side effects) of a remedy. They are read from the cluster's final state, so a refused or reverted command has none. */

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

interface SettingInForce {
  readonly name: StoreOption | PdOption;
  /** The store on which the setting has this value; null for a setting of PD. */
  readonly store: number | null;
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
  readonly loadFactor: number;
}

export function endStateOf(run: Run, { safety, lost, delivery }: Outcome): EndState {
  const { world, schedule, scenario } = run;
  const pd = pdOf(world).state;
  const stores = storeIds(world);
  const servers = [...world.allProcesses()];
  const pdConfig = { ...scenario.config.pd, ...pd.changedSettings() };
  const removalOf = (store: number): Price[] => {
    if (pd.hasFailed(storeProcess(store, world))) return [{ is: 'given-up', store }];
    return (pd.storeStatus(store)?.state ?? 'Up') === 'Up' ? [] : [{ is: 'deleted', store }];
  };
  return {
    violated: safety.violated,
    lost,
    loadFactor: schedule.load?.times ?? 1,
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
export function pricesOf(own: EndState, untouched: EndState): Price[] {
  const checks = own.violated.filter((id) => !untouched.violated.includes(id));
  const lost = own.lost - untouched.lost;
  return [
    ...(checks.length > 0 ? [{ is: 'violated', checks } as const] : []),
    ...(lost > 0 ? [{ is: 'lost', count: lost } as const] : []),
    ...(own.loadFactor < untouched.loadFactor ? [{ is: 'less-load', times: own.loadFactor } as const] : []),
    ...own.standing.filter((price) => !untouched.standing.some((other) => isDeepEqual(price, other))),
    ...changedSettingsOf(own, untouched),
  ];
}

function changedSettingsOf(own: EndState, untouched: EndState): Price[] {
  const changed = new Map<string, Price>();
  for (const { name, store, value, text } of own.settings) {
    const before =
      untouched.settings.find((each) => each.name === name && each.store === store)?.value ?? value;
    const unmodelled = value > before ? (UNMODELLED[name] ?? null) : null;
    if (value !== before) changed.set(`${name}=${text}`, { is: 'setting', name, value: text, unmodelled });
  }
  return [...changed.values()];
}
