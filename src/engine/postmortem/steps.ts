import { currentWaitsOf, type WaiterWithCause } from '../../model/cause.ts';
import type { ActionKind } from '../../model/command.ts';
import type { Step } from '../../model/postmortem.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { isAlwaysFault, isRestartOf, isSameFault } from '../../scenario/actions/inverse.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { clientProcesses } from '../servers/clients.ts';
import type { IncidentRecorder } from './recorder.ts';

/** A command's part in an incident. A `routine` command, such as a schema change, only appears in the timeline. */
export type Role = 'fault' | 'response' | 'routine';

/** The kinds of command that are routine in a healthy cluster, but mitigations while something is blocked. */
const ROUTINE_MITIGATIONS: readonly ActionKind[] = [
  'createChangefeed',
  'removeChangefeed',
  'splitRegion',
  'setReads',
];
const ROUTINE_CHANGES: readonly ActionKind[] = [...ROUTINE_MITIGATIONS, 'mergeRegion', 'ddl', 'setLoad'];

/**
 * Returns the role of a command that is about to be carried out, given the commands that make up the incident. Returns null for one that a
 * report leaves out, such as a client's request.
 */
export function roleOf(
  command: ScenarioCommand,
  incident: readonly ScenarioCommand[],
  { recorded: { run }, outcome }: IncidentRecorder,
): Role | null {
  const waits = currentWaitsOf(outcome);
  const earlier = incident.filter(({ at }) => at < command.at);
  if (command.do === 'setLoad' && command.times < (run.schedule.load?.times ?? 1) && earlier.length > 0)
    return 'response';
  if (!incident.includes(command)) {
    const isDrop = command.do === 'sql' && /^\s*(?:drop|alter)\b/i.test(command.text);
    const isMitigation = isDrop || ROUTINE_MITIGATIONS.includes(command.do);
    if (isMitigation && waits.length > 0 && earlier.length > 0) return 'response';
    return isDrop || ROUTINE_CHANGES.includes(command.do) ? 'routine' : null;
  }
  if (command.do === 'slowView') return speedsUp(command, earlier) ? 'response' : 'fault';
  if (command.do !== 'kill') return isAlwaysFault(command) ? 'fault' : 'response';
  if (clientProcesses(run.world).some(({ id }) => id === command.process)) return 'fault';
  return isKillOfOperator(command, incident, waits, run.watch.thresholds.electionUs) ? 'response' : 'fault';
}

function speedsUp(
  { view, rowUs }: Extract<ScenarioCommand, { do: 'slowView' }>,
  earlier: readonly ScenarioCommand[],
): boolean {
  const before = earlier.findLast((each) => each.do === 'slowView' && each.view === view);
  return before?.do === 'slowView' && before.rowUs > rowUs;
}

/** A kill is an operator's attempt if its process is at the root of a wait, or if it is half of a quick restart that is no crash loop. */
function isKillOfOperator(
  kill: Extract<ScenarioCommand, { do: 'kill' }>,
  incident: readonly ScenarioCommand[],
  waits: readonly WaiterWithCause[],
  electionUs: number,
): boolean {
  if (waits.length === 0 || incident.some((other) => other.at < kill.at && isSameFault(other, kill)))
    return false;
  return (
    waits.some(({ cause }) => cause.who.includes(kill.process)) ||
    incident.some(
      (other) => isRestartOf(kill, other) && other.at >= kill.at && other.at - kill.at < electionUs,
    )
  );
}

/** Returns the commands with a role that the run has carried out, each with what the trace says that it did. */
export function stepsOf(
  records: readonly TraceRecord[],
  commands: readonly ScenarioCommand[],
  roles: ReadonlyMap<ScenarioCommand, Role>,
): Step[] {
  return records.flatMap(({ at, event }, i) => {
    const command = event.kind === 'command.applied' ? commandWithId(event.id, commands) : undefined;
    if (event.kind !== 'command.applied' || command === undefined || !roles.has(command)) return [];
    const next = records[i + 1];
    const effect = next?.at === at && (command.do === 'fault' || command.do === 'heal') ? next.event : null;
    const says = effect?.kind === 'fault.began' || effect?.kind === 'fault.healed' ? effect.says : event.says;
    return { command, says, isFault: roles.get(command) === 'fault' };
  });
}

/** Returns the command with the ID that the trace gives it, such as `c3` for the third. */
export function commandWithId(id: string, commands: readonly ScenarioCommand[]): ScenarioCommand | undefined {
  return commands[Number(id.slice(1)) - 1];
}
