import { US_PER_MS } from '../../model/time.ts';
import { composeTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { EtcdClient } from './etcd-client.ts';
import { encodeInfo, infoKey } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Mirror } from './mirror.ts';
import type { ChangefeedSpec } from './msg.ts';
import type { ConfiguredChangefeed } from './options.ts';

/** The time to wait for a new changefeed to appear in etcd before writing it again. */
const CREATE_AGAIN_US = 1_000_000;

/** Tracks the changefeeds that this capture was asked to create, until they appear in etcd. Creation is idempotent. */
export class Creation {
  private createAtUs = 0;

  constructor(private pendingSpecs: readonly ChangefeedSpec[]) {}

  /** Returns a tracker for the configured changefeeds that exist from the start of the run. */
  static fromConfigured(changefeeds: readonly ConfiguredChangefeed[]): Creation {
    return new Creation(
      changefeeds
        .filter(({ atUs }) => atUs === 0)
        .map((changefeed) => specOfChangefeed(changefeed, changefeed.startTs ?? 'beginning')),
    );
  }

  wants(id: ChangefeedSpec['id']): boolean {
    return this.pendingSpecs.some((spec) => spec.id === id);
  }

  want(spec: ChangefeedSpec): void {
    if (this.wants(spec.id)) return;
    this.pendingSpecs = [...this.pendingSpecs, spec];
    this.createAtUs = 0;
  }

  /** Writes the info key of each requested changefeed that is not in etcd yet. */
  tick(mirror: Mirror, etcd: EtcdClient, context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    this.pendingSpecs = this.pendingSpecs.filter((spec) => !mirror.has(infoKey(spec.id)));
    if (this.pendingSpecs.length === 0 || nowUs < this.createAtUs) return;
    this.createAtUs = nowUs + CREATE_AGAIN_US;
    for (const spec of this.pendingSpecs) {
      const key = infoKey(spec.id);
      const keyAbsentCompare = { target: 'create', key, op: '=', revision: 0 } as const;
      etcd.txn(
        { for: 'create' },
        [keyAbsentCompare],
        [{ type: 'put', key, value: encodeInfo(spec), lease: 0 }],
        context,
      );
    }
  }

  /** Keeps only the `configured` changefeeds that were never seen in etcd, so that a restart does not recreate a removed one. */
  afterCrash(configured: readonly ConfiguredChangefeed[]): Creation {
    return Creation.fromConfigured(
      configured.filter(({ id }) => this.pendingSpecs.some((spec) => spec.id === id)),
    );
  }

  clone(): Creation {
    const copy = new Creation(this.pendingSpecs);
    copy.createAtUs = this.createAtUs;
    return copy;
  }
}

/** Converts a changefeed of a scenario or an action to the form that captures use. */
export function specOfChangefeed(
  { targetTs, ...changefeed }: Omit<ConfiguredChangefeed, 'atUs'>,
  startTs: ChangefeedSpec['startTs'],
): ChangefeedSpec {
  return { ...changefeed, startTs, ...(targetTs === undefined ? {} : { targetTs: tsOfTarget(targetTs) }) };
}

/** Returns the first timestamp of the millisecond that contains `us` on PD's clock. */
export function tsOfTarget(us: number): Ts {
  return composeTs(Math.floor(us / US_PER_MS), 0);
}
