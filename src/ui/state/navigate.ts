import { US_PER_S, type SimTime } from '../../model/time.ts';
import type { LayoutsRequest } from '../../scenario/layouts/presets.ts';
import { withHeadlessEndTime } from './continuation.ts';
import { lessonClosedAt } from './lesson.ts';
import { withBrokenRuleScreen, withHuntScreen } from './screen.ts';
import type { BuilderStartingPoint, HuntRequest } from './screen.ts';
import type { UiStore } from './store.ts';

/** By default the scenario builder runs a scenario at least this far, since a shorter run has little to compare. */
export const BUILDER_MOMENT_US = 10 * US_PER_S;

/** Opens the scenario builder. Also clears the link back to the search for failures, which belongs to the run being left. */
export function openBuilder(
  store: UiStore,
  from: BuilderStartingPoint,
  moment = Math.max(BUILDER_MOMENT_US, Math.floor(store.getState().cursor)),
): void {
  store.setState({
    screen: { kind: 'builder', from, moment },
    dialog: null,
    openedFromHunt: null,
    lesson: null,
  });
}

/** Sets how far the builder runs its scenario. This may be called after the engine has replied, so it leaves any dialog open. */
export function setBuilderMoment(store: UiStore, moment: SimTime): void {
  store.setState({ screen: { kind: 'builder', from: 'open-run', moment } });
}

export function openLayoutComparison(store: UiStore, request: LayoutsRequest | null = null): void {
  store.setState({
    screen: { kind: 'layouts', request },
    dialog: null,
    openedFromHunt: null,
    lesson: null,
  });
}

/** Opens the comparison of cluster layouts, with the open scenario beside the three-zone and three-city presets. */
export function compareLayoutsWithOpenRun(store: UiStore): void {
  const { history } = store.getState();
  if (history !== null)
    openLayoutComparison(store, {
      of: [history.present.document, 'three-zones', 'three-cities'],
      load: 'txn',
    });
}

export function openFailureHunt(store: UiStore, request: HuntRequest): void {
  store.setState(({ screen, lesson, cursor }) => ({
    screen: withHuntScreen(screen, request),
    dialog: null,
    lesson: lesson?.isOpen === true ? lessonClosedAt(lesson, cursor) : lesson,
  }));
}

/** Starts a search for violations in the open scenario, including all its commands so far. */
export function huntFailuresInOpenScenario(store: UiStore): void {
  const { history } = store.getState();
  if (history !== null) openFailureHunt(store, { scenario: withHeadlessEndTime(history.present.document) });
}

/** Shows what breaks without `rule`; null returns to the run. */
export function showBrokenRule(store: UiStore, rule: string | null): void {
  store.setState(({ screen }) => ({ screen: withBrokenRuleScreen(screen, rule) }));
}
