import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { RULES } from '../../src/scenario/rules/index.ts';
import { receiptAt, receiptOf, topicOf } from '../../src/ui/causes/receipt.ts';
import type { Question } from '../../src/ui/causes/receipt.ts';
import { PATHS } from '../../src/scenario/library/path-runs.ts';
import { advanceTo, runBoth } from '../../src/ui/breaking/run-both.ts';
import type { Both } from '../../src/ui/breaking/run-both.ts';
import { piecesOf } from '../../src/ui/narration/markup.ts';
import { damage as english } from '../../src/ui/strings/en/damage.ts';
import { damage as chinese } from '../../src/ui/strings/zh/page/damage.ts';
import { kindsFor } from '../../src/ui/subjects/kinds.ts';
import { oneOfEach, partOf } from '../matrix.ts';
import { bothOf, startEngine } from './broken.ts';

const shown = RULES.filter(({ story, guards }) => story !== '' && guards.length > 0);

const taught = new Set(
  Object.values(PATHS)
    .flat()
    .flatMap(({ stops }) => stops.map(({ pairOf, without }) => pairOf ?? without)),
);

/** The rules of the course, and one for each kind of damage. `engine/sweep/exhibits.test.ts` breaks every rule in every run. */
const sampled = oneOfEach(shown, ({ id, guards }) => (taught.has(id) ? id : guards[0]));

/** The receipt, compared with what the check counted by itself. */
function expectTrue({ damage: { says }, receipt, halves }: Both): void {
  if (receipt === null) return expect(topicOf(says)).toBe('promise');
  expect(receipt.holds).toBe(false);
  if (receipt.form === 'rows') {
    if (says[0] === 'downstream-equality.differs') expect(receipt.differing).toBe(says[1]);
    else if (says[0] === 'point-in-time.differs') expect(receipt.differing).toBe(says[3] + 1);
    // This check counts changes, of which a key may lack several.
    else if (says[0] === 'checkpoint-soundness.lacks')
      expect(receipt.differing).toBeLessThanOrEqual(says[6] + 1);
    expect(receipt.rows).toHaveLength(Math.min(3, receipt.differing));
    if (halves !== null) {
      const crossing = [halves.safe.cause, halves.broken.cause].map((each) => {
        const last = each.is === 'picture' ? each.pictures.at(-1) : undefined;
        return last?.is === 'histories' ? last.crossing > 0 : null;
      });
      expect(crossing, 'rows cross the syncpoint').toEqual([false, true]);
    }
    return;
  }
  const values = [receipt.told.value, receipt.found.value];
  expect(values).not.toEqual([null, null]);
  // The check shortens long values.
  const start = (value: string | number | null) => (value === null ? null : String(value).slice(0, 12));
  if (says[0] === 'bank-sum.other-sum') expect(values).toEqual([says[7], says[4]]);
  else if (says[0] === 'stream-content.differs') expect(values).toEqual([says[5], says[4]]);
  else if (says[0] === 'read-your-writes.older')
    expect(values.map(start)).toEqual([says[4], says[3]].map(start));
  else if (says[0] === 'linearizability.read') expect(start(receipt.found.value)).toBe(start(says[3]));
  else if (says[0] === 'txn-atomicity.carried-in-part') expect(values).toEqual([1000, expect.any(Number)]);
}

describe('"Now break it"', () => {
  test.each(partOf(sampled, 6).map((rule) => [rule.id, rule] as const))(
    '%s: the receipt and the headline tell the harm',
    async (id, rule) => {
      const found = await bothOf(id);
      const { halves, receipt } = found;
      if (halves !== null && receipt !== null) {
        expect(halves.safe.receipt?.holds).toBe(true);
        expect({ ...halves.safe.receipt, holds: null }).not.toEqual({ ...receipt, holds: null });
      }
      if (taught.has(id))
        expect([topicOf(found.damage.says) === 'promise', halves === null]).toEqual([false, false]);
      // Settings that belong to a fault of the real system break more than what the rule guards.
      if (rule.given === undefined) expect(halves?.alsoBroken ?? null).toBeNull();
      expectTrue(found);
      for (const words of [english, chinese])
        expect(
          piecesOf(words(found.damage.says, found.guarantee)).filter(({ marked }) => marked),
        ).toHaveLength(1);
      expect(english(found.damage.says, found.guarantee)).not.toContain('no longer holds');
    },
    60_000,
  );

  test('shows the harm at its full size', async () => {
    const { receipt } = await bothOf('R-REDISPATCH-FROM-CKPT');
    expect(receipt).toMatchObject({ form: 'rows', claim: 'at-rest', differing: 28 });
  }, 60_000);

  test('a receipt to which nothing has answered is neither right nor wrong', async () => {
    const engine = startEngine();
    await engine.load(must(libraryDoc('txn-bank'), 'the story'), null, []);
    const { frame } = await engine.seek(0, Infinity);
    const questions: Question[] = [
      { is: 'read', key: 'a', client: 'client-1', since: 0, written: null },
      { is: 'swap', key: 'a', at: 0 },
      { is: 'sum', at: 0 },
      { is: 'copied-sum' },
      { is: 'rows', claim: { is: 'at-rest' }, keys: [] },
      { is: 'view', stream: 'orders', view: 'totals', epoch: 1 },
      { is: 'promise', says: (await bothOf('R-TSO-CLEAR')).damage.says, at: 0 },
    ];
    expect(questions.map((each) => receiptOf(each, frame, [])?.holds)).toEqual(questions.map(() => null));
  });

  test('a single run has a receipt after its disaster, and none before', async () => {
    const engine = startEngine();
    await engine.load(must(libraryDoc('dr-undo'), 'the story'), null, kindsFor({ is: 'accounts' }));
    const receiptBefore = async (before: number) => {
      await advanceTo(engine, before);
      const { frame } = await engine.seek(before, Infinity);
      const filter = {
        before,
        limit: 8_000,
        kinds: kindsFor({ is: 'accounts' }),
        region: null,
        process: null,
        text: '',
      };
      return receiptAt(frame, (await engine.trace(filter)).records);
    };
    expect(await receiptBefore(5_000_000)).toBeNull();
    expect(await receiptBefore(7_000_000)).toMatchObject({
      told: { value: 1000 },
      found: { value: 967 },
      holds: false,
    });
  }, 60_000);

  test('a wrong sum has its receipt where there are two banks', async () => {
    const rule = must(
      shown.find(({ id }) => id === 'R-BDR-SOURCE'),
      'the rule',
    );
    const both = await runBoth(startEngine, rule, { ...must(libraryDoc(rule.story), 'the story'), seed: 1 });
    expect(both).toMatchObject({
      value: { receipt: { told: { label: 'firstSum' }, holds: false } },
    });
  });

  test('says so when what was done to the run leaves nothing to break', async () => {
    const rule = must(
      shown.find(({ id }) => id === 'R-FLUSH-LEADER'),
      'the rule',
    );
    const scenario = must(libraryDoc(rule.story), 'the story');
    const both = await runBoth(startEngine, rule, { ...scenario, commands: [] });
    expect(both).toEqual({ ok: true, value: null });
  });
});
