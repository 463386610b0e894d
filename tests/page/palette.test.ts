// @module-tag long

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { isMeant, rankPaletteRows } from '../../src/ui/actions/palette-rank.ts';
import { paletteRowForAction, paletteRowsForActionKinds } from '../../src/ui/actions/palette-rows.ts';
import type { CommandPaletteRow } from '../../src/ui/actions/palette-rows.ts';
import { allOfferedActions } from '../../src/ui/offers/offers.ts';

const ROWS = [
  ...allOfferedActions(engineAt(storyOf('first-light', { commands: [] }), 500_000).frame()).map((offer) =>
    paletteRowForAction(offer, () => undefined),
  ),
  ...paletteRowsForActionKinds(
    () => undefined,
    () => undefined,
  ),
];

function takenBy(text: string): CommandPaletteRow | undefined {
  const [best] = rankPaletteRows(ROWS, text, []);
  return best !== undefined && isMeant(best, text) ? best : undefined;
}

/** The things that a row acts on, such as "store 2", read from its action and not from its label. */
function targetsOf({ offer }: CommandPaletteRow): string[] {
  const fields = Object.entries({ ...offer?.action, ...(offer?.action.do === 'fault' && offer.action.with) });
  return fields.flatMap(([name, value]) => {
    if (typeof value === 'number' && ['region', 'target'].includes(name)) return `region ${value}`;
    if (typeof value === 'number' && ['store', 'from', 'to', 'addressOf'].includes(name))
      return `store ${value}`;
    const [, noun, number] =
      /^(?:az:|r-)?(store|az|capture)-(\w+)$/.exec(typeof value === 'string' ? value : '') ?? [];
    return noun === undefined ? [] : `${noun === 'az' ? 'zone' : noun} ${number}`;
  });
}

it.each([
  ['kill zone 3', 'killAz az=az-3'],
  ['power off 3', 'killAz az=az-3'],
  ['3 zone kill', 'killAz az=az-3'],
  ['move leader region 3', 'transferLeader region=3 store=3'],
  ['move leader store 1 region 2', 'transferLeader region=2 store=1'],
  ['remove replica region 3', 'removePeer region=3 store=3'],
  ['merge region 2', 'mergeRegion region=2 target=3'],
  ['merge into region 2', 'mergeRegion region=1 target=2'],
  ['cut capture b store 3', 'fault id=cut-capture-b-store-3 fault=cut-link from=capture-b to=store-3'],
  ['kill region 3', undefined],
])('Enter after “%s” takes %s', (text, action) => {
  expect(takenBy(text)?.hint).toBe(action);
});

it('Enter acts on the target that was typed, in any order of the words, or does nothing', async () => {
  const allTargets = [...new Set(ROWS.flatMap(targetsOf))];
  // The verbs of each kind of action: its id, and its label up to the first target.
  const verbs = new Set(
    ROWS.flatMap(({ words, offer }) => [
      offer?.action.do ?? '',
      words.split(/ (?:Region|store|zone|capture) /)[0] ?? '',
      words.split(' ')[0] ?? '',
    ]).filter((verb) => !/\b(\d+|[a-z])\b/i.test(verb.replace(' a ', ' '))),
  );
  let taken = 0;
  const judge = (text: string, typed: readonly string[]) => {
    const row = takenBy(text);
    if (row === undefined) return;
    taken++;
    expect(targetsOf(row), `“${text}” takes “${row.words}”`).toEqual(expect.arrayContaining([...typed]));
  };
  for (const verb of verbs)
    for (const target of allTargets)
      for (const text of [`${verb} ${target}`, `${target} ${verb}`]) judge(text, [target]);
  await fc.assert(
    fc.property(
      fc.constantFrom(...ROWS).chain((row) => {
        const parts = [row.words.split(' ')[0] ?? '', ...new Set(targetsOf(row))];
        return fc.shuffledSubarray(parts, { minLength: parts.length });
      }),
      (parts) =>
        judge(
          parts.join(' '),
          parts.filter((part) => allTargets.includes(part)),
        ),
    ),
    { numRuns: 300 },
  );
  expect(taken).toBeGreaterThan(500);
});
