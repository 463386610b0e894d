import { lazyComponent, lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';

// The screens that an embed has too. They are loaded lazily: a first visit opens a story, which needs none of them.
export const BreakScreen = lazyWithPrefetch(
  async () => (await import('../breaking/break-screen.tsx')).BreakRuleScreen,
);
export const LessonView = lazyComponent(async () => (await import('../lesson/lesson-view.tsx')).LessonView);
export const Path = lazyComponent(
  async () => (await import('../course/course-step-screen.tsx')).CourseStepScreen,
);
