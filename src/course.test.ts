import { expect, test } from 'vitest';
import { must } from './base/assert.ts';
import { inOrder } from './scenario/document/commands.ts';
import type { ScenarioDoc } from './scenario/document/document.ts';
import { libraryDoc } from './scenario/library/index.ts';
import { withRule } from './scenario/rules/index.ts';
import { ruleById } from './ui/state/rules.ts';
import { answerOf } from './ui/course/answers.ts';
import { CHAPTERS } from './ui/course/chapters.ts';
import type { ChapterId } from './ui/course/chapters.ts';
import { EngineHost } from './worker/host.ts';

const newEngine = () => new EngineHost({ frame: (frame) => frame, marks: (marks) => marks });
const chapterOf = (id: ChapterId) =>
  must(
    CHAPTERS.find((chapter) => chapter.id === id),
    id,
  );
const storyOf = (id: ChapterId) => must(libraryDoc(chapterOf(id).story), 'its story');

/** What each chapter's texts teach. */
const TAUGHT: Readonly<Record<ChapterId, string>> = {
  write: 'wait',
  leader: '3 6',
  split: 'reads',
  clock: 'after',
  resolved: 'all',
  capture: 'checkpoint',
  sink: 'twice',
  disaster: 'wrong',
  zones: 'half',
  views: 'all',
};

test.each(CHAPTERS)(
  'chapter $id: the run gives the answer that it teaches, and its task can be done',
  async (chapter) => {
    const scenario = storyOf(chapter.id);
    const engine = newEngine();
    const { right, words } = await answerOf(chapter, scenario, engine);
    expect(right.join(' '), words).toBe(TAUGHT[chapter.id]);
    expect(ruleById(chapter.rule)).not.toBeNull();
    const { task } = chapter;
    if ('move' in task) {
      expect(scenario.commands.map((command) => command.do)).toContain(task.move);
      return;
    }
    await engine.load(scenario);
    await engine.seek(chapter.taskAt, Infinity);
    for (const action of task.act) expect(await engine.act(action)).toMatchObject({ ok: true });
  },
);

const without = (rule: string) => (scenario: ScenarioDoc) => ({
  ...scenario,
  stopOnViolation: false,
  rules: withRule(scenario.rules, rule, false),
});

test.each<[ChapterId, (scenario: ScenarioDoc) => ScenarioDoc, string]>([
  ['write', without('R-ACK-AFTER-PERSIST'), 'one'],
  ['clock', without('R-RMT-LEADER'), 'before'],
  ['capture', without('R-REDISPATCH-FROM-CKPT'), 'resolved'],
  [
    'leader',
    (scenario) => ({ ...scenario, commands: inOrder([{ at: 3_750_000, do: 'kill', process: 'store-1' }]) }),
    '1 4',
  ],
  ['resolved', (scenario) => ({ ...scenario, commands: [] }), 'nobody'],
])('the answer of chapter %s follows a changed run', async (id, change, right) => {
  const answer = await answerOf(chapterOf(id), change(storyOf(id)), newEngine());
  expect(answer.right.join(' '), answer.words).toBe(right);
});
