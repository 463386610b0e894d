import type { Card, CardEvent, Harm } from '../../../model/fork.ts';
import type { ProcessId, RegionId } from '../../../model/ids.ts';
import type { TraceKind, TraceRecord } from '../../../model/trace.ts';
import { ofKind } from '../lookups.ts';

/** What a fork's cards and its harm speak of. Only states that concern these are drawn. */
export class Focus {
  /** The kind of violation. */
  readonly harm: string;
  /** '' without one. */
  readonly key: string;
  readonly regions: ReadonlySet<RegionId>;
  readonly lanes: ReadonlySet<ProcessId>;
  readonly events: readonly CardEvent[];

  constructor(
    readonly cards: readonly Card[],
    readonly origin: Harm,
    /** The run up to the harm. */
    readonly past: readonly TraceRecord[],
  ) {
    const events = cards.flatMap((card) => card.events);
    const keys = events.flatMap((event) => ('key' in event ? event.key : []));
    const named: readonly unknown[] = origin.says.flat();
    const regions = events.flatMap((event) => [
      ...('region' in event ? [event.region] : []),
      ...(event.kind === 'region.merge-committed' ? [event.source] : []),
    ]);
    this.events = events;
    this.harm = origin.says[0];
    this.key = keys.find((key) => named.includes(key)) ?? keys[0] ?? '';
    const written = ofKind(past, 'raw.proposed').findLast(
      ({ event }) => event.key === this.key && event.cluster === 'upstream',
    );
    this.regions = new Set(regions.length > 0 || written === undefined ? regions : [written.event.region]);
    this.lanes = new Set(
      cards.flatMap((card) => [
        card.process,
        ...card.events.flatMap((event) => (event.kind === 'process.crashed' ? event.process : [])),
      ]),
    );
  }

  /** Whether a card has an event of one of these kinds. */
  has(...kinds: readonly TraceKind[]): boolean {
    return this.events.some(({ kind }) => kinds.includes(kind));
  }

  isOnCard(event: object): boolean {
    return (this.events as readonly object[]).includes(event);
  }

  /** Whether the harm is of one of these checks, or of these kinds of violation. */
  isOf(...starts: readonly string[]): boolean {
    return starts.some((start) => this.harm.startsWith(start));
  }

  /** A card has a write to the downstream cluster, so the harm was done after the capture. */
  get hasCopies(): boolean {
    return this.events.some((event) => 'sourceTs' in event && event.sourceTs > 0);
  }
}
