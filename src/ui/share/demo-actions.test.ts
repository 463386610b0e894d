import { describe, expect, test } from 'vitest';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { splitScriptAndDemoActions } from './demo-actions.ts';

const SCRIPTED: ScenarioCommand = { at: 1_000, do: 'kill', process: 'store-3' };
const CONTINUE: ScenarioCommand = { at: 5_000, do: 'continueRun' };
const SPLIT: ScenarioCommand = { at: 5_000, do: 'splitRegion', region: 4 };
const MERGE: ScenarioCommand = { at: 5_000, do: 'mergeRegion', region: 4, target: 3 };
const SPLIT_WRITE = { at: 7_000, do: 'put', key: 'm-test999', value: 'test-of-region-4' } as const;
const MERGE_WRITE = { at: 9_000, do: 'put', key: 'm-test999', value: 'test-of-merge-4' } as const;

interface Options {
  readonly continues?: boolean;
  readonly scripted?: ScenarioCommand;
  /** The write that each button would also send, timed to run into the button's split, merge or leader transfer. */
  readonly testWrite?: ScenarioCommand;
}

/** Splits `commands`, and returns the script and the name of the driver's method for each action. */
function split(
  commands: readonly ScenarioCommand[],
  { continues = true, scripted = SCRIPTED, testWrite }: Options = {},
) {
  const clicks = new Map(
    commands.filter((each) => each !== scripted).map((each) => [each, { testWrite, designClick: null }]),
  );
  const { script, actions } = splitScriptAndDemoActions({ commands, clicks, continues });
  return { script, methods: actions.map(({ verb }) => verb?.method ?? 'do') };
}

test('the four verbs are clicked, and anything else is typed', () => {
  const others: ScenarioCommand[] = [
    { at: 6_000, do: 'transferLeader', region: 1, store: 2 },
    { at: 7_000, do: 'kill', process: 'capture-b' },
    { at: 8_000, do: 'kill', process: 'store-1' },
    { at: 9_000, do: 'splitRegion', region: 2, key: 'hat' },
  ];
  expect(split([SCRIPTED, CONTINUE, SPLIT, MERGE, ...others])).toEqual({
    script: [SCRIPTED],
    methods: ['split', 'merge', 'moveLeader', 'killCapture', 'do', 'do'],
  });
});

describe('what no click can repeat stays in the script:', () => {
  test('an action that did not continue the run', () => {
    expect(split([SPLIT])).toEqual({ script: [SPLIT], methods: [] });
    expect(split([SPLIT], { continues: false })).toEqual({ script: [], methods: ['split'] });
  });

  test('a continuation whose click was moved away', () => {
    expect(split([CONTINUE, { ...SPLIT, at: 6_000 }])).toEqual({ script: [CONTINUE], methods: ['split'] });
  });

  test('an action before a scripted command of the same moment', () => {
    const later = { ...SCRIPTED, at: SPLIT.at };
    const commands = [CONTINUE, SPLIT, later];
    expect(split(commands, { scripted: later })).toEqual({ script: commands, methods: [] });
  });
});

describe('where the verbs send test writes', () => {
  test('a verb brings its own', () => {
    expect(split([CONTINUE, SPLIT, SPLIT_WRITE], { testWrite: SPLIT_WRITE })).toEqual({
      script: [],
      methods: ['split'],
    });
    expect(split([CONTINUE, MERGE, MERGE_WRITE], { testWrite: MERGE_WRITE })).toEqual({
      script: [],
      methods: ['merge'],
    });
  });

  test('an operation without one is typed', () => {
    expect(split([CONTINUE, SPLIT], { testWrite: SPLIT_WRITE })).toEqual({ script: [], methods: ['do'] });
  });

  test('one that the verb would send at another moment, or to another key, stays in the script', () => {
    expect(split([CONTINUE, MERGE, MERGE_WRITE], { testWrite: { ...MERGE_WRITE, at: 8_000 } })).toEqual({
      script: [MERGE_WRITE],
      methods: ['do'],
    });
    const second = { ...SPLIT_WRITE, key: 'm-test998' };
    expect(split([CONTINUE, SPLIT, second], { testWrite: SPLIT_WRITE })).toEqual({
      script: [second],
      methods: ['do'],
    });
  });
});
