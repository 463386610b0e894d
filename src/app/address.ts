import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { LinkOrigin, Viewpoint } from '../scenario/link/viewpoint.ts';
import { NO_ORIGIN, NO_VIEWPOINT } from '../scenario/link/viewpoint.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { aStoreDies } from '../scenario/library/a-store-dies.ts';
import { stagingOf } from '../ui/narration/staging.ts';
import { DRAWN_HUNT, RUN } from '../ui/state/screen.ts';
import type { HuntRequest, LayoutsRequest, Screen } from '../ui/state/screen.ts';
import { say } from '../ui/strings/index.ts';
import { LIMITS } from '../scenario/document/limits.ts';

export interface Opened {
  readonly scenario: ScenarioDoc;
  readonly viewpoint: Viewpoint;
  /** Plays although it opens at a moment. */
  readonly play?: boolean;
  /** The chapter of the course that it is; 0: the list of chapters, which hides it. */
  readonly chapter?: number;
  /** The hunt that starts in front of this run. */
  readonly hunt?: HuntRequest;
  /** The layouts that are compared in front of this run. */
  readonly layouts?: LayoutsRequest;

  /** Parts of the link that were left out. */
  readonly ignored: readonly string[];
  readonly origin: LinkOrigin;
  /** The fields from which a password, key or token was removed. */
  readonly droppedSecrets?: readonly string[] | undefined;
}

const LAYOUTS = /^#\/layouts\/?(?:\?|$)/;

/** What an address says to open. An address without a link is the default story. */
export async function readAddress(href: string): Promise<Result<Opened>> {
  const hash = href.indexOf('#');
  const rest = hash < 0 ? '' : href.slice(hash);
  if (rest === '' || rest === '#' || rest === '#/') return { ok: true, value: defaultRun() };
  const course = /^#\/course(?:\/([^?]*))?(?:\?|$)/.exec(rest);
  if (course !== null) return readChapter(course[1] ?? '');
  if (/^#\/new(?:\?|$)/.test(rest)) return readNew();
  if (LAYOUTS.test(rest)) return readLayouts(rest);
  const hunt = /^#\/hunt(?:\/([^?]*))?(?:\?|$)/.exec(rest);
  if (hunt !== null) return readHunt(hunt[1] ?? '');
  // Only an address that says something needs the codec and the library.
  const { decodeLink } = await import('../scenario/link/codec.ts');
  const link = await decodeLink(rest);
  if (!link.ok) return link;
  const { doc: scenario, view: viewpoint, ...about } = link.value;
  return { ok: true, value: { ...about, scenario, viewpoint } };
}

/** The screen that an address opens, as far as its text alone tells. It is shown while the rest is read. */
export function firstScreen(hash: string): Screen {
  if (/^#\/course\/?(?:\?|$)/.test(hash)) return { kind: 'course' };
  if (LAYOUTS.test(hash)) return { kind: 'layouts', request: 'address' };
  return /^#\/new(?:\?|$)|[?&]edit(?:&|$)/.test(hash) ? { kind: 'builder', from: 'address' } : RUN;
}

async function readChapter(text: string): Promise<Result<Opened>> {
  const behind = defaultRun();
  if (text === '') return ok({ ...behind, play: false, chapter: 0 });
  const [{ CHAPTERS }, { libraryDoc }] = await Promise.all([
    import('../scenario/library/chapters.ts'),
    import('../scenario/library/index.ts'),
  ]);
  const scenario = libraryDoc(CHAPTERS[Number(text) - 1]?.story ?? '');
  if (scenario === null) return fail(`link: expected a chapter from 1 to ${CHAPTERS.length} after #/course/`);
  return ok({
    ...fresh(scenario),
    viewpoint: { ...NO_VIEWPOINT, at: stagingOf(scenario.id).opensAt },
    chapter: Number(text),
  });
}

async function readNew(): Promise<Result<Opened>> {
  const { newScenario } = await import('../scenario/builder/presets.ts');
  return ok({
    ...fresh(newScenario(say.builder.ownTitle)),
    viewpoint: { ...NO_VIEWPOINT, at: 0, opens: 'edit' },
  });
}

async function readLayouts(fragment: string): Promise<Result<Opened>> {
  const request = await (await import('../ui/layouts/link.ts')).readLayoutsLink(fragment);
  return request.ok ? ok({ ...defaultRun(), play: false, layouts: request.value }) : request;
}

async function readHunt(id: string): Promise<Result<Opened>> {
  if (id === '') return ok({ ...defaultRun(), play: false, hunt: DRAWN_HUNT });
  const [{ ruleById }, { libraryDoc }] = await Promise.all([
    import('../ui/state/rules.ts'),
    import('../scenario/library/index.ts'),
  ]);
  const scenario = libraryDoc(ruleById(id)?.story ?? '');
  if (scenario === null) return fail('link: expected a rule such as R-VOTE-LOG-CHECK after #/hunt/');
  return ok({ ...fresh(scenario), viewpoint: { ...NO_VIEWPOINT, at: 0 }, hunt: { rule: id } });
}

export function defaultRun(): Opened {
  const opened = fresh(aStoreDies);
  return { ...opened, viewpoint: { ...opened.viewpoint, at: stagingOf(aStoreDies.id).opensAt }, play: true };
}

/** A run that no link tells of. */
export function fresh(scenario: ScenarioDoc): Opened {
  return { scenario, viewpoint: NO_VIEWPOINT, ignored: [], origin: NO_ORIGIN };
}

/** A scenario document in a file. Fails with one line that names the file and what is wrong in it. */
export async function readFile(file: File): Promise<Result<Opened>> {
  const [{ decodeText }, { parseJson }] = await Promise.all([
    import('../base/text.ts'),
    import('../scenario/document/json.ts'),
  ]);
  if (file.size > LIMITS.fileBytes) return fail(say.share.tooLarge(file.name));
  const json = parseJson(decodeText(new Uint8Array(await file.arrayBuffer())));
  const read = json.ok ? await readDocument(json.value) : json;
  return read.ok ? read : fail(say.share.notJson(file.name, read.error));
}

export async function readDocument(json: unknown): Promise<Result<Opened>> {
  const parsed = (await import('../scenario/document/parse.ts')).parseScenario(json);
  return parsed.ok ? ok({ ...fresh(parsed.value), droppedSecrets: parsed.droppedSecrets }) : parsed;
}

/** What a visitor is told about the parts of a run that were left out; '' when it opened whole. */
export function warningOf({ ignored, droppedSecrets }: Opened): string {
  return [
    ...(droppedSecrets === undefined ? [] : [say.errors.secretsDropped(droppedSecrets.join(', '))]),
    ...(ignored.length === 0 ? [] : [say.errors.ignored(ignored.join(', '))]),
  ].join(' ');
}
