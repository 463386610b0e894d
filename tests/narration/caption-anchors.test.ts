// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { parseTimedCommand } from '../../src/scenario/actions/parse-action.ts';
import type { CaptionSpec } from '../../src/scenario/document/document.ts';
import { captionAnchorsAtPlayhead } from '../../src/ui/script/authoring.ts';
import { INITIAL_UI_STATE } from '../../src/ui/state/store.ts';

const S = 1_000_000;
const AFTER_US = 2 * S;

/** Plays until shortly after the action. So few records are kept that the run has forgotten its beginning, as it has when it is long. */
function played(line: string, at: number, beats: readonly CaptionSpec[]) {
  const { action } = orThrow(parseTimedCommand(`at=0s ${line}`));
  const scenario = storyOf('a-store-dies', { commands: [{ at, ...action }], beats });
  const engine = orThrow(createEngine(scenario, { history: true, recordsMax: 500, checks: [] }));
  engine.advance(at + AFTER_US);
  return engine;
}

test.each([
  ['kill process=store-2', 'region:2', { kind: 'raft.role-changed', role: 'leader' }],
  ['transferLeader region=2 store=3', 'region:2', { kind: 'raft.role-changed', role: 'leader', store: 3 }],
  ['splitRegion region=2 key=g', 'region:2', { kind: 'region.split-proposed' }],
  ['kill process=store-2', 'store:2', { kind: 'process.crashed' }],
  ['fault id=cut fault=partition-az az=az-2', null, { kind: 'fault.began' }],
])('a caption follows `%s` with %s selected, when it is moved by 2 s', async (line, selection, event) => {
  const engine = played(line, S, []);
  const { doc: scenario, at: cursor } = engine;
  const state = {
    ...INITIAL_UI_STATE,
    scenario,
    commands: scenario.commands,
    frame: engine.frame(),
    selection,
    cursor,
  };
  const found = await captionAnchorsAtPlayhead(
    { trace: (filter) => Promise.resolve(engine.trace(filter)) },
    state,
  );
  const anchor = must(orThrow(found)[0], 'an anchor');
  expect(anchor.event).toMatchObject(event);
  expect(anchor.at).toBeGreaterThanOrEqual(S);
  const cameAt = (at: number) =>
    played(line, at, [{ id: 'mine', caption: 'Mine.', on: anchor.on }])
      .marks()
      .find(({ beat }) => beat === 'mine')?.at;
  expect(cameAt(S)).toBe(anchor.at);
  expect(cameAt(3 * S)).toBeGreaterThanOrEqual(3 * S);
});
