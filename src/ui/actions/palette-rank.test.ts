import { describe, expect, it } from 'vitest';
import { isMeant, paletteMatchScore, rankPaletteRows } from './palette-rank.ts';
import type { CommandPaletteRow } from './palette-rows.ts';

const LOSSY =
  'Add packet loss on the link AZ 1 – Recovery site\tfault id=lossy-az-1-dr fault=lossy-link\tlinks';
const GLOSSARY = 'Glossary\tH\tpage';
const KILL = 'Kill store 2\tkill process=store-2\tprocesses';
const TRANSFER = 'Transfer leader of Region 2 to store 1\ttransferLeader region=2 store=1\tregions';

describe('rank', () => {
  it('does not take letters strewn over a line for a word', () => {
    expect(paletteMatchScore(LOSSY, 'glossary')).toBe(0);
    expect(paletteMatchScore(GLOSSARY, 'glossary')).toBe(1);
    expect(paletteMatchScore(TRANSFER, 'rules')).toBe(0);
  });

  it('puts the beginning before the middle, and the words before what stands behind them', () => {
    const sought = ['kill', 'store 2', 'ore 2', '2 kill', 'process=store-2', 'kill store-2'];
    const ranks = sought.map((text) => paletteMatchScore(KILL, text));
    expect(ranks).toEqual(ranks.toSorted((a, b) => b - a));
    expect(ranks.at(-1)).toBeGreaterThan(0);
    expect(paletteMatchScore(KILL, 'store 2')).toBeGreaterThan(paletteMatchScore(TRANSFER, 'store 2'));
  });

  it('fits everything as long as nothing is typed', () => {
    expect(paletteMatchScore(LOSSY, ' ')).toBe(1);
  });
});

describe('the row that Enter takes', () => {
  const row = (words: string, hint: string, more: Partial<CommandPaletteRow> = {}): CommandPaletteRow => ({
    words,
    hint,
    group: 'processes',
    impossible: '',
    run: () => undefined,
    ...more,
  });
  const already = { impossible: 'That would have no effect.', isRedundant: true };
  const ROWS = [
    row('Restart store 1', 'restart process=store-1', already),
    row('Restart store 12', 'restart process=store-12'),
    row('Restart capture A', 'restart process=capture-1', already),
    row('Restart capture B', 'restart process=capture-2'),
    row('Move the leader of Region 1 to store 2', 'transferLeader region=1 store=2'),
    row('Undo', 'Ctrl Z', { impossible: 'There is nothing to undo.' }),
    row('Undo after a disaster', 'dr-undo', { group: 'stories' }),
  ];

  it('is a setting only if its name or path is typed; its description lists it', () => {
    const online = { do: 'storeConfig', name: 'cdc.min-ts-interval' } as const;
    const field = {
      path: 'config.cdc.minTsIntervalUs',
      value: 1,
      meaning: 'How often a store advances.',
      online,
    };
    const setting = row('Change it …', '', {
      group: 'settings',
      setting: { field, name: 'the resolved-ts interval' },
    });
    const found = (text: string) =>
      rankPaletteRows([...ROWS, setting], text, [])
        .filter((each) => each === setting)
        .map((each) => isMeant(each, text));
    expect(['min-ts-interval', 'minTsIntervalUs', 'resolved interval'].map(found)).toEqual([
      [true],
      [true],
      [true],
    ]);
    expect(['often advances', 'undo', ''].map(found)).toEqual([[false], [], []]);
  });

  it.each([
    ['restart store 1', ['Restart store 1']],
    ['restart store 3', []],
    ['restart capture a', ['Restart capture A']],
    ['restart capture 2', ['Restart capture B']],
    ['move leader 2 to store 1', []],
    ['restart c', ['Restart capture B', 'Restart capture A']],
    ['undo', ['Undo']],
    ['load 5', []],
    ['undo after a disaster', ['Undo after a disaster']],
    ['dr-undo ', ['Undo after a disaster']],
  ])('for “%s” is the first of %j', (text, expected) => {
    const meant = rankPaletteRows(ROWS, text, ['dr-undo']).filter((each) => isMeant(each, text));
    expect(meant.map(({ words }) => words)).toEqual(expected);
  });

  it('is never an action that would change nothing, until that is searched for', () => {
    expect(rankPaletteRows(ROWS, '', []).filter(({ isRedundant }) => isRedundant)).toEqual([]);
  });
});
