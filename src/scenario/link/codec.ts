import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { formatArgument } from '../../model/arguments.ts';
import { isReleaseName, RELEASE_NAME } from '../../model/release.ts';
import { parseDuration } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { formatSeconds } from '../actions/index.ts';
import { checksum } from './checksum.ts';
import { displayChoicesToParams, parseDisplayChoiceParam } from './display-choices.ts';
import { packPayload, unpackPayload } from './payload.ts';
import { NO_CLICKS } from '../document/authorship.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { libraryDoc, libraryList } from '../library/index.ts';
import { LIMITS } from '../document/limits.ts';
import { withCurrentWording } from './former-words.ts';
import { queryString, releaseInParams, routeOf, splitParams } from './route.ts';
import type { QueryParam, Route } from './route.ts';
import type { LinkFingerprint } from './fingerprint.ts';
import { formatLinkFingerprint, parseLinkFingerprint } from './fingerprint.ts';
import { formatTries, parseTries } from './tries.ts';
import type { LinkOrigin, Viewpoint } from './viewpoint.ts';
import { isPageMode, isTool, NO_VIEWPOINT, SELECTION_PATTERN, EXPLAIN_ANY_VIOLATION } from './viewpoint.ts';
import { didYouMean } from '../nearest-spelling.ts';
import { parseWithIdUpgrade } from '../document/parse.ts';
import type { RealIdUpgrade } from '../document/real-ids.ts';
import { dropViewpointSecrets, withoutSecretsInFlags, withoutSecretsInWord } from './flag-secrets.ts';
import { upgradeViewpointIds } from './former-ids.ts';
import { dropSecrets } from '../document/secrets.ts';
import { sameScenario, omitDefaults } from '../document/omit-defaults.ts';
import { DOCUMENT_VERSION } from '../document/upgrades.ts';
import { RULES_GUARDED_BY_CHECKS } from '../rules/index.ts';

/**
 * The decoded link of a run. A link keeps the run and the viewpoint on it apart:
 *
 *    #/first-light?seed=7&t=12.5s&sel=region:3&fp=…   a story of the library, as it is
 *    #/run/v2.<payload>?t=12.5s&sel=region:3          anything else
 *
 * The payload is base64url(deflate-raw(json)). The JSON is the sparse document with a checksum in front of it, ASCII only. Captions of a
 * library story are not carried: `"words": "library"` says to take them from there. `fp` is the short fingerprint of the run that the
 * sender saw (`fingerprint.ts`). Every payload has that field, so one without it predates it.
 */
export interface DecodedLink {
  readonly doc: ScenarioDoc;
  readonly view: Viewpoint;
  /** True if the scenario is an unchanged library story, apart from its seed. */
  readonly unmodified: boolean;
  /** The link's parameters that were ignored, because they are unknown to this version or malformed. */
  readonly ignored: readonly string[];
  readonly origin: LinkOrigin;
  /** The fields from which a password, key or token was removed; absent when there were none. */
  readonly droppedSecrets?: readonly string[];
}

export interface LinkOptions {
  /**
   * True to write Raftide's release into the link. Such a link lists all commands that its sender added in `clicks`, so a missing `clicks`
   * means none.
   */
  readonly release?: boolean;
  /**
   * True to put the parameters `clicks` and `r` inside a link's payload instead of its query. Scripts match the output of `raftide url`,
   * which has never ended with them.
   */
  readonly packsOrigin?: boolean;
}

const SUM_HEAD = '{"sum":"';
const SUM_DIGITS = 8;
/** Placeholder for a link's fingerprint field `fp` if it is not text. It is too short to parse as a `LinkFingerprint`. */
const INVALID_PRINT = '?';

/** Returns the link of a run from `#` on, without any secret. Fails if the run does not fit into a link. */
export async function encodeLink(
  scenario: ScenarioDoc,
  viewpoint: Viewpoint = NO_VIEWPOINT,
  fingerprint: LinkFingerprint | null = null,
  { release = false, packsOrigin = false }: LinkOptions = {},
): Promise<Result<string>> {
  // Put the release parameter last. A link that names a release claims to list all commands that its sender added, which a truncated link
  // must not do.
  const releaseParams = release ? [`r=${RELEASE_NAME}`] : [];
  const story = libraryDoc(scenario.id);
  const fp =
    fingerprint === null || fingerprint.steps === 0
      ? ''
      : formatLinkFingerprint(fingerprint, seededId(scenario));
  if (story !== null && sameScenario({ ...story, seed: scenario.seed }, scenario)) {
    const seed = scenario.seed === story.seed ? [] : [`seed=${scenario.seed}`];
    return withinLimit(
      `#/${scenario.id}${queryString([...seed, ...viewpointParams(viewpoint), ...(fp === '' ? [] : [`fp=${fp}`]), ...releaseParams])}`,
    );
  }
  const packedFields = packsOrigin ? { params: [...clicksParam(viewpoint), ...releaseParams].join('&') } : {};
  const urlParams = packsOrigin
    ? viewpointParams({ ...viewpoint, ...NO_CLICKS })
    : [...viewpointParams(viewpoint), ...releaseParams];
  const payload = await encodePayload(scenario, story, { fp, ...packedFields });
  if (!payload.ok) return payload;
  return withinLimit(`#/run/v${DOCUMENT_VERSION}.${payload.value}${queryString(urlParams)}`);
}

function withinLimit(link: string): Result<string> {
  return link.length > LIMITS.linkChars ? fail(tooLarge()) : ok(link);
}

async function encodePayload(
  scenario: ScenarioDoc,
  story: ScenarioDoc | null,
  origin: { readonly fp: string; readonly params?: string },
): Promise<Result<string>> {
  const ownWords = story !== null && sameScenario({ ...scenario, ...words(story) }, scenario);
  const body = dropSecrets(
    omitDefaults(ownWords ? { ...scenario, title: '', shows: '', beats: [] } : scenario),
  ).value;
  const json = ascii(JSON.stringify({ ...origin, ...(ownWords ? { words: 'library' } : {}), doc: body }));
  if (json.length + SUM_HEAD.length + SUM_DIGITS + 2 > LIMITS.linkJsonBytes) return fail(tooLarge());
  return ok(await packPayload(`${SUM_HEAD}${checksum(json)}",${json.slice(1)}`));
}

/** Parses the link of a run: a whole URL or its part from `#` on. Every error is one line that says what is wrong. */
export async function decodeLink(address: string): Promise<Result<DecodedLink>> {
  const route = readRoute(address);
  if (!route.ok) return route;
  if (route.value.kind === 'run') return await decodeRoute(route.value);
  return fail(`link: expected a run such as #/first-light?seed=7, got ${formatArgument(address)}`);
}

export function readRoute(address: string): Result<Route> {
  if (address.length > LIMITS.linkChars)
    return fail(`link: too long: ${address.length} characters, and the limit is ${LIMITS.linkChars}`);
  const route = routeOf(address);
  return route === null
    ? fail(`link: expected something like #/first-light?seed=7, got ${formatArgument(address)}`)
    : ok(route);
}

export async function decodeRoute({ path, params: outside }: Route): Promise<Result<DecodedLink>> {
  const isStory = !path.startsWith('run/');
  const run = isStory
    ? findStory(path)
    : await decodeRun(path.slice('run/'.length).replaceAll(/ |%20|%E2%80%8B/g, ''));
  if (!run.ok) return run;
  const queryParams = [...run.value.params, ...outside];
  const params = readParams(queryParams);
  if (!params.ok) return params;
  const doc = { ...run.value.scenario, seed: params.value.seed ?? run.value.scenario.seed };
  // Ignore the fingerprint in the link's payload if a parameter overrides the seed.
  const packedFp = doc.seed === run.value.scenario.seed ? run.value.fp : '';
  const { origin, ignored } = originOf(isStory ? params.value.fp : packedFp, doc, params.value.ignored);
  const { value: view, dropped } = dropViewpointSecrets(
    upgradeViewpointIds(params.value.viewpoint, run.value.ids, doc),
  );
  const link = {
    doc,
    view,
    unmodified: isStory,
    origin,
    ignored,
    ...secretsField([...run.value.dropped, ...dropped]),
  };
  const release = releaseInParams(queryParams);
  return ok(
    release === undefined ? link : { ...link, view: { clicks: [], ...view }, origin: { ...origin, release } },
  );
}

/** The run that a link's path encodes. */
interface LinkedRun {
  readonly scenario: ScenarioDoc;
  readonly fp: string | null;
  readonly params: readonly QueryParam[];
  /** The fields from which a secret was removed. */
  readonly dropped: readonly string[];
  readonly ids: RealIdUpgrade | null;
}

function findStory(id: string): Result<LinkedRun> {
  const scenario = libraryDoc(id);
  if (scenario !== null) return ok({ scenario, fp: '', params: [], dropped: [], ids: null });
  const ids = libraryList().map((entry) => entry.id);
  return fail(`link: no built-in scenario ${formatArgument(id)}${didYouMean(id, ids)}`);
}

function secretsField(dropped: readonly string[]): Pick<DecodedLink, 'droppedSecrets'> {
  return dropped.length === 0 ? {} : { droppedSecrets: dropped };
}

/**
 * Returns what a link's fingerprint `fp` says about the run that its sender saw. `fp` is null in a link to an edited run that was made
 * before links had fingerprints.
 */
function originOf(
  fp: string | null,
  scenario: ScenarioDoc,
  ignored: readonly string[],
): Pick<DecodedLink, 'origin' | 'ignored'> {
  if (fp === null) return { origin: { linkFingerprint: null, mayDiffer: true }, ignored };
  const fingerprint = fp === '' ? null : parseLinkFingerprint(fp, seededId(scenario));
  return {
    origin: { linkFingerprint: fingerprint, mayDiffer: false },
    ignored: fp === '' || fingerprint !== null ? ignored : [...ignored, 'fp'],
  };
}

function seededId({ id, seed }: ScenarioDoc): string {
  return `${id} ${seed}`;
}

async function decodeRun(text: string): Promise<Result<LinkedRun>> {
  const match = /^v(\d{1,6})(?:\.(.*))?$/s.exec(text);
  if (match === null)
    return fail(`link: expected #/run/v${DOCUMENT_VERSION}.…, got ${formatArgument(`#/run/${text}`)}`);
  const version = Number(match[1]);
  if (version > DOCUMENT_VERSION)
    return fail(`link: made by a newer Raftide (v${version}); this one reads up to v${DOCUMENT_VERSION}`);
  if (version < 1) return fail(`link: there is no version v${version}`);
  const inflatedJson = await unpackPayload(match[2] ?? '', LIMITS.linkJsonBytes);
  if (!inflatedJson.ok) {
    const errorMessages = {
      'not-base64': damaged('it is incomplete or has invalid characters'),
      'not-deflate': damaged('it cannot be decompressed'),
      'too-large': `link: its contents are larger than ${LIMITS.linkJsonBytes} bytes`,
    };
    return fail(errorMessages[inflatedJson.error]);
  }
  const envelope = openEnvelope(inflatedJson.value);
  if (!envelope.ok) return envelope;
  const { scenario, words: wordsFrom, fp, params } = envelope.value;
  if (typeof scenario !== 'object' || scenario === null || !('v' in scenario) || scenario.v !== version) {
    return fail(damaged(`its document is not of version ${version}`));
  }
  const { parsed, ids } = parseWithIdUpgrade(scenario);
  if (!parsed.ok) return fail(`link: ${parsed.error}`);
  const story = libraryDoc(parsed.value.id);
  return ok({
    scenario:
      story !== null && wordsFrom === 'library'
        ? { ...parsed.value, ...words(story) }
        : withCurrentWording(parsed.value),
    fp,
    params,
    dropped: parsed.droppedSecrets ?? [],
    ids,
  });
}

/** Verifies a payload's checksum, and extracts the fields of its JSON. */
function openEnvelope(
  text: string,
): Result<{ scenario: unknown; words: unknown } & Pick<LinkedRun, 'fp' | 'params'>> {
  const sumEnd = SUM_HEAD.length + SUM_DIGITS;
  if (!text.startsWith(SUM_HEAD) || text.slice(sumEnd, sumEnd + 2) !== '",')
    return fail(damaged('its checksum is missing'));
  const json = `{${text.slice(sumEnd + 2)}`;
  if (checksum(json) !== text.slice(SUM_HEAD.length, sumEnd))
    return fail(damaged('its checksum does not match'));
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    return fail(damaged('it is not JSON'));
  }
  if (typeof value !== 'object' || value === null || !('doc' in value))
    return fail(damaged('it does not contain a scenario'));
  return ok({
    scenario: value.doc,
    words: 'words' in value ? value.words : null,
    fp: 'fp' in value ? printText(value.fp) : null,
    params: 'params' in value && typeof value.params === 'string' ? splitParams(value.params) : [],
  });
}

function printText(fp: unknown): string {
  return typeof fp === 'string' ? fp : INVALID_PRINT;
}

interface Params {
  readonly seed: number | null;
  readonly viewpoint: Viewpoint;
  /** The link's short fingerprint of the run; '' if it has none. */
  readonly fp: string;
  readonly ignored: readonly string[];
}

export function readParams(params: readonly QueryParam[]): Result<Params> {
  let seed: number | null = null;
  let at: SimTime | null = null;
  let selection: string | null = null;
  let otherFields: Partial<Viewpoint> = {};
  let fingerprint = '';
  const ignoredParams: string[] = [];
  for (const [name, value] of params) {
    if (name === 'seed') {
      if (!/^\d{1,16}$/.test(value) || !Number.isSafeInteger(Number(value)))
        return fail(`link: seed: expected a whole number, got ${formatArgument(value)}`);
      seed = Number(value);
    } else if (name === 't') {
      at = parseDuration(value);
      if (at === null || at > LIMITS.untilUs)
        return fail(
          `link: t: expected a time such as 12.5s within the first hour, got ${formatArgument(value)}`,
        );
    } else if (name === 'sel') {
      if (!SELECTION_PATTERN.test(value))
        return fail(`link: sel: expected something like region:3, got ${formatArgument(value)}`);
      selection = value;
    } else if (name === 'vs') {
      if (value.length > LIMITS.textChars || !/^[\x20-\x7e]*$/.test(value))
        return fail(`link: vs: expected changes such as --off R-SORT, got ${formatArgument(value)}`);
      otherFields = { ...otherFields, versus: value };
    } else if (name === 'fp') {
      fingerprint = value;
    } else if (name !== 'r' || !isReleaseName(value)) {
      const displayChoice = readShown(name, value) ?? parseDisplayChoiceParam(name, value);
      if (displayChoice === null) ignoredParams.push(name);
      else otherFields = { ...otherFields, ...displayChoice };
    }
  }
  return ok({ seed, viewpoint: { at, selection, ...otherFields }, fp: fingerprint, ignored: ignoredParams });
}

const readSpeed = (speed: number) => (speed >= 0.001 && speed <= 100 ? { speed } : null);

/** Parses a parameter that only says how the run is shown. Null if it is unknown, or has a value from a later version. */
function readShown(name: string, value: string): Partial<Viewpoint> | null {
  if (name === 'look' && isPageMode(value)) return { look: value };
  if (name === 'speed') return readSpeed(Number(value));
  if (name === 'tool' && isTool(value)) return { tool: value };
  if (name === 'stop' && /^[1-9]\d{0,8}$/.test(value)) return { stop: Number(value) };
  if (
    name === 'break' &&
    (value === EXPLAIN_ANY_VIOLATION || RULES_GUARDED_BY_CHECKS.some(({ id }) => id === value))
  )
    return { brokenRule: value };
  if (name === 'vary' || name === 'point') return { [name]: withoutSecretsIn(name, value) };
  const time = name === 'upto' ? parseDuration(value) : null;
  if (time !== null && time > 0 && time <= LIMITS.untilUs) return { comparedUntil: time };
  if (name === 'edit' || name === 'hunt') return { opens: name };
  return readVisitorsWork(name, value);
}

function readVisitorsWork(name: string, value: string): Partial<Viewpoint> | null {
  if ((name === 'clicks' || name === 'captioned') && /^\d{1,6}(-\d{1,6})*$/.test(value))
    return { [name]: value.split('-').map(Number) };
  const tries = name === 'tries' ? parseTries(value) : null;
  return tries && { tries };
}

export function viewpointParams(viewpoint: Viewpoint): string[] {
  return [
    ...(viewpoint.at === null ? [] : [`t=${formatSeconds(viewpoint.at)}`]),
    ...(viewpoint.selection === null ? [] : [`sel=${viewpoint.selection}`]),
    ...(viewpoint.speed === undefined ? [] : [`speed=${viewpoint.speed}`]),
    ...(viewpoint.versus === undefined ? [] : [`vs=${escapeParam(withoutSecretsInFlags(viewpoint.versus))}`]),
    ...(viewpoint.comparedUntil === undefined ? [] : [`upto=${formatSeconds(viewpoint.comparedUntil)}`]),
    ...(viewpoint.look === undefined ? [] : [`look=${viewpoint.look}`]),
    ...(viewpoint.tool === undefined ? [] : [`tool=${viewpoint.tool}`]),
    ...(viewpoint.stop === undefined ? [] : [`stop=${viewpoint.stop}`]),
    ...displayChoicesToParams(viewpoint).map(([name, text]) => `${name}=${escapeParam(text)}`),
    ...(viewpoint.brokenRule === undefined ? [] : [`break=${escapeParam(viewpoint.brokenRule)}`]),
    ...varyParams(viewpoint),
    ...clicksParam(viewpoint),
    ...(viewpoint.tries === undefined ? [] : [`tries=${escapeParam(ascii(formatTries(viewpoint.tries)))}`]),
    ...(viewpoint.opens === undefined ? [] : [viewpoint.opens]),
  ];
}

/**
 * Validates a link's display state from an untrusted caller. Each field must survive a round trip through its link parameter, so the link
 * parser is the only validator. A field that writes no parameter, such as an empty list or an unknown field, is dropped.
 */
export function checkViewpoint({
  at,
  selection,
  ...fields
}: Pick<Viewpoint, 'at' | 'selection'> & Readonly<Record<string, unknown>>): Result<Viewpoint> {
  let viewpoint: Viewpoint = { at, selection };
  for (const [name, givenValue] of Object.entries(fields)) {
    const read = readBack({ ...NO_VIEWPOINT, [name]: givenValue });
    if (isDeepEqual(read, NO_VIEWPOINT)) continue;
    const readBackEntry = Object.entries(read ?? {}).find(([each]) => each === name);
    if (
      !isDeepEqual(
        readBackEntry?.[1],
        typeof givenValue === 'string' ? withoutSecretsIn(name, givenValue) : givenValue,
      )
    )
      return fail(
        `view.${name}: expected a value that decodeLink could return, got ${formatArgument(givenValue)}`,
      );
    viewpoint = { ...viewpoint, [name]: givenValue };
  }
  return ok(viewpoint);
}

/** Writes a link's display state as parameters and parses them again; null if either fails. */
function readBack(viewpoint: Viewpoint): Viewpoint | null {
  try {
    const read = readParams(splitParams(viewpointParams(viewpoint).join('&')));
    return read.ok && read.value.ignored.length === 0 ? read.value.viewpoint : null;
  } catch {
    // Writing the link's parameters threw because a value has the wrong type, so the input is invalid.
    return null;
  }
}

function withoutSecretsIn(field: string, text: string): string {
  return field === 'vary' || field === 'versus' ? withoutSecretsInFlags(text) : withoutSecretsInWord(text);
}

function varyParams({ vary, point }: Viewpoint): string[] {
  return Object.entries({ vary, point }).flatMap(([name, text]) => {
    if (text === undefined) return [];
    return text === '' ? name : `${name}=${escapeParam(withoutSecretsIn(name, text)).replace('%3A', ':')}`;
  });
}

function clicksParam({ clicks = [], captioned = [] }: Viewpoint): string[] {
  return Object.entries({ clicks, captioned }).flatMap(([name, indexes]) =>
    indexes.length === 0 ? [] : `${name}=${indexes.join('-')}`,
  );
}

/** Escapes a parameter's value, including final punctuation, which the link parser would take for the end of a surrounding sentence. */
function escapeParam(text: string): string {
  return encodeURIComponent(text).replace(/[).*]$/, (char) => `%${char.charCodeAt(0).toString(16)}`);
}

/** Escapes all non-ASCII characters in JSON as \u sequences, so that each character is one byte and no encoding can go wrong. */
export function ascii(json: string): string {
  return json.replaceAll(
    /[\u007f-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function words(scenario: ScenarioDoc): Pick<ScenarioDoc, 'title' | 'shows' | 'beats'> {
  return { title: scenario.title, shows: scenario.shows, beats: scenario.beats };
}

function damaged(why: string): string {
  return `link: damaged or truncated: ${why}; ask for it again`;
}

function tooLarge(): string {
  return `this run does not fit in a link (${LIMITS.linkChars} characters); save its scenario as JSON instead`;
}
