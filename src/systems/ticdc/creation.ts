import { US_PER_MS } from '../../model/time.ts';
import { composeTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { EtcdClient } from './etcd-client.ts';
import { encodeInfo, infoKey } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Mirror } from './mirror.ts';
import type { ChangefeedSpec } from './msg.ts';
import type { ConfiguredChangefeed } from './options.ts';

/** How long etcd may take to show a changefeed before it is asked again. */
const CREATE_AGAIN_US = 1_000_000;

/** Changefeeds that somebody asked this capture to create, until they are in etcd. Creating twice does nothing. */
export class Creation {
  private createAtUs = 0;

  constructor(private wanted: readonly ChangefeedSpec[]) {}

  /** Those that exist from the start of the run. */
  static fromConfigured(changefeeds: readonly ConfiguredChangefeed[]): Creation {
    return new Creation(
      changefeeds
        .filter(({ atUs }) => atUs === 0)
        .map((changefeed) => specOfChangefeed(changefeed, changefeed.startTs ?? 'beginning')),
    );
  }

  wants(id: ChangefeedSpec['id']): boolean {
    return this.wanted.some((spec) => spec.id === id);
  }

  want(spec: ChangefeedSpec): void {
    if (this.wants(spec.id)) return;
    this.wanted = [...this.wanted, spec];
    this.createAtUs = 0;
  }

  /** Writes the info key of each wanted changefeed that is not there. */
  tick(mirror: Mirror, etcd: EtcdClient, context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    this.wanted = this.wanted.filter((spec) => !mirror.has(infoKey(spec.id)));
    if (this.wanted.length === 0 || nowUs < this.createAtUs) return;
    this.createAtUs = nowUs + CREATE_AGAIN_US;
    for (const spec of this.wanted) {
      const key = infoKey(spec.id);
      const absent = { target: 'create', key, op: '=', revision: 0 } as const;
      etcd.txn(
        { for: 'create' },
        [absent],
        [{ type: 'put', key, value: encodeInfo(spec), lease: 0 }],
        context,
      );
    }
  }

  /** What was never seen in etcd of `configured`: a changefeed that somebody has removed does not come back with a restart. */
  afterCrash(configured: readonly ConfiguredChangefeed[]): Creation {
    return Creation.fromConfigured(configured.filter(({ id }) => this.wanted.some((spec) => spec.id === id)));
  }

  clone(): Creation {
    const copy = new Creation(this.wanted);
    copy.createAtUs = this.createAtUs;
    return copy;
  }
}

/** A changefeed of a document or an action, as captures take it. */
export function specOfChangefeed(
  { targetTs, ...changefeed }: Omit<ConfiguredChangefeed, 'atUs'>,
  startTs: ChangefeedSpec['startTs'],
): ChangefeedSpec {
  return { ...changefeed, startTs, ...(targetTs === undefined ? {} : { targetTs: tsOfTarget(targetTs) }) };
}

/** The first timestamp of a moment of PD's clock, µs. */
export function tsOfTarget(us: number): Ts {
  return composeTs(Math.floor(us / US_PER_MS), 0);
}
