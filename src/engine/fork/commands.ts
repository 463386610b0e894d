import { isDeepEqual } from '../../base/deep-equal.ts';
import { actionStatement } from '../../model/actions/index.ts';
import type { ExplanationCard, ExplanationEvent } from '../../model/fork.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { recordsOfKind } from './evidence-finders.ts';

/** The kinds of events that a command produces directly, at the time of the command. */
const DIRECT_EFFECT_KINDS: readonly TraceKind[] = [
  'fault.began',
  'process.crashed',
  'process.paused',
  'process.resumed',
  'process.started',
];

/** Commands that stop several processes, so that one crash event in an explanation does not show all that they do. */
const OF_MANY = new Set<ScenarioCommand['do'] | undefined>(['killAz', 'disaster', 'rollingRestart']);

/**
 * Removes the trace records of faults, stops and starts whose commands are not needed to cause the violation, so that its explanation omits
 * them.
 */
export function withoutUnneededFaults(
  records: readonly TraceRecord[],
  commands: readonly ScenarioCommand[],
  kept: readonly number[],
): TraceRecord[] {
  const commandOf = commandsBehind(records, commands);
  return records.filter((record) => {
    const commandIndex = commandOf(record);
    return commandIndex === undefined || kept.includes(commandIndex);
  });
}

/** Returns the indexes of the commands that a violation needs but that no card of its explanation shows. */
export function commandsNotInExplanation(
  cards: readonly ExplanationCard[],
  records: readonly TraceRecord[],
  commands: readonly ScenarioCommand[],
  kept: readonly number[],
): number[] {
  const shownEvents = new Set<unknown>(cards.flatMap((card) => card.events));
  const shownRecords = records.filter(({ event }) => shownEvents.has(event));
  const onCards = [
    ...shownRecords.map(commandsBehind(records, commands)),
    ...ddlCommandIndexesOf(shownRecords, records, commands),
  ];
  const hasResultOnCard = (command: ScenarioCommand | undefined) =>
    command !== undefined &&
    cards.some((card) => card.events.some((event) => isResultOf(command, event, card.at)));
  const isOnCard = (place: number) => onCards.includes(place) && !OF_MANY.has(commands[place]?.do);
  return kept.filter((place) => !isOnCard(place) && !hasResultOnCard(commands[place]));
}

/**
 * Returns the indexes of the commands whose schema changes commit within `some`, a subset of the trace `records`. It relies on one table's
 * changes committing in the order of their commands.
 */
export function ddlCommandIndexesOf(
  some: readonly TraceRecord[],
  records: readonly TraceRecord[],
  commands: readonly ScenarioCommand[],
): number[] {
  return recordsOfKind(some, 'ddl.done').flatMap(({ n, event: { verb, table } }) => {
    const earlierDdls = recordsOfKind(records, 'ddl.done').filter(
      (each) => each.n < n && each.event.verb === verb && each.event.table === table,
    );
    const similarIndexes = commands.flatMap((each, i) =>
      isDeepEqual(actionStatement(each), ['do.ddl', verb, table]) ? i : [],
    );
    return similarIndexes[earlierDdls.length] ?? [];
  });
}

function isResultOf(command: ScenarioCommand, event: ExplanationEvent, at: SimTime): boolean {
  if (command.do === 'heal') return event.kind === 'fault.began' && event.id === command.id;
  if (at < command.at) return false;
  switch (command.do) {
    case 'splitRegion':
      return event.kind === 'region.split-proposed' && event.region === command.region;
    case 'mergeRegion':
      return event.kind === 'region.merge-committed' && event.source === command.region;
    case 'pauseChangefeed':
      return (
        event.kind === 'changefeed.state-changed' &&
        event.changefeed === command.changefeed &&
        event.state === 'stopped'
      );
    default:
      return false;
  }
}

/** Returns a function that gives the index of the command that directly produced a record, or undefined. */
function commandsBehind(records: readonly TraceRecord[], commands: readonly ScenarioCommand[]) {
  const commandIndexes = new Map(
    records.flatMap(({ item, event }) =>
      event.kind === 'command.applied' ? [[item, Number(event.id.slice(1)) - 1] as const] : [],
    ),
  );
  return ({ at, item, event }: TraceRecord): number | undefined => {
    if (!DIRECT_EFFECT_KINDS.includes(event.kind)) return undefined;
    // A process starts in a queue item of its own, so a restart command is matched by time and process.
    const restartIndex = commands.findIndex(
      (each) =>
        each.at === at &&
        each.do === 'restart' &&
        event.kind === 'process.started' &&
        each.process === event.process,
    );
    return commandIndexes.get(item) ?? (restartIndex < 0 ? undefined : restartIndex);
  };
}
