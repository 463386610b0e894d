import { describe, expect, it } from 'vitest';
import { paletteMatchScore } from './palette-rank.ts';

const LOSSY =
  'Lose messages on the link zone 1 – Recovery site\tfault id=lossy-az-1-dr fault=lossy-link\tlinks';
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
