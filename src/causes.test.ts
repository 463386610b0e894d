import { expect, test } from 'vitest';
import { engineOf, storyOf } from './engine/testing.ts';
import type { Frame } from './model/frame.ts';
import { US_PER_MS, US_PER_S } from './model/time.ts';
import type { ScenarioDoc } from './scenario/document/document.ts';
import { CATALOGUE } from './scenario/library/catalogue.ts';
import { stuckAfterUs } from './ui/base/timestamps.ts';
import { spokenMark } from './ui/causes/cell-mark.tsx';
import { cellMarkOf, locksThatHold } from './ui/causes/cells.ts';
import { notesOf } from './ui/causes/notes.ts';

const STEP_US = 100 * US_PER_MS;
const WAITED_MS = 500;

/** Waits that have no mark: a write that outlasts the fault that delayed it, and a transaction that keeps losing conflicts. */
const UNMARKED: Readonly<Record<string, readonly number[]>> = {
  'h10-failed-flush': [6.1, 6.2, 6.3, 6.4, 6.5, 6.6, 6.7, 6.8],
  'late-lock': [4.5, 4.6, 4.7],
  'ddl-job-lock': [8],
  'txn-bank': [1.1],
  'mq-order-lost': [4.8],
};

/** What the cells of running stores say, by replica. */
function cellsOf(frame: Frame, scenario: ScenarioDoc): Record<string, string> {
  const locks = locksThatHold(frame, stuckAfterUs(scenario));
  const running = frame.stores.filter(({ health, cluster }) => health === 'up' && cluster === 'upstream');
  return Object.fromEntries(
    frame.peers
      .filter(({ store }) => running.some(({ id }) => id === store))
      .flatMap((peer) => {
        const mark = cellMarkOf(frame, peer, peer.role, locks);
        return mark === null ? [] : [[`${peer.region}@${peer.store}`, spokenMark(mark)]];
      }),
  );
}

test('an entry of an older term is not said to lack its disks', () => {
  const scenario = storyOf('old-term-entry');
  const engine = engineOf(scenario, false);
  engine.advance(6.3 * US_PER_S);
  expect(cellsOf(engine.frame(), scenario)['1@1']).toBe('entry of an older term: 2 of 3, not committed');
});

test('a healthy cluster has no mark', () => {
  const scenario = storyOf('first-light');
  const engine = engineOf(scenario, false);
  for (let at = STEP_US; at < (scenario.commands[0]?.at ?? 0); at += STEP_US / 3) {
    engine.advance(Math.round(at));
    expect([cellsOf(engine.frame(), scenario), notesOf(engine.frame())], `${at} µs`).toEqual([{}, []]);
  }
});

test.each(CATALOGUE.map(({ id }) => id))(
  '%s shows a cause whenever a write has waited half a second',
  (id) => {
    const scenario = storyOf(id);
    const engine = engineOf(scenario, false);
    const bare: number[] = [];
    for (let at = STEP_US; at <= 12 * US_PER_S && !engine.ended; at += STEP_US) {
      engine.advance(at);
      const frame = engine.frame();
      if ((frame.outcome.service.oldestWaitingMs ?? 0) < WAITED_MS) continue;
      const isDown = frame.processes.some(({ health }) => health !== 'up');
      if (!isDown && frame.faults.length + Object.keys(cellsOf(frame, scenario)).length === 0)
        bare.push(at / US_PER_S);
    }
    expect(bare).toEqual(UNMARKED[id] ?? []);
  },
);
