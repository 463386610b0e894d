import { must } from '../../base/assert.ts';
import type { Failover, Incident, Postmortem, RootCause } from '../../model/postmortem.ts';
import { capitalized } from '../../model/words/capitalized.ts';
import { strong, type Block } from './blocks.ts';
import type { Phrases } from './phrases.ts';

export function rootCauseBlocksOf({ data, followUps }: Postmortem, say: Phrases): Block[] {
  const words = say.words.cause;
  const { rules } = say.source.scenario;
  const violation =
    data.violations.length > 0 &&
    say.sentences([
      rules.off.length > 0 &&
        words.rulesOff(rules.off.map((rule) => words.rule(rule, say.source.language.describeRule(rule)))),
      data.possibleCauses.length > 0 && words.gaveUp(data.possibleCauses.map((says) => say.tell(says))),
      words.seeViolation,
    ]);
  const scaleIns = followUps.flatMap((each) =>
    each.is === 'scale-in' && each.obstacle !== null
      ? words.scaleIn(say.stores(each.stores), say.tell(each.obstacle))
      : [],
  );
  const others = [...(violation === false ? [] : [violation]), ...scaleIns];
  const causesOf = (incident: Incident): readonly Block[] => {
    if (incident.causes.length > 0) return causeBlocksOf(incident, say);
    if (incident.recovery.is !== 'unaffected') return [{ is: 'paragraph', text: words.unknown }];
    return others.length === 0 ? [{ is: 'paragraph', text: words.nothingBlocked }] : [];
  };
  return [...others.map((text) => ({ is: 'paragraph', text }) as const), ...say.perIncident(causesOf)];
}

/**
 * Returns the sentences on an incident's main causes, in the order in which they began. Writes, readers, changefeeds and views each have
 * one, together with any fault that struck before it.
 */
export function briefCausesOf({ causes }: Incident, say: Phrases): string {
  const words = say.words.cause;
  const main = causes.filter((cause) => {
    const longest = must(
      causes.find(({ blocked }) => blocked === cause.blocked),
      'a cause',
    );
    return cause === longest || (cause.step !== null && cause.since < longest.since);
  });
  const groups = [...Map.groupBy(inOrder(main), (cause) => say.cause(cause)).values()];
  return say.sentences(
    groups.flatMap((same, i) => {
      const first = must(same[0], 'a cause');
      // A later fault that blocks the same things need not name them again.
      const isSequel =
        first.step !== null &&
        same.every((cause) =>
          groups[i - 1]?.some(
            ({ blocked, ids, since }) =>
              blocked === cause.blocked && ids.join() === cause.ids.join() && since < cause.since,
          ),
        );
      const where = same.map((cause) => whereOf(cause, say)).find(Boolean);
      const lacks = (majority: Failover['is']) => same.some(({ failover }) => failover?.is === majority);
      return [
        isSequel ? words.blockedLater(say.cause(first)) : headingOf(same, say),
        typeof where === 'string' && say.words.sentence(where),
        lacks('no-pd-majority') && words.pdQuorumLost,
        lacks('no-majority') && words.quorumLost,
      ];
    }),
  );
}

function inOrder(causes: readonly RootCause[]): RootCause[] {
  return causes.toSorted((a, b) => a.since - b.since);
}

/** Returns the mechanism of each cause: what it blocked and how, why no failover ended it, and its chain of waits. */
function causeBlocksOf({ causes }: Incident, say: Phrases): Block[] {
  const words = say.words.cause;
  const explained = new Set<string>();
  const once = (sentence: string | null) => {
    if (sentence === null || explained.has(sentence)) return null;
    explained.add(sentence);
    return sentence;
  };
  return inOrder(causes).flatMap((cause): Block[] => {
    const { step, failover, chain, stoppedEarlier } = cause;
    const heading = capitalized(headingOf([cause], say));
    const why =
      failover &&
      ('timeoutUs' in failover
        ? words.waitedFor[failover.is](say.duration(failover.timeoutUs), say.duration(2 * failover.timeoutUs))
        : words.noFailover[failover.is]);
    const text = say.sentences([
      step !== null && !step.isFault && words.byOperator(say.action(step), say.time(step.command.at)),
      stoppedEarlier.length > 0 && words.stoppedEarlier(say.processes(stoppedEarlier)),
      mechanismOf(cause, say),
      once(cause.blocked === 'changefeed' && cause.regions !== null ? words.checkpointRule : null),
      once(why),
      once(
        cause.captures.length > 0 && failover?.is === 'leader-kept' ? words.captureKept(say.cdcSystem) : null,
      ),
    ]);
    const links = chain.map((link) => say.tell(link));
    return [
      { is: 'paragraph', text: [strong(heading), ...(text === '' ? [] : [' ', text])] },
      ...(chain.length > 1 ? [{ is: 'note', text: words.chain(links, say.cause(cause)) } as const] : []),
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
  if (victims.length === 0) return say.words.sentence(say.cause(first));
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
  const { blocked, regions, captures, isRefusal, remaining, idleRegions, leaders } = cause;
  const words = say.words.cause;
  if (regions === null) return null;
  const where = whereOf(cause, say);
  if (blocked === 'writes')
    return say.sentences([
      where === null ? words.affected(say.keys(regions)) : say.words.sentence(where),
      where !== null &&
        idleRegions !== null &&
        words.idle(say.stores(leaders), say.words.regions(idleRegions), leaders.length),
      isRefusal && words.noTimestamps,
    ]);
  return say.sentences([
    where !== null && say.words.sentence(where),
    words.resolvedTs(regionsOf(regions, say), say.processes(captures)),
    remaining && words.remaining(say.time(remaining.at), say.words.regions(remaining.regions)),
  ]);
}
