import { isDeepEqual } from '../../base/deep-equal.ts';
import { fail, type Result } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import type { PageAddress } from '../../scenario/link/address.ts';
import { NO_VIEWPOINT, type Viewpoint } from '../../scenario/link/viewpoint.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { say } from '../strings/index.ts';
import type { Version } from './history.ts';
import { lessonIfOpen } from './lesson.ts';
import { clicksOf } from './original.ts';
import { BUILDER_LOADING_SCREEN, brokenRuleOf, builderMomentOf, type HuntRequest } from './screen.ts';
import type { UiState } from './store.ts';
import { lessonAddress, viewStateForLink } from './viewpoint.ts';

/** The run on the screen. */
export interface ShownRun extends Pick<Version, 'document' | 'original'> {
  readonly at: SimTime;
  /** True if the page's engine has this run, and is not on its way to another moment. */
  readonly isInEngine: boolean;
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
  if (screen.kind === 'course') return { address: { kind: 'course' }, run: null };
  if (screen.kind === 'layouts')
    return screen.request === 'address'
      ? null
      : { address: { kind: 'layouts', request: screen.request }, run: null };
  if (history === null || screen === BUILDER_LOADING_SCREEN) return null;
  const { document, original } = history.present;
  const viewpoint = { ...viewStateForLink(state), ...tradeOff?.runner?.viewpoint };
  const runAddress = (view: Partial<Viewpoint>, scenario = document) =>
    ({ kind: 'run', scenario, viewpoint: { ...viewpoint, ...view }, linkFingerprint: null }) as const;
  if (screen.kind === 'hunt')
    return { address: addressOfHunt(screen.request) ?? runAddress({ opens: 'hunt' }), run: null };
  const isInEngine =
    (state.opening ?? state.pendingSeek) === null &&
    isDeepEqual({ ...state.scenario, commands: state.commands }, document);
  if (screen.kind === 'builder') {
    const at = builderMomentOf(screen, document);
    return { address: runAddress({ at, opens: 'edit' }), run: { document, original, at, isInEngine } };
  }
  const address = lessonAddress(state) ?? runAddress({}, tradeOff?.runner?.scenario);
  if (brokenRuleOf(screen) !== null)
    return { address, run: brokenRun && { ...brokenRun, original: brokenRun.document, isInEngine: false } };
  return { address, run: { document, original, at: viewpoint.at ?? Math.round(state.cursor), isInEngine } };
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
  const { address, run } = shownOf(state) ?? {};
  if (address === undefined || state.history === null) return fail(say.errors.notReady);
  const isOpenDocument = address.kind === 'run' && address.scenario === state.history.present.document;
  // A crashed engine gives no fingerprint, but the link must still be made.
  const fingerprintPromise =
    isOpenDocument &&
    run?.isInEngine === true &&
    engine.linkFingerprint(address.viewpoint.at ?? state.newest).catch(() => null);
  const { writeAddress } = await import('../../scenario/link/address.ts');
  if (address.kind === 'layouts') {
    const request =
      address.request ?? (await import('../../scenario/layouts/presets.ts')).DEFAULT_LAYOUTS_REQUEST;
    return writeAddress({ ...address, request });
  }
  if (!isOpenDocument) return writeAddress(address);
  const viewpoint = { clicks: clicksOf(state.history.present), ...address.viewpoint };
  return writeAddress({
    ...address,
    viewpoint,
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
