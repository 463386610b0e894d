// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { physicalMs } from '../../src/model/ts.ts';
import { withOtherReplicationMode } from '../../src/scenario/document/baselines.ts';
import { sortCommands } from '../../src/scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../src/scenario/document/document.ts';
import {
  QUIZ_QUESTIONS,
  type QuizQuestion,
  type QuizQuestionId,
} from '../../src/scenario/library/lessons/questions.ts';
import { quizQuestionAt, learningStepAt, scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { LEARNING_PATH_IDS, stepsOfLearningPath } from '../../src/scenario/library/paths.ts';
import { withRuleSwitched } from '../../src/scenario/rules/index.ts';
import { firstTrueKey } from '../../src/ui/base/first-true.ts';
import { questionStopIndex, createLesson, timedLessonStopsOf } from '../../src/ui/state/lesson.ts';
import { accountsPictureAt } from '../../src/ui/subjects/accounts.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { Trace } from './answers/oracle.ts';

type Change = (run: ScenarioDoc) => ScenarioDoc;

function lessonWith(question: QuizQuestion) {
  const place = must(
    stepsOfLearningPath(question.path).find((each) => quizQuestionAt(each) === question),
    'its step',
  );
  return { ...createLesson(must(scenarioOfLesson(place), 'a run'), learningStepAt(place)?.stops), question };
}

/** A step's trace, with its frames at the question, at the stop that reveals the answer, and at the last stop. */
function play(id: QuizQuestionId, change: Change = (run) => run) {
  const lesson = lessonWith(QUIZ_QUESTIONS[id]);
  const engine = engineOf({ ...change(lesson.run), stopOnViolation: false }, false);
  const [trace, records] = [new Trace(), [] as TraceRecord[]];
  engine.observe({
    onRecord: (record) => {
      trace.add(record);
      records.push(record);
    },
  });
  const frameAt = (stop: number) => {
    engine.advance(must(timedLessonStopsOf(lesson).at(stop), 'a stop').at);
    return engine.frame();
  };
  const [asked, shown, last] = [
    frameAt(questionStopIndex(lesson)),
    frameAt(questionStopIndex(lesson) + 1),
    frameAt(-1),
  ];
  const puts = trace.all('client.acked').filter(({ op }) => op === 'put');
  return { run: engine.doc, trace, records, puts, asked, shown, last };
}

/** The option that a run makes true. */
const JUDGES: Record<QuizQuestionId, (played: ReturnType<typeof play>) => string> = {
  write: ({ puts, asked, shown }) =>
    firstTrueKey(
      {
        election: shown.regions[0]?.leader !== asked.regions[0]?.leader,
        answered: puts.some(({ at }) => at > asked.at && at <= shown.at),
      },
      'disk',
    ),
  leader({ puts, run }) {
    const waitUs = Math.max(...puts.map(({ latencyUs }) => latencyUs));
    const beatUs = run.config.raft.heartbeatTicks * run.config.raft.tickUs;
    return firstTrueKey(
      { trip: waitUs < beatUs / 2, heartbeat: waitUs < 2 * beatUs, timeout: waitUs < 1.5 * US_PER_S },
      'back',
    );
  },
  split({ shown: { regions } }) {
    expect(regions).toHaveLength(2);
    return regions.every(({ leader }) => leader === 1) ? 'all' : 'half';
  },
  clock({ puts: [v1, v2] }) {
    if (!v1 || !v2) return 'refused';
    return firstTrueKey({ own: v2.ts < v1.ts, above: physicalMs(v2.ts) === physicalMs(v1.ts) }, 'now');
  },
  resolved({ puts, trace, shown }) {
    const end = must(
      shown.regions.find(({ id }) => id === 1),
      'Region 1',
    ).endWords;
    const late = puts.filter(({ at, key }) => at > shown.at - 1.9 * US_PER_S && key < end);
    const copied = trace.all('sink.wrote').some(({ ts }) => late.some((put) => put.ts === ts));
    return firstTrueKey({ unanswered: late.length === 0, copied }, 'held');
  },
  capture({ trace, asked, shown }) {
    const resumed = trace
      .all('span.table-state')
      .filter(({ at, state }) => at > asked.at && at < shown.at && state === 'Replicating');
    const saved = trace.all('changefeed.checkpoint').findLast(({ at }) => at <= asked.at)?.checkpoint;
    expect(resumed).toHaveLength(2);
    return resumed.every(({ checkpoint }) => checkpoint === saved) ? 'checkpoint' : 'received';
  },
  sink({ asked, shown, last }) {
    const [before, during, after] = [asked, shown, last].map(({ targets }) => targets[0]?.balances?.sum);
    return firstTrueKey({ forever: after !== before, passing: during !== before }, 'atomic');
  },
  disaster: ({ records, asked, last }) =>
    firstTrueKey(
      {
        wrong: accountsPictureAt(records, last.at).sum !== accountsPictureAt(records, asked.at).sum,
        older: (last.recovery?.lostTxns ?? 0) > 0,
      },
      'same',
    ),
  views({ asked, last }) {
    const [before, after] = [asked, last].map(({ streams }) =>
      streams[0]?.views.find(({ name }) => name === 'accounts'),
    );
    return firstTrueKey(
      { stale: (after?.ageUs ?? 0) > 2 * US_PER_S, log: (after?.logBytes ?? 0) > (before?.logBytes ?? 0) },
      'nothing',
    );
  },
  zones({ run, last }) {
    const [relayed = NaN, direct = NaN] = [last, play('zones', withOtherReplicationMode).last].map(
      ({ outcome }) => outcome.service.latency?.p50Ms,
    );
    const hopMs = run.config.net.intraAzUs / US_PER_MS;
    return firstTrueKey({ none: relayed - direct < hopMs / 2, hop: relayed < 1.5 * direct }, 'twice');
  },
};

/** Words that would give each answer away. */
const TELLTALE: Record<QuizQuestionId, RegExp> = {
  write: /any two|own disk/i,
  leader: /election|timer|\ba second\b/i,
  split: /both leaders|does not move/i,
  clock: /\bpast\b|above/i,
  resolved: /is delayed|timestamp order/i,
  capture: /resume|checkpoint is saved/i,
  sink: /twice|replay|wrong/i,
  disaster: /partially|wrong/i,
  views: /\blogs?\b/i,
  zones: /never wait|do not vote/i,
};

describe.each(Object.keys(QUIZ_QUESTIONS) as QuizQuestionId[])('the question on %s', (id) => {
  const question: QuizQuestion = QUIZ_QUESTIONS[id];

  test('has the right option of its run', () => {
    expect(JUDGES[id](play(id))).toBe(question.right);
  });

  test('is not answered by the stops before it', () => {
    const lesson = lessonWith(question);
    const before = lesson.stops.slice(0, questionStopIndex(lesson) + 1).map(({ caption }) => caption);
    expect(before).not.toEqual([]);
    expect(before.join(' ')).not.toMatch(TELLTALE[id]);
    expect(Object.values(question.options).join(' ')).toMatch(TELLTALE[id]);
  });
});

const without =
  (rule: string): Change =>
  (run) => ({ ...run, rules: withRuleSwitched(run.rules, rule, false) });
const adding =
  (command: ScenarioCommand): Change =>
  (run) => ({ ...run, commands: sortCommands([...run.commands, command]) });
const healthy: Change = (run) => ({ ...run, commands: [] });

test.each<[QuizQuestionId, string, Change]>([
  [
    'write',
    'disk',
    adding({ at: 2 * US_PER_S, do: 'fault', id: 'more', fault: 'stall-disk', with: { process: 'store-2' } }),
  ],
  ['leader', 'trip', healthy],
  ['clock', 'own', without('R-RMT-LEADER')],
  ['resolved', 'copied', healthy],
  ['sink', 'atomic', healthy],
  ['views', 'nothing', healthy],
])('the judge of %s follows a changed run to “%s” @full', (id, option, change) => {
  expect(JUDGES[id](play(id, change))).toBe(option);
});

test('the reply on the election names the write’s real wait', () => {
  const waitUs = Math.max(...play('leader').puts.map(({ latencyUs }) => latencyUs));
  expect(QUIZ_QUESTIONS.leader.options.timeout[1]).toContain(`${(waitUs / US_PER_S).toFixed(1)} s`);
});

test.each(LEARNING_PATH_IDS)('%s has a question and a Your turn', (path) => {
  expect(stepsOfLearningPath(path).some(quizQuestionAt)).toBe(true);
  expect(stepsOfLearningPath(path).some((place) => learningStepAt(place)?.stops.at(-1)?.answers)).toBe(true);
});
