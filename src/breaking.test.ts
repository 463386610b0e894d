import { describe, expect, test } from 'vitest';
import { must } from './base/assert.ts';
import { libraryDoc } from './scenario/library/index.ts';
import { RULES } from './scenario/rules/index.ts';
import { runBoth } from './ui/breaking/run-both.ts';
import type { Both } from './ui/breaking/run-both.ts';
import { breaking as english } from './ui/strings/en/breaking.ts';
import { breaking as chinese } from './ui/strings/zh/page/breaking.ts';
import { EngineHost } from './worker/host.ts';

const startEngine = () =>
  Object.assign(new EngineHost({ frame: (frame) => frame, marks: (marks) => marks }), {
    close: () => undefined,
  });

const shown = RULES.filter(({ story, guards }) => story !== '' && guards.length > 0);

/** What the pictures and operations say, compared with what the check counted by itself. */
function expectTrue({ damage, subject, rows, broken }: Both): void {
  const { says } = damage;
  const picture = broken.at(-1);
  const last = rows.findLast((row) => row.broken !== null)?.broken?.what;
  if (says[0] === 'bank-sum.other-sum') {
    expect(last).toMatchObject({ is: 'sum', sum: says[4] });
    expect(picture).toMatchObject({ is: 'accounts', sum: says[4] });
  } else if (says[0] === 'state-machine-safety.other-command') {
    const [, , store, line, term, other, otherTerm] = says;
    const logs = picture?.is === 'log' ? picture.rows : [];
    const termOf = (id: number) =>
      logs.find((log) => log.store === id)?.slots.find(({ index }) => index === line)?.entry?.term;
    expect([termOf(store), termOf(other)]).toEqual([term, otherTerm]);
  } else if (says[0] === 'linearizability.read' || says[0] === 'read-your-writes.older') {
    expect(subject).toEqual({ is: 'key', key: says[1] });
    expect(last).toMatchObject({ is: 'read', key: says[1] });
    const read = last?.is === 'read' ? last.value : undefined;
    // The check shortens long values.
    expect(read?.slice(0, 12)).toBe(says[3]?.slice(0, 12));
  }
}

describe('"Now break it"', () => {
  test.each(shown.map((rule) => [rule.id, rule] as const))(
    '%s: the damage, and operations in which both runs differ',
    async (_, rule) => {
      const both = await runBoth(startEngine, rule, must(libraryDoc(rule.story), 'the story'));
      if (!both.ok) throw new Error(both.error);
      const found = must(both.value, 'the damage');
      expect(found.rows.some(({ differs }) => differs)).toBe(true);
      expect(found.rows.filter(({ broken }) => broken !== null).length).toBeLessThanOrEqual(4);
      // Settings that belong to a fault of the real system break more than what the rule guards.
      if (rule.given === undefined) expect(found.alsoBroken).toBeNull();
      expectTrue(found);
      for (const words of [english, chinese])
        expect(words.breaking.damage(found.damage.says)).toMatch(/\[\[\|[^\]]+\]\]/);
      expect(english.breaking.damage(found.damage.says)).not.toContain('a promise is broken');
    },
    60_000,
  );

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
