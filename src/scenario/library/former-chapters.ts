import type { LearningPathId } from './paths.ts';

type Place = readonly [step: number, stop: number];

/**
 * A chapter of the built-in course up to release 0.5, and which lessons now teach each of its parts. Saved links and progress still name
 * chapters.
 */
interface FormerChapter {
  readonly id: string;
  readonly design: LearningPathId;
  readonly watch: readonly [Place, ...Place[]];
  /** The number of the lesson that now contains the quiz question of this chapter of the old tutorial. */
  readonly predict: number;
  readonly do: Place;
  readonly break: Place;
  /** The numbers of the lessons that count as finished if the user had finished this chapter of the old tutorial. */
  readonly covers: readonly number[];
}

// prettier-ignore
export const LEGACY_TUTORIAL_CHAPTERS: readonly FormerChapter[] = [
  { id: 'write', design: 'basics', covers: [1, 2],
    watch: [[1, 1], [1, 2], [1, 3], [1, 4]], predict: 1, do: [1, 6], break: [2, 3] },
  { id: 'leader', design: 'basics', covers: [3, 4],
    watch: [[3, 1]], predict: 3, do: [3, 6], break: [4, 3] },
  { id: 'split', design: 'basics', covers: [5, 6],
    watch: [[5, 1], [5, 2]], predict: 5, do: [6, 4], break: [5, 3] },
  { id: 'clock', design: 'rawkv-cdc', covers: [1, 2],
    watch: [[1, 1], [1, 2], [1, 3]], predict: 2, do: [3, 6], break: [1, 6] },
  { id: 'resolved', design: 'ticdc', covers: [1],
    watch: [[1, 1], [1, 2], [1, 3]], predict: 1, do: [1, 6], break: [3, 3] },
  { id: 'capture', design: 'ticdc', covers: [5],
    watch: [[5, 1], [5, 3]], predict: 5, do: [5, 7], break: [5, 5] },
  { id: 'sink', design: 'ticdc', covers: [6],
    watch: [[6, 1], [6, 2], [6, 3]], predict: 6, do: [6, 4], break: [3, 3] },
  { id: 'disaster', design: 'undo', covers: [1],
    watch: [[1, 1], [1, 2]], predict: 1, do: [5, 3], break: [4, 4] },
  { id: 'zones', design: 'follower-replication', covers: [1, 4, 5],
    watch: [[1, 2], [1, 3], [1, 4]], predict: 5, do: [3, 4], break: [4, 4] },
  { id: 'views', design: 'partial-checkpoints', covers: [1, 5],
    watch: [[1, 1], [1, 2], [1, 3]], predict: 2, do: [5, 3], break: [3, 3] },
];
