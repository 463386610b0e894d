// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngine } from '../../src/engine/index.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { applyEdit, type ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import { newScenario } from '../../src/scenario/builder/presets.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import { statusNotesInFrame } from '../../src/ui/causes/status-notes.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { disruptionCauseLabels } from '../../src/ui/story/disruption-labels.ts';

const FAULT_AT = 2 * US_PER_S;
const ZONE_2 = [2, 5];

/** Plays six stores and 150 Regions with `fault` in zone 2, which causes more role changes than the narration retains. */
function runWith(fault: string) {
  const edits: ScenarioEdit[] = [
    ...['az-1', 'az-2', 'az-3'].map((zone) => ({ do: 'addServer', kind: 'store', zone }) as const),
    { do: 'regions', value: 150 },
    { do: 'addCommand', command: { at: FAULT_AT, ...orThrow(parseAction(fault)) } },
  ];
  const scenario = edits.reduce((before, edit) => {
    const next = applyEdit(before, edit);
    return must(next.ok ? next.value : null, edit.do);
  }, newScenario(''));
  return { scenario, engine: orThrow(createEngine(scenario, { history: true })) };
}

test.each(['killAz az=az-2', 'fault id=cut fault=partition-az az=az-2'])(
  'after %s, elections are counted, and the zone has one label',
  (fault) => {
    const { scenario, engine } = runWith(fault);
    engine.advance(FAULT_AT - 1);
    const lost = engine
      .frame()
      .regions.flatMap(({ id, cluster, leader }) =>
        cluster === 'upstream' && ZONE_2.includes(leader) ? id : [],
      );
    const wonAt = new Map<number, number>();
    engine.observe({
      onRecord: ({ at, event }) => {
        if (event.kind === 'raft.role-changed' && event.role === 'leader' && !wonAt.has(event.region))
          wonAt.set(event.region, at);
      },
    });
    engine.advance(FAULT_AT + 1.3 * US_PER_S);
    expect(wonAt.size).toBeGreaterThan(1);
    expect(narrateRun(engine, scenario).plain).toContain(
      `${wonAt.size} of ${lost.length} Regions have a leader again.`,
    );

    engine.advance(FAULT_AT + 3.5 * US_PER_S);
    expect(
      statusNotesInFrame(engine.frame()).flatMap(({ sentence }) =>
        sentence.includes('PD marks') ? sentence : [],
      ),
    ).toEqual([expect.stringMatching(/^AZ 2: PD marks 2 stores Down in/)]);

    engine.advance(FAULT_AT + 6 * US_PER_S);
    expect(narrateRun(engine, scenario).steps).toContainEqual(
      expect.objectContaining({
        words: `${lost.length} of ${lost.length} Regions have a leader`,
        at: Math.max(...wonAt.values()),
      }),
    );
    const frame = engine.frame();
    const labels = disruptionCauseLabels(engine.journal(0, engine.at).costs, frame, scenario.commands).map(
      ({ words }) => words,
    );
    expect(labels.filter((words) => /store [25]|capture B/.test(words))).toEqual([]);
    expect(labels.join()).toMatch(/AZ 2 is (down|isolated)/);
  },
);

test('a second fault is labelled from its moment, after the cluster has long got over the first', () => {
  const secondAt = 30 * US_PER_S;
  const commands = [
    { at: FAULT_AT, do: 'kill', process: 'store-3' },
    { at: secondAt, do: 'kill', process: 'store-2' },
  ] as const;
  const engine = orThrow(createEngine({ ...newScenario(''), commands }, { history: true }));
  engine.advance(secondAt + 3 * US_PER_S);
  const late = engine.journal(secondAt, engine.at).costs.filter(({ to }) => to > secondAt);
  expect(late.map(({ of }) => of)).toEqual(expect.arrayContaining(['writes', 'changefeed']));
  for (const { causes } of late) expect(causes[0]?.from).toBeLessThanOrEqual(secondAt + 100_000);
});
