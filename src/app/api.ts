import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { RunCondition } from '../model/condition.ts';
import type { Moment, RaftideApi, TimedText, RangeSelection } from '../model/page-api.ts';
import { RANGE_MIN_US, type TimeRange } from '../model/range.ts';
import { RELEASE_NAME } from '../model/release.ts';
import { formatTimeToMs, parseDuration } from '../model/time.ts';
import { interactiveEndTime, isContinueRunCommand } from '../scenario/document/continuation.ts';
import { isTestWrite } from '../scenario/document/test-write.ts';
import { say } from '../ui/strings/index.ts';
import { parseCondition } from '../ui/state/conditions.ts';
import { editCommand, removeCommand } from '../ui/state/command-edits.ts';
import type { Page } from '../ui/state/page.ts';
import { fetchRangeTable, selectRange, zoomChartTo } from '../ui/state/range.ts';
import { crashOf } from '../ui/state/store.ts';
import type { Commands } from '../ui/state/history.ts';
import type { RefusalReason } from '../worker/protocol.ts';
import { runToOpenFromScenario, runToOpenFromUrl, readScenarioDocument } from './address.ts';
import type { RunToOpen } from './address.ts';
import { ApiCallQueue } from './api-call-queue.ts';
import { withArgumentChecks } from './checked-api.ts';
import type { RunOpener } from './opener.ts';
import { isUserActingInLesson, exitLessonToFullView } from '../ui/state/lesson.ts';

declare global {
  interface Window {
    raftide: RaftideApi;
  }
}

export function createApi(page: Page, ready: Promise<true>, opener: RunOpener): RaftideApi {
  const callQueue = new ApiCallQueue(ready, () => page.controller.settled());
  const api: RaftideApi = {
    version: RELEASE_NAME,
    ready,
    ...playingCalls(page, callQueue, opener),
    ...editingCalls(page, callQueue),
    ...lookingCalls(page, callQueue),
    ...rangeCalls(page, callQueue),
  };
  for (const name of [
    'load',
    'runUntil',
    'playUntil',
    'show',
    'undo',
    'redo',
    'edit',
    'seek',
    'do',
    'link',
    'selectRange',
    'tries',
  ] as const) {
    const call: (...args: never[]) => Promise<unknown> = api[name].bind(api);
    Object.assign(api, {
      [name]: (...args: never[]) => call(...args).catch((error: unknown) => fail(String(error))),
    });
  }
  return withArgumentChecks(api);
}

/** The API calls that open a run and move its playhead. */
function playingCalls(page: Page, order: ApiCallQueue, opener: RunOpener) {
  const { controller, store } = page;
  return {
    idle: () =>
      order.next(async (release) => {
        release();
        await controller.idle();
        return true as const;
      }),
    load: (spec) =>
      order.next(async (release) => {
        const read = await readSpec(spec);
        if (!read.ok) return read;
        release();
        const loadResult = await opener.openForScript(read.value);
        const { scenario } = read.value;
        return loadResult.ok
          ? ok({ title: scenario.title, untilUs: interactiveEndTime(scenario) })
          : loadResult;
      }),
    play: (rate) =>
      order.next(() => {
        if (rate !== undefined || !isUserActingInLesson(store.getState())) exitLessonToFullView(store);
        controller.play(rate);
        return true as const;
      }),
    pause: () =>
      order.next(async (release) => {
        release();
        controller.pause();
        await controller.idle();
        return true as const;
      }),
    step: (what) =>
      order.onArrival(async (release) => {
        release();
        await controller.step(what);
        return momentOf(page);
      }),
    runUntil: (condition) =>
      order.onArrival(async (release) => {
        const parsedCondition = parseCondition(condition);
        if (!parsedCondition.ok) return parsedCondition;
        release();
        const runResult = await controller.runUntil(parsedCondition.value);
        return runResult.ok ? { ok: true, value: { ...momentOf(page), met: runResult.value } } : runResult;
      }),
    playUntil: (goal) =>
      order.onArrival(async (release) => {
        const read = readGoal(goal);
        if (!read.ok) return read;
        const { playUntil } = await import('./presenting.ts');
        release();
        // Leave the lesson, unless the user is in its "Your turn" exercise, which can play inside the lesson. Playing to 'outcome' always
        // leaves it, since no outcome is measured in a lesson.
        if (read.value === 'outcome' || !isUserActingInLesson(store.getState())) exitLessonToFullView(store);
        const playResult = await playUntil(page, read.value);
        if (!playResult.ok) return playResult;
        const effects = read.value === 'outcome' ? (store.getState().experiment?.effects ?? null) : null;
        return ok({ ...momentOf(page), met: playResult.value, ...(effects === null ? {} : { effects }) });
      }),
    seek: (at) =>
      order.next(async (release) => {
        const parsedTime = readTime(at);
        if (!parsedTime.ok) return parsedTime;
        release();
        exitLessonToFullView(store);
        await controller.seek(parsedTime.value);
        const crash = crashOf(store.getState());
        return crash === null ? { ok: true, value: momentOf(page) } : fail(crash.error);
      }),
  } satisfies Partial<RaftideApi>;
}

/** The API calls that add, edit and undo the run's commands. */
function editingCalls(page: Page, order: ApiCallQueue) {
  const { controller, store } = page;
  return {
    do: (action) =>
      order.onArrival(async () => {
        const { parseAction, parseActionObject } = await import('../scenario/actions/parse-action.ts');
        const parsedAction = typeof action === 'string' ? parseAction(action) : parseActionObject(action);
        return parsedAction.ok ? withMoment(page, await controller.act(parsedAction.value)) : parsedAction;
      }),
    undo: () =>
      order.onArrival(async (release) => {
        release();
        return withMoment(page, await controller.undo());
      }),
    redo: () =>
      order.onArrival(async (release) => {
        release();
        return withMoment(page, await controller.redo());
      }),
    commands: () => order.onArrival(() => timedTexts(store.getState().commands)),
    edit: (index, command) =>
      order.onArrival(async () => {
        const { commands } = store.getState();
        const listedCommand = listedOf(commands)[index];
        const commandIndex = listedCommand === undefined ? -1 : commands.indexOf(listedCommand);
        if (command === null) return withMoment(page, await removeCommand(controller, commandIndex));
        const at = readTime(command.at);
        return at.ok
          ? withMoment(page, await editCommand(controller, commandIndex, at.value, command.action))
          : at;
      }),
    tries: (wanted) =>
      order.onArrival(async () => {
        const [at, until] = [readTime(wanted?.at ?? 0), readTime(wanted?.until ?? 0)];
        if (!at.ok) return at;
        if (!until.ok) return until;
        const { compareTries } = await import('./scripted-tries.ts');
        return compareTries(
          page,
          wanted && { texts: wanted.tries ?? [], at: at.value, until: until.value || null },
        );
      }),
  } satisfies Partial<RaftideApi>;
}

/** The API calls that read the page's state or change what it shows. */
function lookingCalls(page: Page, order: ApiCallQueue) {
  const { controller, store, engine } = page;
  /** Wraps a read that scripts poll. Such a read never delays a pause, and it answers even while `runUntil` is in progress. */
  const peek = <T>(read: () => T) =>
    order.next(async (release) => {
      release();
      if (store.getState().waiting === null) await controller.settled();
      return read();
    });
  return {
    moment: () => peek(() => momentOf(page)),
    show: (wanted) =>
      order.onArrival(async () => (await import('./presenting.ts')).applyShowOptions(page, wanted)),
    sentence: () =>
      order.next(async (release) => {
        release();
        return (await import('./presenting.ts')).shownNarration(page);
      }),
    stepClock: (ms) =>
      order.next(async (release) => {
        const { stepClock } = await import('./presenting.ts');
        release();
        await stepClock(page, ms);
        return momentOf(page);
      }),
    inspect: (ref) =>
      order.onArrival(async () => {
        const inspection = await engine.inspect(ref);
        return inspection === null ? null : (await import('./in-english.ts')).inspectionInEnglish(inspection);
      }),
    select: (ref) =>
      order.onArrival(async (release) => {
        release();
        exitLessonToFullView(store);
        controller.select(ref);
        await controller.idle();
        return true as const;
      }),
    report: () =>
      order.onArrival(async () => {
        await controller.idle();
        return engine.report();
      }),
    link: () => order.onArrival(() => page.link()),
    async frame() {
      const frame = await peek(() => store.getState().frame);
      return frame === null ? null : (await import('./in-english.ts')).frameInEnglish(frame);
    },
  } satisfies Partial<RaftideApi>;
}

/** The API calls that select a time range of the chart and read its table. */
function rangeCalls({ controller, store, engine }: Page, order: ApiCallQueue) {
  const table = async () => {
    await controller.idle();
    const { range } = store.getState();
    return range && fetchRangeTable(engine, range);
  };
  return {
    range: () => order.onArrival(table),
    selectRange: (wanted) =>
      order.onArrival(async () => {
        const range = wanted === null ? ok(null) : readRange(wanted, store.getState().untilUs);
        if (!range.ok) return range;
        selectRange(controller, range.value);
        await zoomChartTo(controller, wanted?.zoom === true ? range.value : null);
        if (range.value !== null && controller.run.moment < range.value.to)
          await controller.seek(range.value.to);
        return ok(await table());
      }),
  } satisfies Partial<RaftideApi>;
}

function readRange(wanted: RangeSelection, untilUs: number): Result<TimeRange> {
  const [from, to] = [readTime(wanted.from), readTime(wanted.to)];
  if (!from.ok) return from;
  if (!to.ok) return to;
  const actualRangeText = `got ${formatTimeToMs(from.value)} to ${formatTimeToMs(to.value)}`;
  if (to.value - from.value < RANGE_MIN_US)
    return fail(`range: expected an end at least 1 ms after the start, ${actualRangeText}`);
  if (to.value > untilUs)
    return fail(
      `range: expected an end up to ${formatTimeToMs(untilUs)}, where the run ends, ${actualRangeText}`,
    );
  return ok({ from: from.value, to: to.value });
}

function momentOf({ store }: Page): Moment {
  const { cursor, frame, playing } = store.getState();
  return { at: Math.round(cursor), fingerprint: frame?.fingerprint ?? '', playing };
}

async function withMoment(page: Page, done: Result<true, RefusalReason>): Promise<Result<Moment>> {
  if (done.ok) return ok(momentOf(page));
  return fail((await import('./in-english.ts')).refusalInEnglish(done.error));
}

function readGoal(goal: Parameters<RaftideApi['playUntil']>[0]): Result<RunCondition | number | 'outcome'> {
  if (goal === 'outcome') return ok('outcome');
  const isTime = typeof goal === 'number' || (typeof goal === 'string' && /^\d/.test(goal));
  return isTime ? readTime(goal) : parseCondition(goal);
}

/** Parses a number of seconds, or a text with a unit, into microseconds. */
function readTime(at: string | number): Result<number> {
  const timeUs = typeof at === 'number' ? Math.round(at * 1e6) : parseDuration(at);
  return timeUs === null || !Number.isFinite(timeUs) || timeUs < 0
    ? fail(say.errors.unknownTime(String(at)))
    : { ok: true, value: timeUs };
}

/**
 * Returns the commands that `window.raftide` lists to a script. The page adds `continueRun` and test writes by itself; they are left out
 * because a script relies on the indexes of its own commands.
 */
function listedOf(commands: Commands): Commands {
  return commands.filter((command) => !isContinueRunCommand(command) && !isTestWrite(command, commands));
}

async function timedTexts(commands: Commands): Promise<TimedText[]> {
  const { formatCommandAction } = await import('../ui/state/command-text.ts');
  return listedOf(commands).map((command) => ({
    at: command.at / 1e6,
    action: formatCommandAction(command),
  }));
}

async function readSpec(spec: string | object): Promise<Result<RunToOpen>> {
  if (typeof spec === 'object') return readScenarioDocument(spec);
  const { libraryDoc } = await import('../scenario/library/index.ts');
  const story = libraryDoc(spec);
  if (story !== null) return { ok: true, value: runToOpenFromScenario(story) };
  if (!spec.includes('#/'))
    return fail(`${say.errors.unknownSpec}, got ${JSON.stringify(spec.slice(0, 60))}`);
  return runToOpenFromUrl(spec);
}
