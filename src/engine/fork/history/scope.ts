import type { ExplanationCard, ExplanationEvent, TimedViolation } from '../../../model/fork.ts';
import type { ProcessId, RegionId } from '../../../model/ids.ts';
import type { TraceKind, TraceRecord } from '../../../model/trace.ts';
import { recordsOfKind } from '../evidence-finders.ts';

/**
 * The key, Regions and processes that a violation and its explanation refer to. The timeline diagram of a race draws only states that
 * concern these.
 */
export class RaceDiagramScope {
  /** The id of the violation's statement, such as `linearizability.read`. */
  readonly violationId: string;
  /** The key that both the violation and its explanation name, or else the explanation's first key; '' if the explanation has none. */
  readonly key: string;
  readonly regions: ReadonlySet<RegionId>;
  readonly lanes: ReadonlySet<ProcessId>;
  readonly events: readonly ExplanationEvent[];

  constructor(
    readonly cards: readonly ExplanationCard[],
    readonly origin: TimedViolation,
    /** The trace records that precede the violation. */
    readonly past: readonly TraceRecord[],
  ) {
    const events = cards.flatMap((card) => card.events);
    const keys = events.flatMap((event) => ('key' in event ? event.key : []));
    const statementArgs: readonly unknown[] = origin.says.flat();
    const regions = events.flatMap((event) => [
      ...('region' in event ? [event.region] : []),
      ...(event.kind === 'region.merge-committed' ? [event.source] : []),
    ]);
    this.events = events;
    this.violationId = origin.says[0];
    this.key = keys.find((key) => statementArgs.includes(key)) ?? keys[0] ?? '';
    const lastProposal = recordsOfKind(past, 'raw.proposed').findLast(
      ({ event }) => event.key === this.key && event.cluster === 'upstream',
    );
    this.regions = new Set(
      regions.length > 0 || lastProposal === undefined ? regions : [lastProposal.event.region],
    );
    this.lanes = new Set(
      cards.flatMap((card) => [
        card.process,
        ...card.events.flatMap((event) => (event.kind === 'process.crashed' ? event.process : [])),
      ]),
    );
  }

  /** True if the violation's explanation shows an event of one of these kinds. */
  has(...kinds: readonly TraceKind[]): boolean {
    return this.events.some(({ kind }) => kinds.includes(kind));
  }

  isOnCard(event: object): boolean {
    return (this.events as readonly object[]).includes(event);
  }

  /** True if the violation's id starts with one of `starts`, which are names of checks or whole ids. */
  isOf(...starts: readonly string[]): boolean {
    return starts.some((start) => this.violationId.startsWith(start));
  }

  /** True if the violation's explanation shows a write to the downstream cluster, which means that the fault lies after the capture. */
  get hasCopies(): boolean {
    return this.events.some((event) => 'sourceTs' in event && event.sourceTs > 0);
  }
}
