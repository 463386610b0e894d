import { reverseChangefeedId } from '../../model/recovery.ts';
import { DEFAULT_SINK, writesToTikv } from '../../model/sink-uri.ts';
import type { ScenarioDoc } from './document.ts';
import { LIMITS } from './limits.ts';
import { parseAction } from '../actions/parse-action.ts';
import { didYouMean } from '../nearest-spelling.ts';
import { RULE_IDS, RULES } from '../rules/index.ts';
import { expectedError, firstDuplicate, pathText } from './path-text.ts';
import { pictureFieldsProblem } from './schema-picture.ts';
import { clusterProblemOf } from './validate-cluster.ts';
import { workloadKeyCount, workloadProblem } from '../workloads/index.ts';
import { runsOnUpstreamCluster } from '../workloads/traits.ts';
import { resolveStreams } from './validate-streaming.ts';

/** Checks what the schema cannot: references, orderings and sums. Returns the first problem as one line, or null. */
export function validate(scenario: ScenarioDoc): string | null {
  const streams = resolveStreams(scenario);
  return (
    clusterProblemOf(scenario) ??
    (streams.ok ? null : streams.error) ??
    validateBdr(scenario) ??
    validateConfig(scenario) ??
    validateRun(scenario)
  );
}

/** Checks BDR mode: both directions must carry all tables from the start, and nothing else may write to the downstream cluster. */
function validateBdr({ cluster: { changefeeds }, workload }: ScenarioDoc): string | null {
  const index = changefeeds.findIndex(({ bdrMode }) => bdrMode === true);
  const changefeed = changefeeds[index];
  if (changefeed === undefined) {
    const invalidWorkloadIndex = workload.findIndex((spec) => !runsOnUpstreamCluster(spec));
    return invalidWorkloadIndex < 0
      ? null
      : expectedError(
          ['workload', invalidWorkloadIndex, 'cluster'],
          'upstream, or a changefeed with bdrMode',
          'recovery',
        );
  }
  for (const field of [
    'atUs',
    'after',
    'startKey',
    'endKey',
    'targetTs',
    'redo',
    'syncpointIntervalUs',
  ] as const)
    if (changefeed[field] !== undefined && changefeed[field] !== '' && changefeed[field] !== 0)
      return expectedError(['cluster', 'changefeeds', index, field], 'none with bdrMode', changefeed[field]);
  for (const [i, { id, sink = DEFAULT_SINK }] of changefeeds.entries()) {
    if (id === reverseChangefeedId(changefeed.id))
      return expectedError(['cluster', 'changefeeds', i, 'id'], 'a unique ID', id);
    if (writesToTikv(sink) !== (i === index))
      return expectedError(
        ['cluster', 'changefeeds', i, 'sink'],
        'the downstream cluster for the one changefeed with bdrMode, and for no other',
        sink,
      );
  }
  return null;
}

function validateConfig(scenario: ScenarioDoc): string | null {
  const { raft, causalTs, cdc, client } = scenario.config;
  if (raft.heartbeatTicks >= raft.electionTicks) {
    return expectedError(
      ['config', 'raft', 'heartbeatTicks'],
      `less than electionTicks (${raft.electionTicks})`,
      raft.heartbeatTicks,
    );
  }
  const electionTimeoutUs = raft.electionTicks * raft.tickUs;
  if (raft.leaderLeaseUs >= electionTimeoutUs) {
    return expectedError(
      ['config', 'raft', 'leaderLeaseUs'],
      `less than the shortest election timeout (${electionTimeoutUs} µs)`,
      raft.leaderLeaseUs,
    );
  }
  if (causalTs.batchMin > causalTs.batchMax) {
    return expectedError(
      ['config', 'causalTs', 'batchMin'],
      `at most batchMax (${causalTs.batchMax})`,
      causalTs.batchMin,
    );
  }
  if (!causalTs.cache && causalTs.generation === 'batch-tso' && cdc.checkLeader === 'beforeMinTs') {
    return expectedError(
      ['config', 'causalTs', 'cache'],
      'true, since checkLeader=beforeMinTs takes its timestamp from the cache',
      false,
    );
  }
  if (client.backoffBaseUs > client.backoffCapUs) {
    return expectedError(
      ['config', 'client', 'backoffBaseUs'],
      `at most backoffCapUs (${client.backoffCapUs})`,
      client.backoffBaseUs,
    );
  }
  return null;
}

function validateRun(scenario: ScenarioDoc): string | null {
  for (const [i, rule] of scenario.rules.off.entries()) {
    if (!RULE_IDS.includes(rule))
      return `${expectedError(['rules', 'off', i], 'the ID of a rule', rule)}${didYouMean(rule, RULE_IDS)}`;
  }
  const offByDefaultRuleIds = RULES.filter((entry) => entry.initially === 'off').map((entry) => entry.id);
  for (const [i, rule] of (scenario.rules.on ?? []).entries()) {
    if (!offByDefaultRuleIds.includes(rule))
      return `${expectedError(['rules', 'on', i], 'the ID of a rule that is disabled by default', rule)}${didYouMean(rule, offByDefaultRuleIds)}`;
  }
  const duplicateWorkload = firstDuplicate(scenario.workload.map((entry) => entry.id));
  if (duplicateWorkload >= 0)
    return expectedError(
      ['workload', duplicateWorkload, 'id'],
      'a unique ID',
      scenario.workload[duplicateWorkload]?.id,
    );
  let keys = 0;
  for (const [i, entry] of scenario.workload.entries()) {
    keys += workloadKeyCount(entry);
    if (keys > LIMITS.keysTotal)
      return expectedError(
        ['workload', i, 'keys'],
        `at most ${LIMITS.keysTotal} keys in total across all threads and workloads`,
        keys,
      );
    const problem = workloadProblem(entry, scenario);
    if (problem !== null) return expectedError(['workload', i, problem.field], problem.expected, problem.got);
  }
  return validateCaptions(scenario);
}

function validateCaptions(scenario: ScenarioDoc): string | null {
  const duplicateBeat = firstDuplicate(scenario.beats.map((beat) => beat.id));
  if (duplicateBeat >= 0)
    return expectedError(['beats', duplicateBeat, 'id'], 'a unique ID', scenario.beats[duplicateBeat]?.id);
  for (const [i, beat] of scenario.beats.entries()) {
    const action = beat.tryNext === undefined ? null : parseAction(beat.tryNext);
    if (action !== null && !action.ok) return `${pathText(['beats', i, 'tryNext'])}: ${action.error}`;
    const { picture, slowMotion } = beat;
    const problem = picture === undefined ? null : pictureFieldsProblem(picture, ['beats', i, 'picture']);
    if (problem !== null) return problem;
    if (slowMotion !== undefined && slowMotion.to <= slowMotion.from)
      return expectedError(['beats', i, 'slowMotion', 'to'], 'a time after from', slowMotion.to);
  }
  return null;
}
