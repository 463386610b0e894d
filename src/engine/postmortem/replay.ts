import { assert } from '../../base/assert.ts';
import type { SimTime } from '../../model/time.ts';
import { settleTimeUs } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { incidentCommandsOf, referenceOf } from '../../scenario/document/incident.ts';
import { skippedWaitsOf } from '../../scenario/document/load-pause.ts';
import type { PostmortemRequest } from '../../scenario/write-up/source.ts';
import { startRun } from '../run/start.ts';
import { RecordedRun } from '../tries/recorded-run.ts';
import type { IncidentRecorder } from './recorder.ts';
import { roleOf, type Role } from './steps.ts';

/** The most copies of the run that are kept for reruns without a response. Those of the latest responses are kept. */
const SNAPSHOTS_MAX = 6;

/** Plays the run, and stops before each command to find its role and to keep the copies from which the other runs start. */
export function* play(recorder: IncidentRecorder, toggled: PostmortemRequest['toggled'], until: SimTime) {
  const { recorded } = recorder;
  const { scenario } = recorded.run;
  const skipping = new Set(skippedWaitsOf(scenario).flatMap(({ commands }) => commands));
  const incident = incidentCommandsOf(scenario, toggled).filter((command) => !skipping.has(command));
  const roles = new Map<ScenarioCommand, Role>();
  const snapshots = new Map<SimTime, RecordedRun>();
  let beforeIncident: RecordedRun | null = null;
  for (const command of scenario.commands.filter((each) => each.at <= until && !skipping.has(each))) {
    if (command.at > 0) yield* recorded.playTo(command.at - 1);
    if (recorded.run.state !== 'running') break;
    const role = roleOf(command, incident, recorder);
    if (role !== null) roles.set(command, role);
    if (command === incident[0]) beforeIncident = recorded.fork(scenario);
    else if (role === 'response' && !snapshots.has(command.at))
      snapshots.set(command.at, recorded.fork(scenario));
    if (snapshots.size > SNAPSHOTS_MAX) snapshots.delete(Math.min(...snapshots.keys()));
  }
  yield* recorded.playTo(until);
  recorder.finish();
  return { roles, snapshots, beforeIncident };
}

/** Plays the run without the incident. It ends early in a skipped wait that no fault follows, since it would only repeat itself. */
export function* playReference(
  { run }: RecordedRun,
  beforeIncident: RecordedRun | null,
  toggled: PostmortemRequest['toggled'],
  roles: ReadonlyMap<ScenarioCommand, Role>,
): Generator<SimTime, RecordedRun> {
  const { scenario } = run;
  const document = { ...referenceOf(scenario, toggled), stopOnViolation: false };
  // A disabled safety rule is part of the incident from time 0 on, so the run without the incident must then start from scratch.
  const reference =
    beforeIncident !== null && scenario.rules.off.length === 0
      ? beforeIncident.fork(document)
      : startAnew(document, run.watch.memory.budget);
  const lastChangeAt = Math.max(
    reference.run.world.now,
    ...[...roles].flatMap(([{ at }, role]) => (role === 'response' ? [] : at)),
  );
  const skip = skippedWaitsOf(scenario).find(({ from }) => from >= lastChangeAt);
  reference.watchClosely();
  yield* reference.playTo(Math.min(run.world.now, (skip?.from ?? Infinity) + settleTimeUs(scenario.config)));
  return reference;
}

function startAnew(scenario: ScenarioDoc, memoryBytes: number): RecordedRun {
  const run = startRun(scenario, false, memoryBytes);
  assert(run.ok, 'a cluster that was built before cannot be built again');
  return new RecordedRun(run.value);
}
