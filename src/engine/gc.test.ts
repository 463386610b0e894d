// @module-tag long

import { describe, expect, test } from 'vitest';
import { libraryDoc } from '../scenario/library/index.ts';
import { setScenarioFields } from '../scenario/document/set-fields.ts';
import type { Action } from '../model/command.ts';
import { createEngine } from './index.ts';
import { english } from '../model/words/index.ts';
import { formatStatement } from '../model/words/statement.ts';

interface Reply {
  /** The state changes of the changefeeds, without their times. */
  readonly changefeeds: readonly string[];
  readonly versionsCollected: number;
  readonly violated: readonly string[];
}

/** Runs the story of garbage collection with settings of its own. */
function run(
  settings: readonly string[],
  commands: readonly (Action & { readonly at: number })[] = [],
): Reply {
  const story = libraryDoc('collected-too-early');
  if (story === null) throw new Error('no such story');
  const scenario = setScenarioFields(story, settings);
  if (!scenario.ok) throw new Error(scenario.error);
  const all = [...scenario.value.commands, ...commands].sort((a, b) => a.at - b.at);
  const built = createEngine({ ...scenario.value, commands: all }, { history: false });
  if (!built.ok) throw new Error(built.error);
  const changefeeds: string[] = [];
  let versionsCollected = 0;
  built.value.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'changefeed.state-changed')
        changefeeds.push(
          `${event.changefeed} ${event.state}: ${formatStatement(event.reason, english).replaceAll(/[\d, ]+ms, logical \d+/g, ' TS')}`,
        );
      else if (event.kind === 'gc.collected' && event.cluster === 'upstream')
        versionsCollected += event.versions;
    },
  });
  built.value.advance(scenario.value.untilUs);
  return { changefeeds, versionsCollected, violated: built.value.violations.map(({ check }) => check) };
}

describe('a changefeed and garbage collection', () => {
  test('keeps what it needs for as long as the TTL says, and drops it then (ErrGCTTLExceeded)', () => {
    const kept = run([]);
    const expired = run(['config.ticdc.gcTtlUs=2s']);
    expect(kept.changefeeds.at(-1)).toBe('cf-1 normal: resumed by the operator');
    expect(expired.changefeeds.slice(-2)).toEqual([
      'cf-1 failed: ErrGCTTLExceeded: its checkpoint is older than the GC TTL of 2.00 s',
      'cf-1 failed: ErrStartTsBeforeGC: start ts TS is not above the GC safe point TS',
    ]);
    expect(kept.versionsCollected).toBeGreaterThan(100);
    expect(expired.versionsCollected).toBeGreaterThan(kept.versionsCollected);
    expect([...kept.violated, ...expired.violated]).toEqual([]);
  });

  test('that is created begins now, also after garbage collection has begun (tiflow#2113)', () => {
    const { changefeeds, violated } = run(
      [],
      [{ at: 4_000_000, do: 'createChangefeed', changefeed: 'cf-2' }],
    );
    expect(changefeeds.filter((each) => each.startsWith('cf-2'))).toEqual(['cf-2 normal: created']);
    expect(violated).toEqual([]);
  });

  test('the TTL counts only while the changefeed is what holds garbage collection back (tiflow#9303)', () => {
    const { changefeeds, violated } = run(['config.ticdc.gcTtlUs=2s', 'config.pd.gcLifeTimeUs=600s']);
    expect(changefeeds.at(-1)).toBe('cf-1 normal: resumed by the operator');
    expect(violated).toEqual([]);
  });

  test('that is removed owes nothing and holds nothing back any more (tiflow#810)', () => {
    const untouched = run([]);
    const { changefeeds, versionsCollected, violated } = run(
      [],
      [{ at: 2_500_000, do: 'removeChangefeed', changefeed: 'cf-1' }],
    );
    expect(changefeeds).toContain('cf-1 removed: removed by the operator');
    expect(versionsCollected).toBeGreaterThan(untouched.versionsCollected);
    expect(violated).toEqual([]);
  });

  test('that is created below the safe point fails with ErrStartTsBeforeGC', () => {
    const { changefeeds, violated } = run(
      [],
      [{ at: 4_000_000, do: 'createChangefeed', changefeed: 'cf-2', startTs: 'beginning' }],
    );
    expect(changefeeds).toContain(
      'cf-2 failed: ErrStartTsBeforeGC: start ts TS is not above the GC safe point TS',
    );
    expect(violated).toEqual([]);
  });

  test('whose captures were all gone for longer than the TTL finds what it needs lost', () => {
    const { changefeeds, violated } = run(
      ['config.ticdc.gcTtlUs=2s'],
      [
        { at: 2_500_000, do: 'kill', process: 'capture-a' },
        { at: 8_000_000, do: 'restart', process: 'capture-a' },
      ],
    );
    expect(changefeeds).toContainEqual(
      expect.stringMatching(/^cf-1 failed: Err(SnapshotLostByGC|GCTTLExceeded): /),
    );
    expect(violated).toEqual([]);
  });
});
