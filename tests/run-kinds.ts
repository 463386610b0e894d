import { changedScenario } from '../src/engine/outcome/testing.ts';
import { storyOf } from '../src/engine/testing.ts';
import type { TimeRange } from '../src/model/range.ts';
import { US_PER_S } from '../src/model/time.ts';
import type { ScenarioDoc } from '../src/scenario/document/document.ts';
import { parseScenario } from '../src/scenario/document/parse.ts';
import { DOCUMENT_VERSION } from '../src/scenario/document/upgrades.ts';
import { withTimers } from '../src/scenario/document/with-timers.ts';

/**
 * The kinds of run that users bring. A tool that shows or measures a run is tested against all of them, and not only against the runs that
 * it was built for: `test.each(RUN_KINDS)('… in $name', ({ scenario }) => …)`.
 */

export interface RunKind {
  readonly name: string;
  readonly scenario: ScenarioDoc;
  /** The part of the run in which its load flows and what is typical of its kind happens. */
  readonly busy: TimeRange;
}

function documentOf(fields: object): ScenarioDoc {
  const parsed = parseScenario({ v: DOCUMENT_VERSION, id: 'mine', ...fields });
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

const kind = <Name extends string>(name: Name, scenario: ScenarioDoc, fromS: number, toS: number) => ({
  name,
  scenario,
  busy: { from: fromS * US_PER_S, to: toS * US_PER_S },
});

export const RUN_KINDS = [
  kind('the first screen', storyOf('a-store-dies'), 1, 9),
  kind('the first screen on production timers', withTimers(storyOf('a-store-dies'), 'real'), 9, 20),
  kind('a bank with conflicts', storyOf('txn-bank'), 0.5, 3.5),
  // Each transfer locks the payer first, so two that go opposite ways can deadlock.
  kind(
    'a bank with deadlocks',
    changedScenario(
      storyOf('txn-bank'),
      [],
      ['workload.mode=pessimistic', 'workload.accounts=2', 'workload.threads=4', 'workload.balance=10000'],
    ),
    0.5,
    3.5,
  ),
  kind('transactions sent statement by statement', storyOf('txn-deadlock'), 0.5, 4),
  // It has production timers, so the election after the kill takes 10 to 20 s.
  kind(
    'a document with only defaults',
    documentOf({
      cluster: { splitKeys: ['h', 'p'] },
      workload: [{ kind: 'mixed', id: 'load', threads: 4, thinkUs: '200ms' }],
      commands: [{ at: '5s', do: 'kill', process: 'store-1' }],
    }),
    1,
    25,
  ),
  kind('100 Regions on nine stores', storyOf('large'), 0.5, 4),
  kind('readers across zones', storyOf('reads-three-ways'), 1, 8),
  kind('a disaster recovery', storyOf('dr-undo'), 1, 10),
  kind('streaming views', storyOf('ckpt-whole-way'), 1, 10),
  kind('follower replication', storyOf('fr-vs-leader'), 0.6, 3),
] as const satisfies readonly RunKind[];

export type RunKindName = (typeof RUN_KINDS)[number]['name'];
