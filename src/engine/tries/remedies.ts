import { ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import type { Remedy, Suspect, Trouble } from '../../model/actions/remedy.ts';
import { orThrow } from '../../model/arguments.ts';
import { rootCausesOf, type WaiterWithCause } from '../../model/cause.ts';
import type { Action } from '../../model/command.ts';
import type { ProcessId } from '../../model/ids.ts';
import { storeOptionIn } from '../../model/settings/store-options.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { whyActionIsImpossible, whyUserActionIsRefused } from '../actions/index.ts';
import type { Run } from '../run/run.ts';
import { cdcOwner } from '../servers/captures.ts';
import { pdLeader } from '../servers/pd.ts';
import { storeActor, storeIds, storeProcess } from '../servers/stores.ts';

const REMEDIES_MAX = 8;

/** Returns the commands of each remedy that some action offers for these waits, and that the run accepts now. The gentlest come first. */
export function remediesFor(waits: readonly WaiterWithCause[], run: Run): ScenarioCommand[][] {
  const { world, schedule, scenario } = run;
  const state = schedule.preconditionState(scenario, world);
  const isAccepted = (action: Action) =>
    (whyActionIsImpossible(action, state) ?? whyUserActionIsRefused(action, state)) === null;
  const down = [...world.allProcesses()].flatMap(({ id, kind }) =>
    kind !== 'client' && isAccepted({ do: 'restart', process: id }) ? id : [],
  );
  const offered = waits
    .flatMap((wait) => troublesOf(wait, down, run))
    .flatMap((trouble) =>
      Object.values(ACTION_DECLARATIONS).flatMap(({ remedies }) => remedies?.(trouble) ?? []),
    );
  const kills = (commands: readonly ScenarioCommand[]) => Number(commands[0]?.do === 'kill');
  return [...new Map(offered.map((remedy) => [remedy.join(), remedy])).values()]
    .map((remedy) => commandsOf(remedy, run))
    .filter((commands) => commands.every((each) => each.at > world.now || isAccepted(each)))
    .sort((a, b) => kills(a) - kills(b))
    .slice(0, REMEDIES_MAX);
}

function commandsOf(remedy: Remedy, { world, watch }: Run): ScenarioCommand[] {
  let at = world.now;
  return remedy.flatMap((step) => {
    if (typeof step === 'string') return { at, ...orThrow(parseAction(step)) };
    at += Math.round(step * watch.thresholds.electionUs);
    return [];
  });
}

function troublesOf({ what, cause }: WaiterWithCause, down: readonly ProcessId[], run: Run): Trouble[] {
  const { world, schedule } = run;
  const suspects = cause.who.filter((id) => world.hasProcess(id)).map((id) => suspectOf(id, run));
  const changefeed = what[0] === 'waiter.changefeed' ? what[1] : null;
  const askedAt = (id: string) => schedule.askedAt.get(id) ?? 0;
  const newerChangefeeds = [...schedule.askedAt.keys()].filter(
    (id) => changefeed !== null && askedAt(id) > askedAt(changefeed),
  );
  return rootCausesOf(cause).flatMap(([kind]) =>
    (suspects.length > 0 ? suspects : [null]).map((suspect) => ({
      cause: kind,
      suspect,
      down,
      changefeed,
      newerChangefeeds,
    })),
  );
}

function suspectOf(process: ProcessId, { world }: Run): Suspect {
  const { kind, zone, health } = world.process(process);
  return {
    ...{ process, zone, health: health === 'up' || health === 'paused' ? health : 'down' },
    kind: kind === 'store' || kind === 'capture' || kind === 'pd' ? kind : 'other',
    store: storeIds(world).find((id) => storeProcess(id, world) === process) ?? null,
    settingOf: (option) => storeOptionIn(storeActor(world.process(process)).config, option),
    leads: process === cdcOwner(world) || process === pdLeader(world),
  };
}
