import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { inOrder } from '../../src/scenario/document/commands.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { withRule } from '../../src/scenario/rules/index.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { answerOf } from '../../src/ui/course/answers.ts';
import { CHAPTERS, stallDisk } from '../../src/scenario/library/chapters.ts';
import type { ChapterId } from '../../src/scenario/library/chapters.ts';
import { CHAPTER_STOPS } from '../../src/scenario/library/lessons/chapters.ts';
import { slowWrites, writesAt } from '../../src/ui/course/writes.ts';
import { en } from '../../src/ui/strings/en/index.ts';
import { course as zh } from '../../src/ui/strings/zh/page/course.ts';
import { kindsFor } from '../../src/ui/subjects/kinds.ts';
import { writtenCaptions } from '../../src/ui/narration/narrate.ts';
import { plainOf } from '../../src/ui/narration/markup.ts';
import { createEngine } from '../../src/engine/index.ts';
import { recordsOf } from '../../src/ui/subjects/subject.ts';
import { EngineHost } from '../../src/worker/host.ts';

const newEngine = () => new EngineHost({ frame: (frame) => frame, marks: (marks) => marks });
const chapterOf = (id: ChapterId) =>
  must(
    CHAPTERS.find((chapter) => chapter.id === id),
    id,
  );
const storyOf = (id: ChapterId) => must(libraryDoc(chapterOf(id).story), 'its story');

const textsOf = (id: ChapterId) => en.course.chapters[id];

/** The option that a chapter's texts take to be right: the one without a reply. */
function taught(id: ChapterId): string {
  const { options, replies } = textsOf(id);
  return Object.keys(options)
    .filter((option) => !(option in replies))
    .join();
}

test.each(CHAPTERS)(
  'chapter $id: the run gives the answer that it teaches, and its task can be done',
  async (chapter) => {
    const scenario = storyOf(chapter.id);
    const engine = newEngine();
    const { right, words } = await answerOf(chapter, scenario, engine);
    expect(right, words).toBe(taught(chapter.id));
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

const withCommands =
  (change: (commands: ScenarioDoc['commands']) => ScenarioDoc['commands']) => (scenario: ScenarioDoc) => ({
    ...scenario,
    commands: inOrder(change(scenario.commands)),
  });

const withStreams = (scenario: ScenarioDoc): ScenarioDoc => ({
  ...scenario,
  cluster: { ...scenario.cluster, streaming: must(scenario.cluster.streaming, 'streams').toReversed() },
});

test.each<[ChapterId, string, (scenario: ScenarioDoc) => ScenarioDoc]>([
  ['write', 'disk', withCommands((all) => [...all, { ...stallDisk(2), at: 2_000_000 }])],
  ['leader', 'back', withCommands((all) => [...all, { at: 3_750_000, do: 'kill', process: 'store-2' }])],
  ['leader', 'trip', withCommands(() => [])],
  ['clock', 'own', without('R-RMT-LEADER')],
  ['resolved', 'copied', withCommands(() => [])],
  ['capture', 'received', without('R-REDISPATCH-FROM-CKPT')],
  ['sink', 'atomic', withCommands((all) => all.filter((command) => command.do !== 'kill'))],
  ['disaster', 'same', withCommands(() => [])],
  ['views', 'nothing', withCommands(() => [])],
  ['views', 'stale', withStreams],
])('the answer of chapter %s follows a changed run to “%s” @full', async (id, right, change) => {
  const answer = await answerOf(chapterOf(id), change(storyOf(id)), newEngine());
  expect(answer.right, answer.words).toBe(right);
});

test.each([
  ['English', en.course],
  ['Chinese', zh.course],
])('in %s every wrong option has a reply of its own, and the options keep their order', (_, { chapters }) => {
  const all = CHAPTERS.flatMap(({ id }) => {
    const { options, replies } = chapters[id];
    expect(Object.keys(options)).toEqual(Object.keys(textsOf(id).options));
    expect(Object.keys(replies)).toEqual(Object.keys(options).filter((option) => option !== taught(id)));
    return Object.values<string>(replies);
  });
  expect(new Set(all).size).toBe(all.length);
});

test('the right option is in every place, and in none for more than four chapters', () => {
  const places = CHAPTERS.map(({ id }) => Object.keys(textsOf(id).options).indexOf(taught(id)));
  for (const place of [0, 1, 2, 3]) {
    const chapters = places.filter((each) => each === place).length;
    expect(chapters, `place ${place}`).toBeGreaterThan(0);
    expect(chapters, `place ${place}`).toBeLessThanOrEqual(4);
  }
});

test.each(CHAPTERS)(
  'chapter $id has two to four stops, each at a later moment, up to its question',
  ({ id, askedAt }) => {
    const moments = CHAPTER_STOPS[id].map(({ on }) => ('at' in on ? on.at : Infinity));
    expect([2, 3, 4]).toContain(moments.length);
    expect(moments.filter((at, i) => at > askedAt || at <= (moments[i - 1] ?? 0))).toEqual([]);
  },
);

test('the answer of chapter sink names the sum at the moment that is shown, not the worst one @full', async () => {
  const answeredAt = 11_500_000;
  const engine = engineOf('sink');
  engine.advance(answeredAt);
  const sum = must(engine.frame().targets[0]?.balances?.sum, 'a sum');
  const { words } = await answerOf({ ...chapterOf('sink'), answeredAt }, storyOf('sink'), newEngine());
  expect(words.replaceAll(',', '')).toContain(`sum ${sum} instead of 4000`);
});

/** Words that would give each chapter's answer away. */
const TELLTALE: Readonly<Record<ChapterId, RegExp>> = {
  write: /any two|own disk|leader’s disk/i,
  leader: /election|timeout|timer|\ba second\b/i,
  split: /two hot Regions|leads both|transfers|moves a leader/i,
  clock: /\bpast\b|advances|above/i,
  resolved: /lowest|slowest|held back|holding|timestamp order/i,
  capture: /resumes|from the checkpoint|saves the checkpoint/i,
  sink: /twice|replay|at least once|old balances|wrong/i,
  disaster: /lacks|in part|wrong|\btorn?\b|add up/i,
  zones: /latency|as fast|no write waits|no vote/i,
  views: /\blogs?\b|keep their changes|only the join/i,
};

function engineOf(id: ChapterId) {
  const built = createEngine(storyOf(id), { history: true });
  if (!built.ok) throw new Error(built.error);
  return built.value;
}

test.each(CHAPTERS)('chapter $id: nothing before the question states its answer', ({ id, askedAt }) => {
  const engine = engineOf(id);
  engine.advance(askedAt);
  // Show everything has the story's own captions.
  const captions = writtenCaptions(storyOf(id), engine.marks(), askedAt, Infinity);
  const { title, teaser, replies } = textsOf(id);
  const stops = CHAPTER_STOPS[id].map(({ caption }) => caption.replaceAll('**', ''));
  const before = [title, teaser, ...stops, ...captions.map(({ words }) => plainOf(words))];
  expect(before.filter((words) => TELLTALE[id].test(words))).toEqual([]);
  // A pattern that matched nothing at all would prove nothing.
  const later = [...storyOf(id).beats.map(({ caption }) => caption), ...Object.values<string>(replies)];
  expect(later.join(' ')).toMatch(TELLTALE[id]);
});

test.each(CHAPTERS)(
  'chapter $id: Break says so where it takes another story',
  ({ id, story, rule, brokenIn }) => {
    expect(/new run/.test(textsOf(id).breaks)).toBe((brokenIn ?? ruleById(rule)?.story) !== story);
  },
);

test.each([
  [500_100, '- - -', 0, false],
  [501_600, 'disk - -', 1, false],
  [1_300_000, 'disk disk memory', 2, true],
  [2_300_000, 'memory disk disk', 2, true],
  [3_300_000, 'disk memory memory', 1, false],
  [3_450_000, 'disk lost lost', 1, false],
  [5_000_000, 'disk disk disk', 2, true],
])(
  'at %i µs the scene of chapter 1 has the newest write as “%s”',
  async (at, states, counted, isAnswered) => {
    const engine = engineOf('write');
    engine.advance(at);
    const kinds = kindsFor({ is: 'log', region: 1, line: null });
    const records = await recordsOf((filter) => Promise.resolve(engine.trace(filter)), at, kinds, null);
    const put = must(writesAt(records, storyOf('write').commands, [1, 2, 3], at).puts.at(-1), 'a write');
    expect(put.copies.map((copy) => copy?.state ?? '-').join(' ')).toBe(states);
    expect(put.copies.filter((copy) => typeof copy?.savedUs === 'number')).toHaveLength(counted);
    expect([put.isCommitted, put.answeredUs !== null]).toEqual([isAnswered, isAnswered]);
    // The slow motion lasts until a healthy write is answered.
    const slow = slowWrites(storyOf('write').commands).find(({ from }) => from === put.at);
    if (at < 3_000_000) expect(slow?.to).toBeGreaterThan(put.at + (put.answeredUs ?? 0));
  },
);
