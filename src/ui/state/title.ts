import type { LearningPathId } from '../../scenario/library/paths.ts';
import { say, translateStory } from '../strings/index.ts';
import type { UiState } from './store.ts';

/**
 * Returns the title of the tab or the embed. A step of the course has its own title: the story whose run it borrows would not name the
 * design.
 */
export function pageTitleOf({ screen, scenario }: UiState): string {
  if (screen.kind === 'claims') return `${lessonPathName(screen.design)} · ${say.paths.claims}`;
  if (screen.kind !== 'path') return translateStory(scenario?.id, scenario?.title ?? '');
  const { design, step } = screen;
  return `${lessonPathName(design)} · ${Object.values(say.paths.steps[design])[step - 1]}`;
}

export function lessonPathName(path: LearningPathId): string {
  return (path === 'basics' ? say.course.basics : say.stories.designs[path]).name;
}
