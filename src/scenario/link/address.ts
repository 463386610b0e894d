import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { RELEASE_NAME } from '../../model/release.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { parseScenario } from '../document/parse.ts';
import { omitDefaults } from '../document/omit-defaults.ts';
import type { LayoutsRequest } from '../layouts/presets.ts';
import type { PublishedDesignId } from '../library/designs.ts';
import { LEGACY_TUTORIAL_CHAPTERS } from '../library/former-chapters.ts';
import { libraryDoc } from '../library/index.ts';
import { SCREEN_TOUR_LESSON } from '../library/lessons/this-screen.ts';
import { scenarioOfLesson } from '../library/path-runs.ts';
import {
  claimsHref,
  LEARNING_PATH_IDS,
  stepHref,
  stepsOfLearningPath,
  type PathStepRef,
} from '../library/paths.ts';
import { RULES } from '../rules/index.ts';
import { DISPLAY_CHOICE_URL_PARAMS } from './display-choices.ts';
import { decodeRoute, encodeLink, readParams, readRoute, viewpointParams } from './codec.ts';
import type { DecodedLink, LinkOptions } from './codec.ts';
import { layoutsParams, readLayouts } from './layouts.ts';
import { paramOf, queryString, releaseInParams } from './route.ts';
import type { Route } from './route.ts';
import type { LinkFingerprint } from './fingerprint.ts';
import { UNKNOWN_LINK_ORIGIN, NO_VIEWPOINT } from './viewpoint.ts';
import type { Viewpoint } from './viewpoint.ts';

/** What one of Raftide's URLs opens, on the page or on the command line (docs/reference/links.md). */

export type PageAddress =
  | RunAddress
  | { readonly kind: 'home' | 'course' | 'new' }
  | ({ readonly kind: 'path'; readonly viewpoint: Viewpoint; readonly isQuestion?: true } & PathStepRef)
  | { readonly kind: 'claims'; readonly design: PublishedDesignId }
  | { readonly kind: 'explain'; readonly viewpoint: Viewpoint }
  | { readonly kind: 'layouts'; readonly request: LayoutsRequest }
  /** The screen that searches for a run that violates a check. Without a `rule` to switch off, it searches random scenarios. */
  | { readonly kind: 'hunt'; readonly rule: string | null };

interface RunAddress {
  readonly kind: 'run';
  readonly scenario: ScenarioDoc;
  readonly viewpoint: Viewpoint;
  readonly linkFingerprint: LinkFingerprint | null;
}

/** A parsed URL, with its origin and what was ignored or dropped. */
export interface Link extends Pick<DecodedLink, 'origin' | 'ignored' | 'droppedSecrets'> {
  readonly address: PageAddress;
}

export function runAddress(
  scenario: ScenarioDoc,
  viewpoint: Viewpoint = NO_VIEWPOINT,
  fingerprint: LinkFingerprint | null = null,
): PageAddress {
  return { kind: 'run', scenario, viewpoint, linkFingerprint: fingerprint };
}

/** Returns the URL of an address from `#` on, which names this release. Fails rather than make a link that would not open. */
export async function writeAddress(
  address: PageAddress,
  options: Omit<LinkOptions, 'release'> = {},
): Promise<Result<string>> {
  if (address.kind === 'run') {
    const { scenario, viewpoint, linkFingerprint } = address;
    const parsed = parseScenario(omitDefaults(scenario));
    if (!parsed.ok) return fail(`a link to this run would not open: ${parsed.error}`);
    return encodeLink(scenario, viewpoint, linkFingerprint, { ...options, release: true });
  }
  const params = address.kind === 'layouts' ? await layoutsParams(address.request) : ok(paramsOf(address));
  if (!params.ok) return params;
  const link = `#/${pathOf(address)}${queryString([...params.value, `r=${RELEASE_NAME}`])}`;
  if (link.length <= LIMITS.linkChars) return ok(link);
  return fail(`these topologies do not fit in a link (${LIMITS.linkChars} characters); compare fewer`);
}

function paramsOf(address: PageAddress): string[] {
  if (address.kind === 'path' && address.isQuestion) return ['question'];
  return 'viewpoint' in address ? viewpointParams(address.viewpoint) : [];
}

function pathOf(address: Exclude<PageAddress, RunAddress>): string {
  if (address.kind === 'path') return stepHref(address).slice(2);
  if (address.kind === 'claims') return claimsHref(address.design).slice(2);
  if (address.kind === 'hunt' && address.rule !== null) return `hunt/${address.rule}`;
  return address.kind === 'home' ? '' : address.kind;
}

/** Parses a whole URL or its part from `#` on. Every error is one line that says what is wrong. */
export async function readAddress(text: string): Promise<Result<Link>> {
  const route = readRoute(text);
  if (!route.ok) return route;
  const link = await readLink(route.value);
  const release = releaseInParams(route.value.params) ?? RELEASE_NAME;
  // Add the release that made the link to the error, since a later release may have a story or a field that this one lacks.
  return link.ok || release === RELEASE_NAME
    ? link
    : fail(`${link.error}; it was made with Raftide ${release}, and this is ${RELEASE_NAME}`);
}

async function readLink(route: Route): Promise<Result<Link>> {
  if (route.kind === 'run') {
    const link = await decodeRoute(route);
    if (!link.ok) return link;
    const { doc, view, unmodified: _, ...linkDetails } = link.value;
    return ok({ ...linkDetails, address: runAddress(doc, view, linkDetails.origin.linkFingerprint) });
  }
  const address = await readScreen(route);
  if (!address.ok) return address;
  const release = releaseInParams(route.params);
  if (release !== undefined)
    return ok({ address: address.value, origin: { ...UNKNOWN_LINK_ORIGIN, release }, ignored: [] });
  const ignoredParams = paramOf(route.params, 'r') === undefined ? [] : ['r'];
  return ok({ address: address.value, origin: UNKNOWN_LINK_ORIGIN, ignored: ignoredParams });
}

async function readScreen({ kind, path, params }: Route): Promise<Result<PageAddress>> {
  if (kind === 'course') return path === '' ? ok({ kind }) : readChapter(path, params);
  if (kind === 'hunt')
    return path === ''
      ? ok({ kind, rule: null })
      : withStory({ kind, rule: path }, 'a rule such as R-VOTE-LOG-CHECK after #/hunt/');
  if (kind === 'design') return readStep(path, params);
  if (path !== '') return fail(`link: expected nothing after #/${kind}/`);
  if (kind === 'explain') {
    const lessonParams = readLessonParams(params);
    return lessonParams.ok ? ok({ kind, viewpoint: lessonParams.value.viewpoint }) : lessonParams;
  }
  if (kind !== 'layouts') return ok({ kind: kind === 'new' ? kind : 'home' });
  const request = await readLayouts(params);
  return request.ok ? ok({ kind, request: request.value }) : request;
}

/** Resolves a link to a chapter of the former course to the lesson's caption or quiz question that replaced it. */
function readChapter(path: string, params: Route['params']): Result<PageAddress> {
  const chapter = LEGACY_TUTORIAL_CHAPTERS[Number(path) - 1];
  if (chapter === undefined)
    return fail(`link: expected a chapter from 1 to ${LEGACY_TUTORIAL_CHAPTERS.length} after #/course/`);
  const { design, watch, predict } = chapter;
  const part = paramOf(params, 'part');
  if (part === 'predict') return readStep(`${design}/${predict}`, [['question', '']]);
  const watchStop = watch[Math.min(Number(paramOf(params, 'stop')), watch.length) - 1] ?? watch[0];
  const [step, stop] = part === 'do' || part === 'break' ? chapter[part] : watchStop;
  return readStep(`${design}/${step}`, [['stop', String(stop)]]);
}

/** The URL parameters that a built-in lesson accepts. Its run is fixed, so its link only says how that is shown. */
const LESSON_PARAMS = new Set(['t', 'sel', 'look', 'tool', 'stop', 'break', ...DISPLAY_CHOICE_URL_PARAMS]);

function readLessonParams(params: Route['params']) {
  return readParams(params.filter(([name]) => LESSON_PARAMS.has(name)));
}

function readStep(path: string, params: Route['params']): Result<PageAddress> {
  const [id, ...rest] = path.split('/');
  const learningPathId = LEARNING_PATH_IDS.find((each) => each === id);
  if (learningPathId === undefined)
    return fail(`link: expected one of ${LEARNING_PATH_IDS.join(', ')} after #/design/`);
  if (rest.join('/') === 'claims' && learningPathId !== 'basics')
    return ok({ kind: 'claims', design: learningPathId });
  const step = rest.length === 0 ? 1 : Number(rest.join('/'));
  const lessonParams = readLessonParams(params);
  if (!lessonParams.ok) return lessonParams;
  return withStory(
    {
      kind: 'path',
      design: learningPathId,
      step,
      viewpoint: lessonParams.value.viewpoint,
      ...(paramOf(params, 'question') !== undefined && { isQuestion: true }),
    },
    `a step from 1 to ${stepsOfLearningPath(learningPathId).length} after #/design/${learningPathId}/`,
  );
}

function withStory(address: PageAddress, expected: string): Result<PageAddress> {
  return scenarioOfAddress(address) === null ? fail(`link: expected ${expected}`) : ok(address);
}

/**
 * Returns the scenario that a parsed URL opens: a run's, a lesson's, or that of the rule in a search for violations. Null for any other
 * URL.
 */
export function scenarioOfAddress(address: PageAddress): ScenarioDoc | null {
  if (address.kind === 'run') return address.scenario;
  if (address.kind === 'path') return scenarioOfLesson(address);
  if (address.kind === 'explain') return SCREEN_TOUR_LESSON.run;
  if (address.kind !== 'hunt') return null;
  return libraryDoc(RULES.find(({ id, guards }) => id === address.rule && guards.length > 0)?.story ?? '');
}
