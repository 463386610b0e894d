import { asRegionId, asStoreId, regionIdAfter, storeIdAfter } from '../../model/ids.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { formatAction } from '../actions/index.ts';
import { parseAction } from '../actions/parse-action.ts';
import type { CaptionSpec, ClusterSpec, RegionSpec, ScenarioCommand, ScenarioDoc } from './document.ts';
import {
  firstRecoveryRegionOf,
  firstRecoveryStoreOf,
  nextRegionIdOf,
  possibleStoreIdsOf,
  regionIdsOf,
  usableRealId,
} from './ids.ts';
import { LIMITS } from './limits.ts';
import { renamedCommand } from './renaming.ts';

/**
 * Upgrades a document that has real ids but no `firstNewIds`. Such a document names its stores and Regions by their positions, and so does
 * its link.
 */
export class RealIdUpgrade {
  private readonly cluster: ClusterSpec;
  /** The stores' upgraded ids, by their former position: the upstream stores, then the downstream ones. */
  private readonly stores: readonly StoreId[];
  private readonly names: ReadonlyMap<string, string>;

  /** Returns the id upgrade for a document; null if it needs none. */
  static of({ cluster }: ScenarioDoc): RealIdUpgrade | null {
    const after = (specs: readonly { readonly realId?: number }[] = []) =>
      1 + Math.max(0, ...specs.map(usableRealId));
    const [store, region] = [after(cluster.stores), after(cluster.regions)];
    return cluster.firstNewIds !== undefined || (store === 1 && region === 1)
      ? null
      : new RealIdUpgrade(cluster, { store, region });
  }

  private constructor(
    private readonly former: ClusterSpec,
    firstNewIds: NonNullable<ClusterSpec['firstNewIds']>,
  ) {
    this.cluster = { ...former, firstNewIds };
    const first = firstRecoveryStoreOf(this.cluster);
    const downstream = Array.from({ length: former.recovery?.stores ?? 0 }, (_, i) => storeIdAfter(first, i));
    this.stores = [...possibleStoreIdsOf(this.cluster), ...downstream];
    this.names = new Map(
      this.stores.flatMap((id, i) =>
        (i < LIMITS.stores ? ['store'] : ['store', 'r-store']).map((kind) => [
          `${kind}-${i + 1}`,
          `${kind}-${id}`,
        ]),
      ),
    );
  }

  readonly store = (position: number): StoreId => this.stores[position - 1] ?? asStoreId(position);

  readonly region = (position: number): RegionId => {
    const ids = regionIdsOf(this.cluster);
    const downstream = position - firstRecoveryRegionOf(this.former);
    if (position < 1) return asRegionId(position);
    if (this.former.recovery !== null && downstream >= 0)
      return regionIdAfter(firstRecoveryRegionOf(this.cluster), downstream);
    return ids[position - 1] ?? regionIdAfter(nextRegionIdOf(this.cluster), position - ids.length - 1);
  };

  readonly command = (command: ScenarioCommand): ScenarioCommand =>
    renamedCommand(command, this.names, this.region) ?? command;

  /** Converts the positional ids in a reference, such as `store:2`, `peer:3@2` or `process:store-2`, to real ids. */
  readonly ref = (ref: string): string => {
    const [kind, name = ''] = ref.split(':');
    const [first = 0, second = 0] = name.split('@').map(Number);
    if (kind === 'store') return `store:${this.store(first)}`;
    if (kind === 'region') return `region:${this.region(first)}`;
    if (kind === 'peer') return `peer:${this.region(first)}@${this.store(second)}`;
    return kind === 'process' ? `process:${this.names.get(name) ?? name}` : ref;
  };

  document(scenario: ScenarioDoc): ScenarioDoc {
    const { regions } = this.cluster;
    return {
      ...scenario,
      cluster: { ...this.cluster, ...(regions && { regions: regions.map((each) => this.placed(each)) }) },
      commands: scenario.commands.map(this.command),
      beats: scenario.beats.map((each) => this.caption(each)),
    };
  }

  private placed(region: RegionSpec): RegionSpec {
    const lists = (['voters', 'learners', 'pending', 'down', 'outgoing'] as const).flatMap((field) =>
      region[field] === undefined ? [] : [[field, region[field].map(this.store)] as const],
    );
    return { ...region, ...Object.fromEntries(lists), leader: this.store(region.leader) };
  }

  private caption(spec: CaptionSpec): CaptionSpec {
    const { caption, on, points, picture, tryNext } = spec;
    const offered = tryNext === undefined ? null : parseAction(tryNext);
    const { region, process } = 'kind' in on ? on : {};
    return {
      ...spec,
      caption: caption.replaceAll(/(?<=\[\[)[^|\]]+(?=\|)/g, (refs) =>
        refs.split(' ').map(this.ref).join(' '),
      ),
      on: {
        ...on,
        ...(region !== undefined && { region: this.region(region) }),
        ...(process !== undefined && { process: this.names.get(process) ?? process }),
      },
      ...(points !== undefined && { points: this.ref(points) }),
      ...(picture?.region !== undefined && { picture: { ...picture, region: this.region(picture.region) } }),
      ...(offered?.ok === true && { tryNext: formatAction(this.command({ at: 0, ...offered.value })) }),
    };
  }
}
