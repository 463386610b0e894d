import { isDeepEqual } from '../../base/deep-equal.ts';
import { fail, type Result } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import { NO_CLICKS, type AuthoredDocument } from '../../scenario/document/authorship.ts';
import type { PageAddress } from '../../scenario/link/address.ts';
import { NO_VIEWPOINT, type Viewpoint } from '../../scenario/link/viewpoint.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { say } from '../strings/index.ts';
import { lessonIfOpen } from './lesson.ts';
import { BUILDER_LOADING_SCREEN, brokenRuleOf, builderMomentOf, type HuntRequest } from './screen.ts';
import type { UiState } from './store.ts';
import { lessonAddress, momentOf, viewStateForLink } from './viewpoint.ts';

/** The run on the screen. */
export interface ShownRun extends AuthoredDocument {
  readonly at: SimTime;
}

/** What the screen shows. The address, links and every export derive from this value. */
export interface Shown {
  /** The comparison of the default layouts has a null request, since the presets are loaded on demand. */
  readonly address: PageAddress | { readonly kind: 'layouts'; readonly request: null };
  /** Null on a screen without a run. */
  readonly run: ShownRun | null;
}

/** Returns what the screen shows; null while that is not known. */
export function shownOf(state: UiState): Shown | null {
  const { screen, history, tradeOff, brokenRun } = state;
  if (screen.kind === 'course' || screen.kind === 'claims') return { address: screen, run: null };
  if (screen.kind === 'layouts')
    return screen.request === 'address'
      ? null
      : { address: { kind: 'layouts', request: screen.request }, run: null };
  if (history === null || screen === BUILDER_LOADING_SCREEN) return null;
  const { document, clicks, captioned } = history.present;
  const { tries } = history;
  const viewpoint = {
    clicks,
    captioned,
    ...(tries && { tries }),
    ...viewStateForLink(state),
    ...tradeOff?.runner?.viewpoint,
  };
  const runAddress = (view: Partial<Viewpoint>, scenario = document) =>
    ({ kind: 'run', scenario, viewpoint: { ...viewpoint, ...view }, linkFingerprint: null }) as const;
  if (screen.kind === 'hunt')
    return { address: addressOfHunt(screen.request) ?? runAddress({ opens: 'hunt' }), run: null };
  if (screen.kind === 'builder') {
    const at = builderMomentOf(screen, document);
    return { address: runAddress({ at, opens: 'edit' }), run: { document, clicks, captioned, at } };
  }
  // A link to a lesson cannot carry the remedies that are compared in What if?, so if there are any, link to the plain run.
  const address = (tries ? null : lessonAddress(state)) ?? runAddress({}, tradeOff?.runner?.scenario);
  if (brokenRuleOf(screen) !== null) return { address, run: brokenRun && { ...brokenRun, ...NO_CLICKS } };
  return { address, run: { document, clicks, captioned, at: viewpoint.at ?? momentOf(state) } };
}

/** True if the page's engine has the user's document, and is not on its way to another moment. */
function isDocumentInEngine({ pendingSeek, scenario, commands, history }: UiState): boolean {
  return pendingSeek === null && isDeepEqual({ ...scenario, commands }, history?.present.document);
}

/** True if the screen draws the open run, so that an action would be seen. */
export function canActOnScreen({ screen }: UiState): boolean {
  return ['run', 'path', 'builder'].includes(screen.kind) && brokenRuleOf(screen) === null;
}

/** True if Undo and Redo apply. An open lesson shows its own run, not the user's document. */
export function isDocumentShown(state: UiState): boolean {
  return canActOnScreen(state) && lessonIfOpen(state) === null;
}

/** Returns the link to what the screen shows, from `#` on. It has the run's fingerprint if the engine knows it. */
export async function linkToShown(
  engine: Pick<EngineCalls, 'linkFingerprint'>,
  state: UiState,
): Promise<Result<string>> {
  const { address } = shownOf(state) ?? {};
  if (address === undefined || state.history === null) return fail(say.errors.notReady);
  const isOpenDocument = address.kind === 'run' && address.scenario === state.history.present.document;
  // A crashed engine gives no fingerprint, but the link must still be made.
  const fingerprintPromise =
    isOpenDocument &&
    isDocumentInEngine(state) &&
    engine.linkFingerprint(address.viewpoint.at ?? state.newest).catch(() => null);
  const { writeAddress } = await import('../../scenario/link/address.ts');
  if (address.kind === 'layouts') {
    const request =
      address.request ?? (await import('../../scenario/layouts/presets.ts')).DEFAULT_LAYOUTS_REQUEST;
    return writeAddress({ ...address, request });
  }
  if (!isOpenDocument) return writeAddress(address);
  return writeAddress({
    ...address,
    linkFingerprint: fingerprintPromise === false ? null : await fingerprintPromise,
  });
}

/** Returns the address of a search for failures; null if it searches the open run. */
function addressOfHunt(request: HuntRequest): PageAddress | null {
  if (!('scenario' in request)) return { kind: 'hunt', rule: 'rule' in request ? request.rule : null };
  const { scenario, brokenRule } = request;
  if (brokenRule === undefined) return null;
  return {
    kind: 'run',
    scenario,
    viewpoint: { ...NO_VIEWPOINT, brokenRule, opens: 'hunt' },
    linkFingerprint: null,
  };
}
