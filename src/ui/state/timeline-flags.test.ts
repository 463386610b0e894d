import { describe, expect, it } from 'vitest';
import { RAW_IDS } from '../../model/names.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { timelineFlagsOf } from './timeline-flags.ts';

describe('timelineFlagsOf', () => {
  const input = {
    marks: [
      { at: 1e6, kind: 'fault', says: 'store-1 crashes', command: 0 },
      { at: 2e6, kind: 'refused', says: 'store-9 is not there', command: 1 },
      { at: 2e6, kind: 'violation', says: 'a promise was broken', command: null },
      { at: 2e6, kind: 'caption', says: 'a caption', command: null },
    ] satisfies TimeAxisMark[],
    commands: [
      { at: 1e6, do: 'kill', process: 'store-1' },
      { at: 2e6, do: 'kill', process: 'store-9' },
      { at: 9e6, do: 'restart', process: 'store-1' },
    ] satisfies ScenarioCommand[],
    draft: null,
    names: RAW_IDS,
    wordsOf: (command: ScenarioCommand) => command.do,
    refusedWords: (reason: string) => `no: ${reason}`,
  };

  it('has every command, done, refused or still to come, and what happened by itself', () => {
    expect(timelineFlagsOf(input)).toEqual([
      { at: 1e6, kind: 'fault', words: 'store-1 crashes', command: 0, pending: false },
      { at: 2e6, kind: 'refused', words: 'no: store-9 is not there', command: 1, pending: false },
      { at: 9e6, kind: 'command', words: 'restart', command: 2, pending: true },
      { at: 2e6, kind: 'violation', words: 'a promise was broken', command: null, pending: false },
    ]);
  });

  it('shows a command that is being moved where it would be', () => {
    expect(timelineFlagsOf({ ...input, draft: { command: 0, at: 5e6 } })[0]).toMatchObject({
      at: 5e6,
      command: 0,
    });
  });
});
