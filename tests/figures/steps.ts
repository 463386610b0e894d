import type { EngineCore } from '../../src/engine/core.ts';
import type { TraceEvent, TraceKind, TraceRecord } from '../../src/model/trace.ts';
import type { ProtocolStep } from '../../src/ui/narration/command-data.ts';

/** Judges the steps under the sentence. A promised one needs a rule or an exemption. */

/** Whether an event is the step. `named` is the number in its words, if they have one. */
type Rule = (event: TraceEvent, named: string | undefined) => boolean;

const is =
  (...kinds: TraceKind[]): Rule =>
  ({ kind }) =>
    kinds.includes(kind);
const becomes =
  (...roles: string[]): Rule =>
  (event, store) =>
    event.kind === 'raft.role-changed' &&
    roles.includes(event.role) &&
    event.store === Number(store ?? event.store);
const updates =
  (reason: string): Rule =>
  (event, store) =>
    event.kind === 'region.updated' &&
    event.reason === reason &&
    event.store === Number(store ?? event.store);

const RULES: readonly (readonly [RegExp, Rule])[] = [
  [/^(?:a follower|store (\d+)) times out$/, becomes('pre-candidate', 'candidate')],
  [/^it requests votes$/, becomes('candidate')],
  [/^(?:it becomes leader|election in the new Region|Region \d+ elects store (\d+))$/, becomes('leader')],
  [/^writes resume$/, is('client.acked', 'txn.committed', 'txn.aborted')],
  [/^it (accepts writes|flushes its TSO cache)$/, is('ts.synced', 'ts.led')],
  [
    /^its HLC jumps past the Region’s max ts$/,
    (event) => event.kind === 'ts.led' && event.clock === event.maxTs + 1,
  ],
  [/^its HLC is past the Region’s max ts$/, (event) => event.kind === 'ts.led' && event.clock > event.maxTs],
  [
    /^its HLC stays below the Region’s max ts$/,
    (event) => event.kind === 'ts.led' && event.clock <= event.maxTs,
  ],
  [/^committed in Raft$/, is('raft.committed', 'client.acked')],
  [/^MsgTimeoutNow$/, is('raft.transfer-started')],
  [/^proposed$/, is('region.split-proposed')],
  [/^applied(?: on store (\d+))?$/, updates('split-new')],
  [/^Region \d+ is merging$/, updates('prepare-merge')],
  [/^merge committed$/, is('region.merge-committed')],
  [/^CDC resubscribes$| scans? the rows$/, is('cdc.initialized')],
  [/^its lease expires$/, is('etcd.lease-expired', 'capture.gone')],
  [/ spans? resumes?$/, (event) => event.kind === 'span.state-changed' && event.to === 'Replicating'],
  [/^it registers$/, is('capture.registered')],
  [/ is the PD leader$/, is('pd.elected')],
  [/ is the owner$/, is('owner.elected')],
  [/ views? restarts?$/, is('stream.restarting')],
  [/^running again$/, is('stream.running')],
  [/^it commits$/, is('stream.committed')],
  [/^barriers queue in front of it$/, is('stream.injected')],
  [/^downstream is consistent$/, is('recovery.ended')],
  [
    /^(acknowledged|start ts from PD|locked|committed|rolled back)$/,
    is('client.acked', 'client.answered', 'stream.answered'),
  ],
  [/^replicated$/, is('sink.wrote')],
  [/^checkpointed$/, is('changefeed.checkpoint')],
];

const EXEMPTIONS: readonly (readonly [RegExp, reason: string])[] = [
  [/^caught up$/, 'It compares the lags of two runs, so no record of either marks it.'],
  [
    /^(ts assigned|new timestamp|on .*disks?|resolved)$/,
    'They lie before “acknowledged” and “replicated”, which have rules.',
  ],
];

/** The page cannot foresee that PD gives an operator up, or what the script does next. Either releases it from its promises. */
const releases = is('pd.operator-cancelled', 'command.applied');

function ruleOf({ words }: ProtocolStep): ((event: TraceEvent) => boolean) | undefined {
  const found = RULES.find(([pattern]) => pattern.test(words));
  const named = found?.[0].exec(words)?.[1];
  return found && ((event) => found[1](event, named));
}

/** A finished step with a rule has its record at its very moment. */
export function wrongSteps(
  steps: readonly ProtocolStep[],
  records: readonly TraceRecord[],
  now: number,
): string[] {
  return steps.flatMap((step) => {
    const rule = ruleOf(step);
    if (rule === undefined || step.at === null || step.at > now) return [];
    return records.some(({ at, event }) => at === step.at && rule(event))
      ? []
      : `not in the trace at ${step.at}: ${step.words}`;
  });
}

/** Plays on without a click. */
export function brokenPromises(engine: EngineCore, steps: readonly ProtocolStep[]): string[] {
  let open = steps.filter(
    ({ at, words, isObstacle }) =>
      at === null && isObstacle !== true && !EXEMPTIONS.some(([pattern]) => pattern.test(words)),
  );
  const unknown = open.filter((step) => ruleOf(step) === undefined);
  if (unknown.length > 0)
    return unknown.map(({ words }) => `the step “${words}” has neither a rule nor an exemption`);
  const { at: from, doc } = engine;
  const electionUs = doc.config.raft.electionTicks * doc.config.raft.tickUs;
  engine.observe({
    onRecord: ({ event }) => {
      open = releases(event, undefined) ? [] : open.filter((step) => ruleOf(step)?.(event) === false);
    },
  });
  for (let i = 1; i <= 100 && open.length > 0; i++) engine.advance(from + (i * electionUs) / 5);
  return open.map(({ words }) => `never came: ${words}`);
}
