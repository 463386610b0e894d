import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Subject } from './subject.ts';

/** Stories about lines of a Raft log. */
const LOGS: ReadonlySet<string> = new Set([
  'ack-before-disk',
  'fr-own-ack',
  'incomplete-log',
  'joint-halves',
  'old-term-entry',
]);
/** Stories about where the load is: leaders show what they are asked. */
const HEATED: ReadonlySet<string> = new Set(['balance', 'fr-vs-leader', 'hot-region', 'ycsb-a']);
/** Stories about resolved timestamps whose captions seldom name them. */
const TIDES: ReadonlySet<string> = new Set([
  'h3-flush-too-early',
  'h4b-stamped-then-deposed',
  'h8-lock-after-ts',
  'merge-resolved-ts',
  'one-lock-holds-all',
  'resolved-ts',
  'split-behind-leader',
  'stale-leader',
]);
/** Stories about what has arrived in the second cluster. */
const COPIES = /^(rawkv-case-[12]|br-|both-directions|two-feeds|collected-too-early|old-observation)/;

/** A subject that is drawn from the present frame, without records. */
export type Present = 'tide' | 'sinks' | 'traffic';

export function presentFor({ id, title, beats, cluster }: ScenarioDoc): Present | null {
  if (id.startsWith('fr-') && !LOGS.has(id)) return 'traffic';
  if (TIDES.has(id)) return 'tide';
  if (COPIES.test(id) || cluster.changefeeds.some(({ sink = '' }) => /^(kafka|s3|mysql):/.test(sink)))
    return 'sinks';
  const ofTide = [title, ...beats.map(({ caption }) => caption)].filter((words) =>
    /resolved ts|\btide\b|water\b/.test(words),
  );
  return cluster.captures.length > 0 && ofTide.length * 3 >= Math.max(1, beats.length) ? 'tide' : null;
}

/** What takes the map's place in the story view; null: the cluster itself is the subject. */
export function subjectFor(doc: ScenarioDoc): Subject | null {
  const { id, workload, commands, cluster } = doc;
  if (cluster.streaming !== undefined || presentFor(doc) !== null) return null;
  if (LOGS.has(id)) return { is: 'log', region: 1, line: null };
  if (workload.length > 0 && workload.every(({ kind }) => kind === 'bank')) return { is: 'accounts' };
  if (id === 'h9-cas-order') return { is: 'key', key: 'aa-t000k0000' };
  const asked = commands.find((command) => command.do === 'put' || command.do === 'get');
  if (asked === undefined || !('key' in asked)) return null;
  return { is: 'key', key: String(asked.key) };
}

export function isHeated({ id }: ScenarioDoc): boolean {
  return HEATED.has(id);
}

/** The story's captions speak of PD, so the stage shows its members. */
export function speaksOfPd({ beats }: ScenarioDoc): boolean {
  return beats.some(({ caption }) => /\bPD\b/.test(caption));
}
