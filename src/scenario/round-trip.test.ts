// @module-tag long

import { readFileSync, readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Action } from '../model/command.ts';
import { asRegionId, asStoreId } from '../model/ids.ts';
import { ACTIONS, formatAction, formatTimedCommand } from './actions/index.ts';
import { parseAction, parseTimedCommand } from './actions/parse-action.ts';
import { decodeLink, encodeLink } from './link/codec.ts';
import { DEFAULT_CLUSTER, DEFAULT_CONFIG, FAST_TIMERS_CONFIG } from './document/defaults.ts';
import type { ScenarioDoc } from './document/document.ts';
import { packPayload } from './link/payload.ts';
import { checksum } from './link/checksum.ts';
import { libraryDoc, libraryList } from './library/index.ts';
import { LIMITS } from './document/limits.ts';
import { sortCommands } from './document/commands.ts';
import { parseScenario } from './document/parse.ts';
import { RULE_IDS } from './rules/index.ts';
import { cloneAsJson, sameScenario, omitDefaults } from './document/omit-defaults.ts';

const name = fc.stringMatching(/^[a-z0-9][a-z0-9_-]{0,12}$/);
const key = fc.stringMatching(/^[\x20-\x7e]{1,20}$/);
const id = fc.integer({ min: 1, max: 1_000_000 });
const [regionId, storeId] = [id.map(asRegionId), id.map(asStoreId)];
const moment = fc.integer({ min: 0, max: LIMITS.untilUs });

const action: fc.Arbitrary<Action> = fc.oneof(
  fc.record(
    { do: fc.constant('splitRegion' as const), region: regionId, key },
    { requiredKeys: ['do', 'region'] },
  ),
  fc.record(
    { do: fc.constant('mergeRegion' as const), region: regionId, target: regionId },
    { requiredKeys: ['do', 'region'] },
  ),
  fc.record({ do: fc.constant('transferLeader' as const), region: regionId, store: storeId }),
  fc.record({ do: fc.constant('addPeer' as const), region: regionId, store: storeId }),
  fc.record({ do: fc.constant('removePeer' as const), region: regionId, store: storeId }),
  fc.record({ do: fc.constant('movePeer' as const), region: regionId, from: storeId, to: storeId }),
  fc.record({
    do: fc.constantFrom('kill' as const, 'restart' as const, 'pause' as const, 'resume' as const),
    process: name,
  }),
  fc.record({ do: fc.constantFrom('killAz' as const, 'restartAz' as const), az: name }),
  fc.record({ do: fc.constant('put' as const), key, value: fc.string({ maxLength: 40, unit: 'binary' }) }),
  fc.record({ do: fc.constantFrom('get' as const, 'delete' as const), key }),
  fc.record(
    {
      do: fc.constant('createChangefeed' as const),
      changefeed: name,
      startKey: key,
      endKey: key,
      startTs: fc.constantFrom('now' as const, 'beginning' as const),
    },
    { requiredKeys: ['do', 'changefeed'] },
  ),
  fc.constant({ do: 'resignOwner' as const }),
  fc.record({
    do: fc.constant('fault' as const),
    id: name,
    fault: name,
    with: fc.dictionary(
      fc
        .stringMatching(/^[a-z][A-Za-z0-9]{0,8}$/)
        .filter((word) => !['id', 'fault', 'at', 'do'].includes(word)),
      fc.oneof(fc.string({ maxLength: 20 }), fc.integer()),
      { maxKeys: 4, noNullPrototype: true },
    ),
  }),
  fc.record({ do: fc.constant('heal' as const), id: name }),
  fc.record({ do: fc.constant('dropMessage' as const), message: id }),
  fc.record({ do: fc.constant('delayMessage' as const), message: id, byUs: id }),
  fc.record(
    { do: fc.constant('duplicateMessage' as const), message: id, byUs: id },
    { requiredKeys: ['do', 'message'] },
  ),
);

const config = fc
  .record({
    tickUs: fc.integer({ min: 1_000, max: 1_000_000 }),
    preVote: fc.boolean(),
    fsyncUs: fc.integer({ min: 0, max: 10_000 }),
    watchable: fc.boolean(),
  })
  .map(({ tickUs, preVote, fsyncUs, watchable }) => {
    const base = watchable ? FAST_TIMERS_CONFIG : DEFAULT_CONFIG;
    return {
      ...base,
      raft: { ...base.raft, tickUs, leaderLeaseUs: tickUs * 9, preVote },
      disk: { ...base.disk, fsyncUs },
    };
  });

const zone = fc.constantFrom('az-1', 'az-2', 'az-3').map((az) => ({ az }));

const workload = fc.oneof(
  fc.record({
    kind: fc.constant('counter' as const),
    threads: fc.integer({ min: 1, max: 400 }),
    keys: fc.integer({ min: 1, max: 1_000 }),
    startAtUs: moment,
    thinkUs: moment,
    pauseBetweenUs: moment,
    readBack: fc.boolean(),
    valueBytes: fc.nat(4_096),
  }),
  fc.record({
    kind: fc.constant('mixed' as const),
    threads: fc.integer({ min: 1, max: 400 }),
    keys: fc.integer({ min: 1, max: 1_000 }),
    startAtUs: fc.constant(0),
    endAtUs: moment,
    thinkUs: moment,
    readPercent: fc.integer({ min: 0, max: 60 }),
    deletePercent: fc.integer({ min: 0, max: 40 }),
    valueBytes: fc.nat(4_096),
  }),
);

/** Generates documents that are valid by construction, both near to and far from the defaults. */
const document: fc.Arbitrary<ScenarioDoc> = fc.record({
  v: fc.constant(2 as const),
  id: fc.oneof(name, fc.constantFrom(...libraryList().map((entry) => entry.id))),
  title: fc.string({ maxLength: 40, unit: 'binary' }),
  shows: fc.string({ maxLength: 80, unit: 'binary' }),
  seed: fc.maxSafeNat(),
  cluster: fc
    .record({
      stores: fc.array(zone, { minLength: 3, maxLength: 9 }),
      splitKeys: fc.uniqueArray(key, { maxLength: 12 }).map((keys) => keys.sort()),
      replicas: fc.integer({ min: 1, max: 3 }),
      captures: fc.array(zone, { minLength: 1, maxLength: 3 }),
      withChangefeed: fc.boolean(),
      atUs: moment,
      spans: fc.integer({ min: 1, max: 8 }),
    })
    .map(({ withChangefeed, atUs, spans, ...rest }) => ({
      ...DEFAULT_CLUSTER,
      ...rest,
      recovery: withChangefeed ? { stores: 1, replicas: 1, az: 'az-2' } : null,
      changefeeds: withChangefeed ? [{ id: 'cf-1', atUs, startKey: '', endKey: '', spans }] : [],
    })),
  config,
  rules: fc.record({ off: fc.uniqueArray(fc.constantFrom(...RULE_IDS), { maxLength: 4 }) }),
  workload: fc
    .array(workload, { maxLength: 3 })
    .map((entries) => entries.map((entry, i) => ({ ...entry, id: `w-${i}` }))),
  commands: fc
    .array(
      fc.tuple(moment, action).map(([at, what]) => ({ at, ...what })),
      { maxLength: 5 },
    )
    .map(sortCommands),
  churn: fc.array(
    fc.record({
      do: fc.constantFrom('split' as const, 'merge' as const, 'transfer' as const),
      startAtUs: moment,
      everyUs: fc.integer({ min: 1_000, max: 9_000_000 }),
      count: fc.integer({ min: 1, max: 9_999 }),
    }),
    { maxLength: 2 },
  ),
  beats: fc
    .array(
      fc.record({
        caption: fc.string({ maxLength: 60, unit: 'binary' }),
        on: fc.oneof(
          fc.record({ at: moment }),
          fc.record({ kind: fc.constant('run.drained' as const), nth: fc.integer({ min: 1, max: 9 }) }),
        ),
      }),
      { maxLength: 3 },
    )
    .map((beats) => beats.map((beat, i) => ({ ...beat, id: `b-${i}` }))),
  untilUs: fc.integer({ min: 1, max: LIMITS.untilUs }),
  stopWhenDrained: fc.boolean(),
  stopOnViolation: fc.boolean(),
  rate: fc.constantFrom(0.05, 0.2, 1, 10),
});

describe('what is written reads back the same', () => {
  test('a document, whatever it says', async () => {
    await fc.assert(
      fc.property(document, (scenario) => {
        expect(parseScenario(omitDefaults(scenario))).toEqual({ ok: true, value: scenario });
      }),
      { numRuns: 300 },
    );
  });

  test('a complete document is a valid sparse one', () => {
    for (const entry of libraryList()) {
      const scenario = libraryDoc(entry.id);
      expect(scenario === null ? null : parseScenario(cloneAsJson(scenario))).toEqual({
        ok: true,
        value: scenario,
      });
    }
  });

  test('an action as text', async () => {
    await fc.assert(
      fc.property(action, (what) => {
        expect(parseAction(formatAction(what))).toEqual({ ok: true, value: what });
      }),
      { numRuns: 1_000 },
    );
  });

  test('a command with its moment as text', async () => {
    await fc.assert(
      fc.property(moment, action, (at, what) => {
        expect(parseTimedCommand(formatTimedCommand({ at, action: what }))).toEqual({
          ok: true,
          value: { at, action: what },
        });
      }),
      { numRuns: 300 },
    );
  });

  test('a link, with moment and selection', async () => {
    await fc.assert(
      fc.property(
        document,
        fc.option(moment),
        fc.constantFrom(null, 'region:3', 'peer:3@2', 'capture:capture-a'),
        async (scenario, at, selection) => {
          const fingerprint = at === null ? null : { steps: 2, digits: [7, 63] };
          const link = await encodeLink(scenario, { at, selection }, fingerprint);
          const decoded = link.ok ? await decodeLink(link.value) : link;
          expect(decoded).toEqual({
            ok: true,
            value: {
              doc: scenario,
              view: { at, selection },
              unmodified: false,
              ignored: [],
              origin: { linkFingerprint: fingerprint, mayDiffer: false },
            },
          });
        },
      ),
      { numRuns: 150 },
    );
  });
});

test.each(ACTIONS.map((each) => [each.id, each.example]))(
  '%s survives link, document and link',
  async (kind, example) => {
    const timed = parseTimedCommand(`at=1.5s ${example}`);
    if (!timed.ok) throw new Error(timed.error);
    const command = { at: timed.value.at, ...timed.value.action };
    expect(command.do).toBe(kind);
    const scenario = { ...(libraryDoc('first-light') as ScenarioDoc), commands: [command] };
    const open = async (run: ScenarioDoc) => {
      const link = await encodeLink(run, { at: null, selection: null });
      const opened = link.ok ? await decodeLink(link.value) : link;
      if (!opened.ok) throw new Error(opened.error);
      return opened.value.doc;
    };
    const opened = await open(scenario);
    expect(opened.commands).toEqual([command]);
    expect(await open(opened)).toEqual(scenario);
  },
);

describe('damaged links', () => {
  const ALPHABET = 'ABCXYZabcxyz0189-_=+/%?&#.:~ \u00e9';

  test('never throw, and never read as another run @full', async () => {
    const edited = {
      ...(libraryDoc('first-light') as ScenarioDoc),
      commands: [{ at: 5_000_000, do: 'kill' as const, process: 'store-1' }],
    };
    const link = await encodeLink(edited, { at: 12_500_000, selection: 'region:3' });
    const good = link.ok ? link.value : '';
    expect(good).toMatch(/^#\/run\/v2\./);
    const mutation = fc.oneof(
      fc.record({ at: fc.nat(good.length), cut: fc.integer({ min: 0, max: 40 }), insert: fc.constant('') }),
      fc.record({
        at: fc.nat(good.length),
        cut: fc.integer({ min: 0, max: 3 }),
        insert: fc.string({ maxLength: 4, unit: fc.constantFrom(...ALPHABET.split('')) }),
      }),
    );
    await fc.assert(
      fc.property(fc.array(mutation, { minLength: 1, maxLength: 3 }), async (mutations) => {
        let mutated = good;
        for (const { at, cut, insert } of mutations)
          mutated = mutated.slice(0, at) + insert + mutated.slice(at + cut);
        const decoded = await decodeLink(mutated);
        // Only the query may have changed; the run itself is guarded by its checksum, except for an added seed.
        const sameRun = decoded.ok && sameScenario({ ...decoded.value.doc, seed: edited.seed }, edited);
        const refused = !decoded.ok && /^link: [^\n]+$/.test(decoded.error);
        expect(sameRun || refused, JSON.stringify(decoded)).toBe(true);
      }),
      { numRuns: 3_000 },
    );
  });

  test('of any text answer with one line', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string({ maxLength: 200 }),
          fc.string({ maxLength: 200, unit: 'binary' }).map((text) => `#/run/v1.${text}`),
        ),
        async (text) => {
          const decoded = await decodeLink(text);
          expect(decoded.ok ? 'link:' : decoded.error).toMatch(/^link:/);
        },
      ),
      { numRuns: 1_000 },
    );
  });

  test('of any packed text answer with one line', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.json(),
          fc.json().map((json) => `{"doc":${json}}`),
        ),
        async (json) => {
          const packed = await packPayload(`{"sum":"${checksum(json)}",${json.slice(1)}`);
          const decoded = await decodeLink(`#/run/v1.${packed}`);
          expect(decoded.ok ? '' : decoded.error).toMatch(/^link: [^\n]+$/);
        },
      ),
      { numRuns: 500 },
    );
  });

  test('that unpack to far more than a run are stopped at the bound', async () => {
    const bomb = await packPayload('a'.repeat(30_000_000));
    const link = `#/run/v1.${bomb}`;
    expect(link.length).toBeLessThan(LIMITS.linkChars);
    expect(await decodeLink(link)).toEqual({
      ok: false,
      error: `link: its contents are larger than ${LIMITS.linkJsonBytes} bytes`,
    });
  });
});

describe('kept links', () => {
  const folder = new URL('./testdata/links/', import.meta.url);
  const files = readdirSync(folder).filter((file) => file.endsWith('.json'));

  test('there are some of every version so far', () => {
    expect([...new Set(files.map((file) => file.split('-')[0]))]).toEqual(['v1', 'v2']);
  });

  test.each(files)('%s opens as the run that it was made from', async (file) => {
    const kept = JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as {
      link: string;
      run: Record<string, unknown>;
      at: number | null;
      selection: string | null;
      view?: object;
    };
    const decoded = await decodeLink(kept.link);
    if (!decoded.ok) throw new Error(decoded.error);
    // Captions and titles may be reworded; what happens may not change.
    const { v: _, ...run } = kept.run;
    expect({ ...omitDefaults(decoded.value.doc), title: '', shows: '', beats: [] }).toMatchObject(run);
    expect(decoded.value.view).toEqual({ at: kept.at, selection: kept.selection, ...kept.view });
  });
});
