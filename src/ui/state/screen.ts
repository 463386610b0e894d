import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { LayoutsRequest } from '../../scenario/layouts/presets.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import type { PathStepRef } from '../../scenario/library/paths.ts';

/** Where to search for a failing run: with one rule off, in one scenario, or in randomly generated scenarios and races. */
export type HuntRequest =
  | { readonly rule: string }
  /** A search in one scenario. With `brokenRule`, the scenario is the failing run shown for that rule, and need not be the open run. */
  | { readonly scenario: ScenarioDoc; readonly brokenRule?: string | undefined }
  | { readonly drawn: true };

export const RANDOM_SCENARIO_HUNT: HuntRequest = { drawn: true };

/** What the scenario builder starts from. `address` means the scenario of a link, which is still being opened. */
export type BuilderStartingPoint = 'new' | 'open-run' | 'address';

/**
 * The screen that fills the page: a run, the course, the explanation of a broken rule, the scenario builder, the comparison of layouts, or
 * a search for a failing run.
 */
export type Screen =
  | { readonly kind: 'run' }
  /** The list of lessons and stories, with no run shown behind it. */
  | { readonly kind: 'course' }
  /** The screen that shows what breaks without a rule, and why. */
  | { readonly kind: 'break'; readonly rule: string }
  /** A step of the course. */
  | (PathStepRef & { readonly kind: 'path'; readonly brokenRule: string | null })
  /** The table of claims that ends a design's lessons. */
  | { readonly kind: 'claims'; readonly design: PublishedDesignId }
  /** After every edit, the scenario builder runs the scenario again up to `moment`, or to its end if that is earlier. */
  | { readonly kind: 'builder'; readonly from: BuilderStartingPoint; readonly moment: SimTime }
  /** The comparison of layouts. With a null request it shows the default presets; `address` means that a link's request is still being read. */
  | { readonly kind: 'layouts'; readonly request: LayoutsRequest | 'address' | null }
  /** A search for a run with a violation. Leaving the search returns to the screen `behind`. */
  | { readonly kind: 'hunt'; readonly request: HuntRequest; readonly behind: Screen };

export const RUN_SCREEN: Screen = { kind: 'run' };

export const BUILDER_LOADING_SCREEN: Screen = { kind: 'builder', from: 'address', moment: 0 };

export function brokenRuleOf(screen: Screen): string | null {
  if ('brokenRule' in screen) return screen.brokenRule;
  return screen.kind === 'break' ? screen.rule : null;
}

/** Returns the screen with `rule` shown as broken, or with no broken rule for null. A step of the course stays open either way. */
export function withBrokenRuleScreen(screen: Screen, rule: string | null): Screen {
  if ('brokenRule' in screen) return { ...screen, brokenRule: rule };
  if (rule !== null) return { kind: 'break', rule };
  return screen.kind === 'break' ? RUN_SCREEN : screen;
}

/**
 * Returns the screen of a search for a failing run, on top of `screen`. An open search is replaced, not stacked, so that leaving takes one
 * step.
 */
export function withHuntScreen(screen: Screen, request: HuntRequest): Screen {
  return { kind: 'hunt', request, behind: withoutHuntScreen(screen) };
}

export function withoutHuntScreen(screen: Screen): Screen {
  return screen.kind === 'hunt' ? screen.behind : screen;
}

export function screenHidesRun({ kind }: Screen): boolean {
  return ['hunt', 'builder', 'course', 'claims', 'layouts'].includes(kind);
}

export function withoutBrokenRuleScreen(screen: Screen): Screen {
  return brokenRuleOf(screen) === null ? screen : withBrokenRuleScreen(screen, null);
}

/** Returns the time up to which the scenario builder runs a document. */
export function builderMomentOf(screen: Screen, { untilUs }: ScenarioDoc): SimTime {
  return Math.min(screen.kind === 'builder' ? screen.moment : 0, untilUs);
}
