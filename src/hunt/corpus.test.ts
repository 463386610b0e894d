import { expect, test } from 'vitest';
import { Rng } from '../base/rng.ts';
import type { CoveragePointId } from '../model/coverage-points.ts';
import { US_PER_S } from '../model/time.ts';
import type { ScenarioCommand } from '../scenario/document/document.ts';
import { nemesisTikvStory } from '../scenario/library/nemesis-tikv.ts';
import type { TrialResult } from './job.ts';
import { trialBranchingFrom, CoverageGuidedCorpus } from './corpus.ts';

const S = US_PER_S;

function played(id: string, ...marks: CoveragePointId[]): TrialResult {
  return {
    scenario: { ...nemesisTikvStory, id },
    finding: null,
    control: null,
    linkFingerprint: { steps: 0, digits: [] },
    events: 1,
    refused: [],
    actions: {},
    paths: {},
    isJudged: true,
    marks: marks.map((mark) => ({ mark, process: 'store-1', region: 1, at: 2 * S })),
  };
}

test('most branches leave the trial that reached a rare mark, until they have used it up', () => {
  const leads = new CoverageGuidedCorpus();
  leads.note(played('rare', 'raft.snapshot-on-merging-peer'));
  for (let i = 0; i < 30; i++) leads.note(played('common', 'raft.snapshot-applied'));
  const ids = Array.from({ length: 200 }, (_, i) => leads.follow(Rng.fromSeed(i)).scenario.id);
  expect(ids.slice(0, 10).filter((id) => id === 'rare').length).toBeGreaterThan(7);
  expect(ids.slice(100).filter((id) => id === 'common').length).toBeGreaterThan(20);
});

test('marks are rare until one trial in sixteen has reached them', () => {
  const leads = new CoverageGuidedCorpus();
  leads.note(played('rare', 'merge.rolled-back'));
  expect(leads.rare).toEqual([]);
  for (let i = 0; i < 30; i++) leads.note(played('common', 'raft.snapshot-applied'));
  expect(leads.rare).toEqual(expect.arrayContaining(['merge.rolled-back', 'merge.applied']));
  expect(leads.rare).not.toContain('raft.snapshot-applied');
});

test('a branch keeps the commands up to its moment, and of the later ones only the ending', () => {
  const commands: ScenarioCommand[] = [
    { at: S, do: 'kill', process: 'store-1' },
    { at: 3 * S, do: 'restart', process: 'store-1' },
    { at: 4 * S, do: 'disaster' },
    { at: 5 * S, do: 'recover', way: 'undo' },
    { at: 6 * S, do: 'recover', way: 'undo' },
    { at: 7 * S, do: 'expectRecovery' },
  ];
  const { scenario } = trialBranchingFrom(
    { ...nemesisTikvStory, commands },
    { at: 2 * S, process: null, region: null },
    Rng.fromSeed(0),
  );
  expect(scenario.commands.map(({ at }) => at / S)).toEqual([1, 4, 6]);
  expect(scenario.workload).toMatchObject([{ endAtUs: 0 }, { endAtUs: 0 }]);
});
