import type { TraceKind } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rowOf } from '../../scenario/library/catalogue.ts';
import type { StoryId } from '../../scenario/library/catalogue.ts';
import { subjectIdOf } from '../../scenario/library/subject-of.ts';
import type { HistoriesSubject } from './histories.ts';
import { ANSWER_KINDS, CLIENT_KINDS, kindsFor, MERGE_KINDS } from './kinds.ts';
import type { Subject } from './subject.ts';

/** Stories about where the load is: leaders show what they are asked. */
const HEATED: ReadonlySet<string> = new Set<StoryId>(['balance', 'hot-region', 'ycsb-a']);

/** What a document is about. Two histories would give a chapter's answer away. */
export function subjectFor(scenario: ScenarioDoc, hidesAnswer = false): Subject {
  const is = subjectIdOf(scenario);
  if (is === 'log') return { is, region: 1, line: null };
  if (is === 'clocks') return { is, key: keyOf(scenario) };
  if (is === 'copies') return { is, isCounted: scenario.workload.some(({ kind }) => kind === 'counter') };
  if (is !== 'histories' && is !== 'accounts') return { is };
  return (
    (hidesAnswer || rowOf(scenario.id)?.subject === 'accounts' ? null : historiesOf(scenario)) ?? {
      is: 'accounts',
    }
  );
}

/** Null without syncpoints. */
function historiesOf({ cluster, workload }: ScenarioDoc): HistoriesSubject | null {
  const intervalUs = cluster.changefeeds.find(
    (each) => each.syncpointIntervalUs !== undefined,
  )?.syncpointIntervalUs;
  if (intervalUs === undefined) return null;
  const [bank, other] = workload.filter((spec) => spec.kind === 'bank');
  return {
    is: 'histories',
    intervalUs,
    bank:
      bank === undefined || other !== undefined
        ? null
        : { accounts: bank.accounts, sum: bank.accounts * bank.balance },
  };
}

/** The stage draws the cluster, the tide and a log itself, and views have a board of their own. */
export function hasPicture({ is }: Subject): boolean {
  return is !== 'cluster' && is !== 'tide' && is !== 'log' && is !== 'views';
}

/** The records that the engine must keep from the beginning on. Accounts are too busy for that; recent transactions tell their balances. */
export function kindsToKeep(scenario: ScenarioDoc): readonly TraceKind[] {
  const subject = subjectFor(scenario);
  const own = subject.is === 'accounts' ? [] : kindsFor(subject);
  const isOfRegions = rowOf(scenario.id)?.topic === 'regions';
  // The result of a counter workload, and of a script that reads, compares reads with the last write.
  const comparesReads =
    scenario.workload.some(({ kind }) => kind === 'counter') || (isOfRegions && keyReadIn(scenario) !== null);
  return [
    ...own,
    ...(comparesReads ? CLIENT_KINDS : []),
    ...(isOfRegions ? MERGE_KINDS : []),
    ...(ANSWER_KINDS[scenario.id] ?? []),
  ];
}

/** The key of the script's last get. */
export function keyReadIn({ commands }: ScenarioDoc): string | null {
  return commands.flatMap((command) => (command.do === 'get' ? command.key : [])).at(-1) ?? null;
}

/** The key of the script's first put or get. */
function keyOf({ commands }: ScenarioDoc): string | null {
  const asked = commands.find((command) => command.do === 'put' || command.do === 'get');
  return asked === undefined || !('key' in asked) ? null : String(asked.key);
}

export function isHeated({ id }: ScenarioDoc): boolean {
  return HEATED.has(id);
}

/** The story's captions speak of PD, so the stage shows its members. */
export function speaksOfPd({ beats }: ScenarioDoc): boolean {
  return beats.some(({ caption }) => /\bPD\b/.test(caption));
}
