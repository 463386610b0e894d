import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Action } from '../model/command.ts';
import type { Moment, RaftideApi, TimedText } from '../model/page-api.ts';
import { parseDuration } from '../model/time.ts';
import { say, tellStory } from '../ui/strings/index.ts';
import { parseCondition } from '../ui/state/conditions.ts';
import { editCommand, openBranch, redo, removeCommand, undo } from '../ui/state/command-edits.ts';
import type { Page } from '../ui/state/page.ts';
import { forkOf } from '../ui/state/versions.ts';
import type { Commands } from '../ui/state/versions.ts';
import type { Refused } from '../worker/protocol.ts';
import { fresh, readAddress, readDocument, warningOf } from './address.ts';
import type { Opened } from './address.ts';

declare global {
  interface Window {
    raftide: RaftideApi;
  }
}

export function createApi(page: Page, ready: Promise<true>): RaftideApi {
  const api = callsOf(page, ready);
  for (const name of [
    'load',
    'runUntil',
    'playUntil',
    'show',
    'undo',
    'redo',
    'edit',
    'openBranch',
    'seek',
    'do',
    'link',
  ] as const) {
    const call: (...args: never[]) => Promise<unknown> = api[name].bind(api);
    Object.assign(api, {
      [name]: (...args: never[]) => call(...args).catch((error: unknown) => fail(String(error))),
    });
  }
  return api;
}

function callsOf(page: Page, ready: Promise<true>): RaftideApi {
  const { controller, store, door } = page;
  const moment = (): Moment => {
    const { cursor, frame, playing } = store.getState();
    return { at: Math.round(cursor), fingerprint: frame?.fingerprint ?? '', playing };
  };
  const withMoment = async (done: Result<true, Refused>): Promise<Result<Moment>> => {
    if (done.ok) return { ok: true, value: moment() };
    return fail((await import('./worded.ts')).wordedRefusal(done.error));
  };
  const act = async (action: Result<Action>): Promise<Result<Moment>> => {
    return action.ok ? withMoment(await controller.act(action.value)) : action;
  };
  return {
    version: say.app.version,
    ready,
    async idle() {
      await ready;
      await controller.idle();
      return true;
    },
    async load(spec) {
      await ready;
      const read = await readSpec(spec);
      if (!read.ok) return read;
      const loaded = await controller.load(read.value.doc, read.value.view, read.value.origin);
      if (!loaded.ok) return loaded;
      store.setState({ banner: warningOf(read.value) });
      const { title, untilUs } = store.getState();
      document.title = say.app.pageTitle(tellStory(read.value.doc.id, title));
      const { encodeLink } = await import('../scenario/link/codec.ts');
      const link = await encodeLink(read.value.doc, read.value.view);
      history.replaceState(null, '', link.ok ? link.value : '#');
      return { ok: true, value: { title, untilUs } };
    },
    async play(rate) {
      await ready;
      controller.play(rate);
      return true;
    },
    async pause() {
      await ready;
      controller.pause();
      await controller.idle();
      return true;
    },
    async step(what) {
      await ready;
      await controller.step(what);
      return moment();
    },
    async runUntil(condition) {
      await ready;
      const read = parseCondition(condition);
      if (!read.ok) return read;
      const met = await controller.runUntil(read.value);
      return met.ok ? { ok: true, value: { ...moment(), met: met.value } } : met;
    },
    async playUntil(goal) {
      await ready;
      const isTime = typeof goal === 'number' || (typeof goal === 'string' && /^\d/.test(goal));
      const read =
        goal === 'outcome' ? ok('outcome' as const) : isTime ? readTime(goal) : parseCondition(goal);
      if (!read.ok) return read;
      const met = await (await import('./presenting.ts')).playUntil(page, read.value);
      return met.ok ? ok({ ...moment(), met: met.value }) : met;
    },
    async show(wanted) {
      await ready;
      return (await import('./presenting.ts')).show(page, wanted);
    },
    moment: () => ready.then(moment),
    async undo() {
      await ready;
      return withMoment(await undo(controller));
    },
    async redo() {
      await ready;
      return withMoment(await redo(controller));
    },
    async commands() {
      await ready;
      return timedTexts(store.getState().commands);
    },
    async edit(index, command) {
      await ready;
      if (command === null) return withMoment(await removeCommand(controller, index));
      const at = readTime(command.at);
      return at.ok ? withMoment(await editCommand(controller, index, at.value, command.action)) : at;
    },
    async branches() {
      await ready;
      const { versions, commands } = store.getState();
      return Promise.all(
        versions.branches.map(async (branch) => ({
          from: forkOf(branch, commands) / 1e6,
          newest: branch.newest / 1e6,
          commands: await timedTexts(branch.commands),
        })),
      );
    },
    async openBranch(index) {
      await ready;
      const branch = store.getState().versions.branches[index];
      return branch === undefined
        ? fail(say.timeline.noBranch)
        : withMoment(await openBranch(controller, branch));
    },
    async seek(at) {
      await ready;
      const us = readTime(at);
      if (!us.ok) return us;
      await controller.seek(us.value);
      const { crash } = store.getState();
      return crash === null ? { ok: true, value: moment() } : fail(crash.error);
    },
    async do(action) {
      await ready;
      const { parseAction, parseActionObject } = await import('../scenario/actions/parse-action.ts');
      return act(typeof action === 'string' ? parseAction(action) : parseActionObject(action));
    },
    async inspect(ref) {
      await ready;
      const inspection = await door.inspect(ref);
      return inspection === null ? null : (await import('./worded.ts')).writtenInspection(inspection);
    },
    async select(ref) {
      await ready;
      controller.select(ref);
      await controller.idle();
      return true;
    },
    async report() {
      await ready;
      await controller.idle();
      return door.report();
    },
    async link() {
      await ready;
      return page.link();
    },
    async frame() {
      await ready;
      const { frame } = store.getState();
      return frame === null ? null : (await import('./worded.ts')).wordedFrame(frame);
    },
  };
}

/** Microseconds from a number of seconds, or from a text with a unit. */
function readTime(at: string | number): Result<number> {
  const us = typeof at === 'number' ? Math.round(at * 1e6) : parseDuration(at);
  return us === null || !Number.isFinite(us) || us < 0
    ? fail(say.errors.unknownTime(String(at)))
    : { ok: true, value: us };
}

async function timedTexts(commands: Commands): Promise<TimedText[]> {
  const { textOf } = await import('../ui/state/command-text.ts');
  return commands.map((command) => ({ at: command.at / 1e6, action: textOf(command) }));
}

async function readSpec(spec: string | object): Promise<Result<Opened>> {
  if (typeof spec === 'object') return readDocument(spec);
  const { libraryDoc } = await import('../scenario/library/index.ts');
  const story = libraryDoc(spec);
  if (story !== null) return { ok: true, value: fresh(story) };
  if (!spec.includes('#/'))
    return fail(`${say.errors.unknownSpec}, got ${JSON.stringify(spec.slice(0, 60))}`);
  return readAddress(spec);
}
