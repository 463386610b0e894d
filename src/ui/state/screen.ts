import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { LayoutsRequest } from '../../scenario/layouts/presets.ts';
import type { PathPlace } from '../../scenario/library/paths.ts';

/** Where a hunt searches: with one rule off, in one scenario, or in drawn scenarios and races. */
export type HuntRequest =
  | { readonly rule: string }
  /** With `brokenRule` it is the failing run of Now break it, and need not be the open one. */
  | { readonly scenario: ScenarioDoc; readonly brokenRule?: string | undefined }
  | { readonly drawn: true };

/** A hunt's progress is kept per request object, so sharing this one lets a visitor leave the hunt and resume it. */
export const DRAWN_HUNT: HuntRequest = { drawn: true };

/** `address`: the scenario of an address, which is still being opened. */
export type BuilderStart = 'new' | 'open-run' | 'address';

/** What fills the page. */
export type Screen =
  | { readonly kind: 'run' }
  /** The list of lessons and stories, with nothing behind it. */
  | { readonly kind: 'course' }
  /** What breaks without a rule, and why. */
  | { readonly kind: 'break'; readonly rule: string }
  /** A step of the course. */
  | (PathPlace & { readonly kind: 'path'; readonly brokenRule: string | null })
  | { readonly kind: 'builder'; readonly from: BuilderStart }
  /** Without a request it shows the usual presets; `address`: the request is still being read. */
  | { readonly kind: 'layouts'; readonly request: LayoutsRequest | 'address' | null }
  /** Leaving a hunt returns to the screen `behind` it. */
  | { readonly kind: 'hunt'; readonly request: HuntRequest; readonly behind: Screen };

export const RUN: Screen = { kind: 'run' };

export function brokenRuleOf(screen: Screen): string | null {
  if ('brokenRule' in screen) return screen.brokenRule;
  return screen.kind === 'break' ? screen.rule : null;
}

/** Breaks `rule`, or with null mends the broken one. A step stays open either way. */
export function withBrokenRule(screen: Screen, rule: string | null): Screen {
  if ('brokenRule' in screen) return { ...screen, brokenRule: rule };
  if (rule !== null) return { kind: 'break', rule };
  return screen.kind === 'break' ? RUN : screen;
}

/** A hunt replaces another one, so that leaving takes one step. */
export function withHunt(screen: Screen, request: HuntRequest): Screen {
  return { kind: 'hunt', request, behind: withoutHunt(screen) };
}

export function withoutHunt(screen: Screen): Screen {
  return screen.kind === 'hunt' ? screen.behind : screen;
}

export function hidesRun({ kind }: Screen): boolean {
  return kind === 'hunt' || kind === 'builder' || kind === 'course' || kind === 'layouts';
}

export function withoutBrokenRule(screen: Screen): Screen {
  return brokenRuleOf(screen) === null ? screen : withBrokenRule(screen, null);
}
