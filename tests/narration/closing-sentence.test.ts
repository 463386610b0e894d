// @module-tag long

import { describe, expect, it } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngine } from '../../src/engine/index.ts';
import type { Action } from '../../src/model/command.ts';
import { encodeRawKey } from '../../src/model/key.ts';
import { RUN_PAIRS_TO_CONFIRM } from '../../src/model/outcome.ts';
import { rangeContains } from '../../src/model/region.ts';
import type { KeyRange } from '../../src/model/region.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { physicalMs } from '../../src/model/ts.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import {
  actionTargetRegion,
  DEFAULT_ACTION_VERB_IDS,
  defaultActionButtonVerbs,
} from '../../src/ui/narration/verbs.ts';
import { partOf } from '../matrix.ts';

/**
 * Every figure of a verb's closing sentence, counted a second time from the traces of two plain runs. Nothing here uses the journal or the
 * experiment that the sentence is made from.
 */

const STORY = must(libraryDoc('a-store-dies'), 'the story');
/** Before the script's store dies, while it is dead, and after it is back. */
const MOMENTS = partOf(
  Array.from({ length: 20 }, (_, i) => 2_050_000 + i * 437_137),
  7,
);
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

function traceOf(scenario: ScenarioDoc, until: number): readonly TraceRecord[] {
  const built = createEngine(scenario, { history: false, checks: [] });
  if (!built.ok) throw new Error(built.error);
  const records: TraceRecord[] = [];
  built.value.observe({ onRecord: (record) => records.push(record) });
  built.value.advance(until);
  return records;
}

interface Write {
  readonly key: string;
  readonly at: number;
  us: number;
  acked: boolean;
  retried: boolean;
}

/** Writes that were under way between the click and the close. */
function writesIn(records: readonly TraceRecord[], from: number, to: number): readonly Write[] {
  const writes = new Map<number, Write>();
  for (const { at, event } of records) {
    if (event.kind === 'client.invoked' && event.op !== 'get')
      writes.set(event.request, { key: event.key, at, us: to - at, acked: false, retried: false });
    const write =
      event.kind.startsWith('client.') && 'request' in event ? writes.get(event.request) : undefined;
    if (write === undefined) continue;
    if (event.kind === 'client.retried') write.retried = true;
    else if (event.kind !== 'client.invoked')
      Object.assign(write, { us: at - write.at, acked: event.kind === 'client.acked' });
  }
  return [...writes.values()].filter(({ at, us }) => at + us > from);
}

/** The greatest age that a checkpoint had reached when the next one came. */
function worstLagIn(records: readonly TraceRecord[], from: number): number {
  let [worstMs, last] = [0, 0];
  for (const { at, event } of records) {
    if (event.kind !== 'changefeed.checkpoint' || event.checkpoint === last) continue;
    if (at > from)
      worstMs = Math.max(worstMs, physicalMs(event.pdNow) - physicalMs(last as typeof event.checkpoint));
    last = event.checkpoint;
  }
  return worstMs * 1_000;
}

/** A figure in the sentence equals the count, as far as its digits go. Lags are sampled, so they get `slackUs` more. */
function expectFigure(said: string | undefined, us: number, slackUs = 0): void {
  const [, digits = '', unit] = /^([\d.]+) (ms|s)$/.exec(said ?? '') ?? [];
  const perUnit = unit === 's' ? 1e6 : 1e3;
  const half = (digits.includes('.') ? 0.055 : 0.5) * perUnit;
  expect(Math.abs(Number(digits) * perUnit - us), `${said} against ${us} µs`).toBeLessThanOrEqual(
    half + slackUs,
  );
}

const countOf = (word = 'no'): number =>
  /\d/.test(word) ? Number(word) : NUMBERS.indexOf(word.toLowerCase());
const TIME = '([\\d.]+ m?s)';

/** Checks each clause that the sentence has, and returns what is left of it. */
function recount(
  sentence: string,
  action: Action,
  pairOf: (salt: number) => Record<'a' | 'b', readonly TraceRecord[]>,
  from: number,
  to: number,
  ranges: readonly KeyRange[],
): string {
  const runs = pairOf(0);
  const [a, b] = [writesIn(runs.a, from, to), writesIn(runs.b, from, to)];
  const waited = (writes: readonly Write[]) => writes.filter(({ us }) => us > 50_000);
  const twinOf = (write: Write, others = b) =>
    others.find(({ key, at }) => key === write.key && at === write.at);
  const retried = a
    .filter((write) => write.retried && twinOf(write)?.retried === false)
    .sort((x, y) => y.us - x.us);
  const expectUnnoticed = () => {
    expect(retried).toEqual([]);
    const total = (writes: readonly Write[]) =>
      waited(writes).reduce((sum, { at, us }) => sum + at + us - Math.max(at, from), 0);
    expect(total(a)).toBeLessThanOrEqual(total(b) * 1.25);
  };
  const clauses: readonly (readonly [string, (found: RegExpExecArray) => void])[] = [
    [
      `It took ${TIME}, and writes were unaffected\\.`,
      ([, took]) => {
        const moved = runs.a.find(
          ({ at, event }) =>
            at >= from &&
            event.kind === (action.do === 'splitRegion' ? 'region.split-proposed' : 'region.merge-committed'),
        )?.event;
        const named = 'region' in action ? action.region : 0;
        const surviving = action.do === 'mergeRegion' ? action.target : named;
        const region = moved?.kind === 'region.split-proposed' ? moved.newRegion : surviving;
        const ready = runs.a.find(
          ({ at, event }) => at >= from && event.kind === 'ts.synced' && event.region === region,
        );
        expectFigure(took, must(ready, 'a leader that takes writes').at - from);
        expectUnnoticed();
        expect(worstLagIn(runs.a, from)).toBeLessThan(worstLagIn(runs.b, from) + 460_000);
      },
    ],
    [
      `(\\w+) writes? stalled(?: instead of (\\w+))?, (?:the slowest )?for ${TIME}\\.`,
      ([, count, without, slowest]) => {
        expect([countOf(count), countOf(without)]).toEqual([
          waited(a).length,
          waited(b).length === waited(a).length ? 0 : waited(b).length,
        ]);
        expectFigure(slowest, Math.max(...a.map(({ us }) => us)));
      },
    ],
    [
      'A merge is waiting for every replica to catch up, but store (\\d) is down\\.',
      ([, store]) => {
        expect(runs.a.filter(({ event }) => event.kind === 'region.merge-committed')).toEqual([]);
        const outcomes = runs.a.filter(
          ({ event }) =>
            event.kind.startsWith('process.') && 'process' in event && event.process === `store-${store}`,
        );
        expect(outcomes.at(-1)?.event.kind).toBe('process.crashed');
      },
    ],
    ['No writes were lost\\.', () => expect(waited(a).filter(({ acked }) => !acked)).toEqual([])],
    [
      `(?:Lag peaked at|[Tt]he downstream cluster fell) ${TIME}(?: behind)?\\.`,
      ([, lag]) => expectFigure(lag, worstLagIn(runs.a, from), 105_000),
    ],
    ['(\\w+) (?:was|were) redirected\\.', ([, count]) => expect(countOf(count)).toBe(retried.length)],
    ['There was no significant effect on writes or lag\\.', () => expect(waited(b)).not.toEqual([])],
    ['(\\w+) writes? had to retry\\.', ([, count]) => expect(countOf(count)).toBe(retried.length)],
    ['Writes were unaffected(?:, but|\\.)', expectUnnoticed],
    [
      `(\\w+) writes? had to retry(?: and took|; one of them took) ${TIME} instead of ${TIME}\\.`,
      ([, count, us, withoutUs]) => {
        const slowest = must(retried[0], 'a retried write');
        expect(countOf(count)).toBe(retried.length);
        expectFigure(us, slowest.us);
        expectFigure(withoutUs, twinOf(slowest)?.us ?? NaN);
      },
    ],
    [
      `Writes to (?:Region \\d|those keys) now take ${TIME} (longer|less)(?:: the client is in AZ 1)?\\.`,
      ([, by, way]) => {
        const pairs = Array.from({ length: RUN_PAIRS_TO_CONFIRM }, (_, salt) =>
          salt === 0 ? runs : pairOf(salt),
        );
        const shifts = pairs.flatMap((pair) => {
          const others = writesIn(pair.b, from, to);
          return writesIn(pair.a, from, to)
            .filter(
              ({ key, acked }) => acked && ranges.some((range) => rangeContains(range, encodeRawKey(key))),
            )
            .flatMap((write) => {
              const twin = twinOf(write, others);
              return twin?.acked === true && !twin.retried && !write.retried
                ? [(write.us - twin.us) * (way === 'longer' ? 1 : -1)]
                : [];
            });
        });
        expect(shifts.length).toBeGreaterThan(0);
        expectFigure(by, shifts.reduce((sum, us) => sum + us) / shifts.length);
      },
    ],
  ];
  return clauses.reduce((rest, [pattern, check]) => {
    const found = new RegExp(pattern).exec(rest);
    if (found !== null) check(found);
    return rest.replace(found?.[0] ?? '', '').trim();
  }, sentence);
}

describe.each(DEFAULT_ACTION_VERB_IDS)('the closing sentence of %s', (id) => {
  it('has the figures of the two traces, whenever it is clicked @full', () => {
    const built = createEngine(STORY, { history: true });
    if (!built.ok) throw new Error(built.error);
    const engine = built.value;
    for (const wanted of MOMENTS) {
      engine.rewrite(STORY.commands);
      // Where the verb says that it cannot, the visitor clicks as soon as it can.
      let action: Action | null = null;
      let ranges: readonly KeyRange[] = [];
      for (let at = wanted; action === null; at += 100_000) {
        engine.seek(at);
        const frame = engine.frame();
        const region = actionTargetRegion(frame, null, null);
        action =
          defaultActionButtonVerbs(frame, region, null, undefined).find((verb) => verb.id === id)?.action ??
          null;
        const named = [region?.id, action?.do === 'mergeRegion' ? action.target : null];
        ranges = frame.regions.filter((each) => named.includes(each.id));
      }
      const from = engine.at;
      const script = STORY.commands.filter(({ at }) => at <= from);
      const commands = [...script, { at: from, ...action }];
      engine.rewrite(commands);
      engine.seek(from + 8_100_000);
      const { plain, opening, experiment } = narrateRun(engine, STORY);
      const to = must(experiment?.closedAt, 'a close');
      const pairOf = (salt: number) => {
        const before = salt === 0 ? script : [...script, { at: from, do: 'reroll', salt } as const];
        const clicked = [...before, ...commands.slice(-1)];
        return {
          a: traceOf({ ...STORY, commands: clicked }, to),
          b: traceOf({ ...STORY, commands: before }, to),
        };
      };
      const effect = plain.slice(plain.indexOf('. ') + 2);
      expect(opening, `${plain} (at ${from} µs)`).toMatch(
        effect.startsWith('A merge is waiting')
          ? /^You asked PD to merge /
          : /^You (split|merged|transferred|killed) /,
      );
      expect(recount(effect, action, pairOf, from, to, ranges), `${plain} (at ${from} µs)`).toBe('');
    }
  }, 240_000);
});
