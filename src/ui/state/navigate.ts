import type { LayoutsRequest } from '../../scenario/layouts/presets.ts';
import { withHeadlessEndTime } from './continuation.ts';
import type { Page } from './page.ts';
import { withBrokenRuleScreen, withHuntScreen } from './screen.ts';
import type { BuilderStartingPoint, HuntRequest } from './screen.ts';
import type { UiStore } from './store.ts';

/** Opens the scenario builder. Also clears the link back to the search for failures, which belongs to the run being left. */
export function openBuilder(store: UiStore, from: BuilderStartingPoint): void {
  store.setState({
    screen: { kind: 'builder', from },
    dialog: null,
    huntLeft: null,
    lesson: null,
  });
}

export function openLayoutComparison(store: UiStore, request: LayoutsRequest | null = null): void {
  store.setState({
    screen: { kind: 'layouts', request },
    dialog: null,
    huntLeft: null,
    lesson: null,
  });
}

/** Opens the comparison of cluster layouts, with the open scenario beside the three-zone and three-city presets. */
export async function compareLayoutsWithOpenRun({
  store,
  engine,
}: Pick<Page, 'store' | 'engine'>): Promise<void> {
  openLayoutComparison(store, { of: [await engine.document(), 'three-zones', 'three-cities'], load: 'txn' });
}

export function openFailureHunt(store: UiStore, request: HuntRequest): void {
  store.setState(({ screen }) => ({ screen: withHuntScreen(screen, request), dialog: null }));
}

/** Starts a search for violations in the open scenario, including all its commands so far. */
export async function huntFailuresInOpenScenario({
  store,
  engine,
}: Pick<Page, 'store' | 'engine'>): Promise<void> {
  openFailureHunt(store, { scenario: withHeadlessEndTime(await engine.document()) });
}

/** Shows what breaks without `rule`; null returns to the run. */
export function showBrokenRule(store: UiStore, rule: string | null): void {
  store.setState(({ screen }) => ({ screen: withBrokenRuleScreen(screen, rule) }));
}
