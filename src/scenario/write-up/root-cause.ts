import { must } from '../../base/assert.ts';
import type { Incident, RootCause } from '../../model/postmortem.ts';
import { strong, type Block } from './blocks.ts';
import { capitalized, type Phrases } from './phrases.ts';

/** Returns the sentences on an incident's main causes: the first one of writes, of readers, of changefeeds and of views. */
export function briefCausesOf({ causes }: Incident, say: Phrases): string {
  const main = causes.filter((cause, i) => causes[i - 1]?.blocked !== cause.blocked);
  const groups = [...Map.groupBy(main, (cause) => say.cause(cause)).values()];
  return say.sentences(
    groups.flatMap((same) => {
      const where = same.map((cause) => whereOf(cause, say)).find(Boolean);
      return [headingOf(same, say), typeof where === 'string' && say.words.cause.sentence(where)];
    }),
  );
}

/** Returns the mechanism of each cause: what it blocked and how, why no failover ended it, and its chain of waits. */
export function causeBlocksOf({ causes }: Incident, say: Phrases): Block[] {
  const words = say.words.cause;
  const explained = new Set<string>();
  const once = (sentence: string | null) =>
    sentence !== null && explained.size < explained.add(sentence).size && sentence;
  return causes.flatMap((cause): Block[] => {
    const { step, failover, chain, stoppedEarlier } = cause;
    const heading = capitalized(headingOf([cause], say));
    const why =
      failover &&
      ('timeoutUs' in failover
        ? words.waitedFor[failover.is](say.duration(failover.timeoutUs))
        : words.noFailover[failover.is]);
    const text = say.sentences([
      step !== null && !step.isFault && words.byOperator(say.action(step), say.time(step.command.at)),
      stoppedEarlier.length > 0 && words.stoppedEarlier(say.named(say.words.list(stoppedEarlier))),
      mechanismOf(cause, say),
      once(cause.blocked === 'changefeed' && cause.regions !== null ? words.checkpointRule : null),
      once(why),
      once(cause.captures.length > 0 && failover?.is === 'leader-kept' ? words.captureKept : null),
    ]);
    const links = [...chain.map((link) => say.tell(link)), say.cause(cause)];
    return [
      { is: 'paragraph', text: [strong(heading), ...(text === '' ? [] : [' ', text])] },
      ...(chain.length > 1 ? [{ is: 'note', text: words.chain(links.join(' → ')) } as const] : []),
    ];
  });
}

/** Returns the sentence on one cause, and on everything that it has blocked or slowed down. */
function headingOf(same: readonly RootCause[], say: Phrases): string {
  const words = say.words.cause;
  const first = must(same[0], 'a cause');
  // The cause of a stopped changefeed names that changefeed already.
  const victims = same
    .filter(({ blocked, failover }) => blocked !== 'changefeed' || failover?.is !== 'changefeed-stopped')
    .map(({ blocked, ids }) => (blocked === 'writes' ? words.writes : say.words.subjects(blocked, ids)));
  if (victims.length === 0) return words.sentence(say.cause(first));
  return words[first.end === 'heal-delay' || first.end === 'capacity' ? 'slowed' : 'blocked'](
    say.cause(first),
    say.words.list(victims),
  );
}

function whereOf({ regions, leaders }: RootCause, say: Phrases): string | null {
  return regions === null || leaders.length === 0
    ? null
    : say.words.cause.leaders(say.stores(leaders), regionsOf(regions, say), leaders.length);
}

function regionsOf(regions: NonNullable<RootCause['regions']>, say: Phrases): string {
  return regions === 'all' ? say.words.allRegions : say.words.regions(regions);
}

function mechanismOf(cause: RootCause, say: Phrases): string | null {
  const { blocked, regions, captures, isRefusal } = cause;
  const words = say.words.cause;
  if (regions === null) return null;
  const where = whereOf(cause, say);
  if (blocked === 'writes')
    return say.sentences([
      where === null ? words.affected(say.keys(regions)) : words.sentence(where),
      isRefusal && words.noTimestamps,
    ]);
  const names = captures.map((capture) => say.named(capture));
  return say.sentences([
    where !== null && words.sentence(where),
    words.resolvedTs(regionsOf(regions, say), say.words.list(names)),
  ]);
}
