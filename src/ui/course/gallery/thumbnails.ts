import type { PictureData } from '../../subjects/picture.ts';

/** Recorded facts of a story's run, which the gallery shows without computing the run. `tests/stories/thumbnails.test.ts` records them. */
export interface StoryRecording {
  /** How long the story takes to watch, in seconds. */
  readonly seconds: number;
  /** `at` is the simulated time of the story's key moment, and `picture` is the story's thumbnail, taken at that moment. */
  readonly at: number;
  readonly picture: PictureData;
}

export type RecordingsByStoryId = Readonly<Record<string, StoryRecording>>;

export function readRecordings(text: string): RecordingsByStoryId {
  return JSON.parse(text) as RecordingsByStoryId;
}
