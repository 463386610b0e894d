// @module-tag long

import { readFileSync } from 'node:fs';
import { env } from 'node:process';
import { expect, test } from 'vitest';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { parseScenarioText } from '../../scenario/document/parse.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { RunWithRuleSwitch } from '../fork/trial.ts';

/**
 * `npm run clones`: plays scenarios, and compares the servers and checks with their clones, field by field. A field is seen to be forgotten
 * only once it differs from its initial value, so `SCENARIO=FILE` (or a story's id) plays one that uses it, to its end.
 */

/** Stories that together have every kind of server. */
const STORIES = [
  'first-light',
  'pd-failover-and-back',
  'slow-disk-evicted',
  'txn-deadlock',
  'sql-sink',
  'mq-consumer',
  'storage-sink',
  'dr-redo',
  'reads-three-ways',
  'ckpt-whole-way',
  'fr-2-2-1',
];
const STORIES_UNTIL_US = 6 * US_PER_S;
/** The interval between comparisons. It is no multiple of a timer's period, so that they hit different steps of the protocols. */
const STEP_US = 331 * US_PER_MS;

/** The fields that may differ in a clone. */
const NOT_COPIED: readonly string[] = [
  // Caches, and counters that only decide when memory is tidied.
  ...['CheckRunner.readers', 'CopyOnWriteTriples.open', 'InFlightMap.sets'],
  // Fields that are used only while one event is handled, or by the constructor.
  ...[
    'AckedVersions.newest',
    'AckedVersions.pending',
    'ClientActor.options',
    'World.stopRequested',
    'WorldContext.process',
  ],
  // Queues whose clone leaves out the part that has been consumed.
  ...['Inflights.ring', 'Inflights.start', 'Mailbox.head', 'Mailbox.queue'],
  ...['SinkWorker.head', 'SinkWorker.markers', 'SinkWorker.markersHead', 'SinkWorker.rows'],
];

function scenarioOf(name: string): ScenarioDoc {
  const story = libraryDoc(name);
  if (story !== null) return story;
  const parsed = parseScenarioText(name, readFileSync(name, 'utf8'));
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const partsOf = (value: object): [string, unknown][] =>
  Object.entries(value instanceof Map || value instanceof Set ? [...value] : value);

/** Adds each field of a class in which `copy` differs from `original` to `found`, as `Class.field`. `owner` is the nearest such field. */
function compare(
  original: unknown,
  copy: unknown,
  owner: string,
  seen: Set<object>,
  found: Set<string>,
): void {
  if (Object.is(original, copy) || typeof original === 'function' || NOT_COPIED.includes(owner)) return;
  if (!isObject(original) || !isObject(copy)) {
    found.add(owner);
    return;
  }
  if (seen.has(original)) return;
  seen.add(original);
  const isOfClass = 'constructor' in original && !(original.constructor.name in globalThis);
  const [ours, theirs] = [new Map(partsOf(original)), new Map(partsOf(copy))];
  for (const name of new Set([...ours.keys(), ...theirs.keys()]))
    compare(
      ours.get(name),
      theirs.get(name),
      isOfClass ? `${original.constructor.name}.${name}` : owner,
      seen,
      found,
    );
}

function fieldsNotCopied(original: object, copy: object): string[] {
  const found = new Set<string>();
  compare(original, copy, '', new Set(), found);
  return [...found];
}

test('a field that differs is named with its class', () => {
  class Server {
    scores = new Map([[1, { score: 0 }]]);
    self = this;
  }
  const changed = new Server();
  expect(fieldsNotCopied(changed, new Server())).toEqual([]);
  changed.scores.set(1, { score: 5 });
  expect(fieldsNotCopied([changed], [new Server()])).toEqual(['Server.scores']);
});

const given = env['SCENARIO'];

test.each(given === undefined ? STORIES : [given])('clone() copies every field in %s', (name) => {
  const scenario = scenarioOf(name);
  const untilUs = Math.min(scenario.untilUs, given === undefined ? STORIES_UNTIL_US : Infinity);
  const checked = RunWithRuleSwitch.of(scenario, '', true);
  const found = new Set<string>();
  for (let at = STEP_US; at < untilUs + STEP_US; at += STEP_US) {
    checked.advance(at, Infinity);
    for (const field of fieldsNotCopied(checked, checked.fork(0))) found.add(field);
  }
  expect([...found].join(', '), 'fields that clone() does not copy').toBe('');
});
