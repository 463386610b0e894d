import { must } from '../base/assert.ts';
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
import type { Controller } from '../ui/state/controller.ts';
import type { IntentOptions } from '../ui/state/intent.ts';
import type { Page } from '../ui/state/page.ts';
import { fetchRangeTable, selectRange, zoomChartTo } from '../ui/state/range.ts';
import { crashOf } from '../ui/state/store.ts';
import type { Commands } from '../ui/state/history.ts';
import type { RefusalReason } from '../worker/protocol.ts';
import { runToOpenFromScenario, runToOpenFromUrl, readScenarioDocument } from './address.ts';
import type { RunToOpen } from './address.ts';
import { withArgumentChecks } from './checked-api.ts';
import type { RunOpener } from './opener.ts';
import { isUserActingInLesson, exitLessonToFullView } from '../ui/state/lesson.ts';

declare global {
  interface Window {
    raftide: RaftideApi;
  }
}

export function createApi(page: Page, ready: Promise<true>, opener: RunOpener): RaftideApi {
  // Calls enter the controller's queue once the first run is open. They also wait for `tries`, which is a background job and so cannot
  // hold that queue. Callbacks of one promise run in order, so the calls keep theirs.
  let canCall: Promise<unknown> = ready;
  const calls = {
    ...playingCalls(page, opener),
    ...editingCalls(page),
    ...lookingCalls(page),
    ...rangeCalls(page),
  };
  const api: RaftideApi = { version: RELEASE_NAME, ready, ...calls };
  for (const [name, call] of Object.entries<(...args: never[]) => Promise<unknown>>(calls)) {
    const callWhenAllowed = (...args: never[]) => {
      const result = canCall.then(() => call(...args));
      if (name === 'tries') canCall = ready.then(() => Promise.allSettled([result]));
      return result;
    };
    Object.assign(api, { [name]: callWhenAllowed });
  }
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

/** Queues a script's call like a user's gesture. If the call throws, that is reported to the script, and does not crash the page. */
async function inTurn<T>(
  { controller }: Page,
  call: (turn: Controller) => Promise<T> | T,
  options?: IntentOptions,
): Promise<T> {
  const attempt = async (turn: Controller) => {
    const result = Promise.try(call, turn);
    await Promise.allSettled([result]);
    return { result };
  };
  return must(await controller.intend(attempt, { ...options, isScripted: true }), 'the result of a call')
    .result;
}

/** The API calls that open a run and move its playhead. */
function playingCalls(page: Page, opener: RunOpener) {
  const { controller, store } = page;
  return {
    async idle() {
      await controller.idle();
      return true as const;
    },
    async load(spec) {
      const beginOpening = async (turn: Controller) => {
        const read = await readSpec(spec);
        // Only the loading itself is a step of this call. A lesson or a trade-off then queues steps of its own.
        return read.ok ? ok({ ...read.value, opening: opener.openForScript(read.value, turn) }) : read;
      };
      const begun = await inTurn(page, beginOpening, { overtakes: 'absolute' });
      if (!begun.ok) return begun;
      const { scenario, opening } = begun.value;
      const loadResult = await opening;
      return loadResult.ok
        ? ok({ title: scenario.title, untilUs: interactiveEndTime(scenario) })
        : loadResult;
    },
    play: (rate) =>
      inTurn(page, (turn) => {
        if (rate !== undefined || !isUserActingInLesson(store.getState())) exitLessonToFullView(store);
        turn.play(rate);
        return true as const;
      }),
    async pause() {
      controller.pause();
      await controller.idle();
      return true as const;
    },
    step: (what) =>
      inTurn(
        page,
        async (turn) => {
          await turn.step(what);
          return momentOf(page);
        },
        { isSeek: true },
      ),
    async runUntil(condition) {
      const parsedCondition = parseCondition(condition);
      if (!parsedCondition.ok) return parsedCondition;
      const run = async (turn: Controller) => {
        const runResult = await turn.runUntil(parsedCondition.value);
        return runResult.ok ? ok({ ...momentOf(page), met: runResult.value }) : runResult;
      };
      return inTurn(page, run, { isSeek: true });
    },
    async playUntil(goal) {
      const read = readGoal(goal);
      if (!read.ok) return read;
      // Only the start of playback is a step of this call, so later calls and the user can act while the run plays.
      const { playback } = await inTurn(page, async (turn) => {
        const { playUntil } = await import('./presenting.ts');
        // Leave the lesson, unless the user is in its "Your turn" exercise, which can play inside the lesson. Playing to 'outcome' always
        // leaves it, since no outcome is measured in a lesson.
        if (read.value === 'outcome' || !isUserActingInLesson(store.getState())) exitLessonToFullView(store);
        return { playback: playUntil(page, read.value, turn) };
      });
      const playResult = await playback;
      if (!playResult.ok) return playResult;
      const effects = read.value === 'outcome' ? (store.getState().experiment?.effects ?? null) : null;
      return ok({ ...momentOf(page), met: playResult.value, ...(effects === null ? {} : { effects }) });
    },
    async seek(at) {
      const parsedTime = readTime(at);
      if (!parsedTime.ok) return parsedTime;
      const seek = (turn: Controller) => {
        exitLessonToFullView(store);
        return turn.finishAt(parsedTime.value);
      };
      await inTurn(page, seek, { overtakes: 'absolute', isSeek: true });
      const crash = crashOf(store.getState());
      return crash === null ? { ok: true, value: momentOf(page) } : fail(crash.error);
    },
  } satisfies Partial<RaftideApi>;
}

/** The API calls that add, edit and undo the run's commands. */
function editingCalls(page: Page) {
  const { store } = page;
  return {
    do: (action) =>
      inTurn(page, async (turn) => {
        const { parseAction, parseActionObject } = await import('../scenario/actions/parse-action.ts');
        const parsedAction = typeof action === 'string' ? parseAction(action) : parseActionObject(action);
        return parsedAction.ok ? withMoment(page, await turn.act(parsedAction.value)) : parsedAction;
      }),
    undo: () => inTurn(page, async (turn) => withMoment(page, await turn.undo())),
    redo: () => inTurn(page, async (turn) => withMoment(page, await turn.redo())),
    commands: () => inTurn(page, () => timedTexts(store.getState().commands)),
    edit: (index, command) =>
      inTurn(page, async (turn) => {
        const { commands } = store.getState();
        const listedCommand = listedOf(commands)[index];
        const commandIndex = listedCommand === undefined ? -1 : commands.indexOf(listedCommand);
        if (command === null) return withMoment(page, await removeCommand(turn, commandIndex));
        const at = readTime(command.at);
        return at.ok ? withMoment(page, await editCommand(turn, commandIndex, at.value, command.action)) : at;
      }),
    async tries(wanted) {
      const [at, until] = [readTime(wanted?.at ?? 0), readTime(wanted?.until ?? 0)];
      if (!at.ok) return at;
      if (!until.ok) return until;
      const scriptedTries = () => import('./scripted-tries.ts');
      const request = wanted && { texts: wanted.tries ?? [], at: at.value, until: until.value || null };
      const omitted = await inTurn(page, async (turn) =>
        request ? (await scriptedTries()).showTries(turn, request) : ok([]),
      );
      if (!omitted.ok) return omitted;
      return (await scriptedTries()).compareTries(page, request?.texts.length === 0, omitted.value);
    },
  } satisfies Partial<RaftideApi>;
}

/** The API calls that read the page's state or change what it shows. */
function lookingCalls(page: Page) {
  const { controller, store, engine } = page;
  /** Wraps a read that scripts poll. It takes no turn, so it never keeps a pause from stopping a seek, and it answers during `runUntil`. */
  const peek = <T>(read: () => T) => {
    const onArrival = controller.settled().then(read);
    return controller.recorded.then(() => (store.getState().waiting === null ? onArrival : read()));
  };
  return {
    moment: () => peek(() => momentOf(page)),
    show: (wanted) =>
      inTurn(page, async (turn) => (await import('./presenting.ts')).applyShowOptions(turn, wanted)),
    async sentence() {
      await controller.recorded;
      return (await import('./presenting.ts')).shownNarration(page);
    },
    async stepClock(ms) {
      await controller.recorded;
      await (await import('./presenting.ts')).stepClock(page, ms);
      return momentOf(page);
    },
    inspect: (ref) =>
      inTurn(page, async () => {
        const inspection = await engine.inspect(ref);
        return inspection === null ? null : (await import('./in-english.ts')).inspectionInEnglish(inspection);
      }),
    async select(ref) {
      await inTurn(page, (turn) => {
        exitLessonToFullView(store);
        turn.select(ref);
      });
      await controller.idle();
      return true as const;
    },
    report: () =>
      inTurn(page, async (turn) => {
        await turn.idle();
        return engine.report();
      }),
    link: () => inTurn(page, (turn) => page.link(turn)),
    async frame() {
      const frame = await peek(() => store.getState().frame);
      return frame === null ? null : (await import('./in-english.ts')).frameInEnglish(frame);
    },
  } satisfies Partial<RaftideApi>;
}

/** The API calls that select a time range of the chart and read its table. */
function rangeCalls(page: Page) {
  const { store, engine } = page;
  const table = async (turn: Controller) => {
    await turn.idle();
    const { range } = store.getState();
    return range && fetchRangeTable(engine, range);
  };
  return {
    range: () => inTurn(page, table),
    selectRange: (wanted) =>
      inTurn(page, async (turn) => {
        const range = wanted === null ? ok(null) : readRange(wanted, store.getState().untilUs);
        if (!range.ok) return range;
        selectRange(turn, range.value);
        await zoomChartTo(turn, wanted?.zoom === true ? range.value : null);
        if (range.value !== null && turn.run.moment < range.value.to) await turn.seek(range.value.to);
        return ok(await table(turn));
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
