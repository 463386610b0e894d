import type { StoryPaneId } from '../../scenario/library/staging.ts';
import { lessonStopForDrawing } from './lesson.ts';
import type { UiState } from './store.ts';

/** Maps entity references to the pane of the cluster diagram that draws them. The first match counts. */
const PANES: readonly (readonly [RegExp, StoryPaneId])[] = [
  [/^(stage:(chart|lag)$|chart:)/, 'chart'],
  [/^(stage:tide|tide:)/, 'tide'],
  [/^(stage:regions|region:)/, 'regions'],
  [/^(stage:zones|az:|link:|message:|store:|peer:|process:(pd|client|store)-)/, 'cluster'],
  [/^(process|capture|changefeed|table):/, 'sink'],
];

/**
 * Returns the pane of the cluster diagram that the open lesson currently points at; null if it points into a story's own picture, or at
 * nothing.
 */
export function paneHighlightedByLesson({ lesson }: Pick<UiState, 'lesson'>): StoryPaneId | null {
  const points = lesson?.isOpen === true ? (lessonStopForDrawing(lesson)?.points ?? '') : '';
  return PANES.find(([pattern]) => pattern.test(points))?.[1] ?? null;
}
