import type { Picture } from '../../subjects/picture.ts';

/** What the gallery knows of a story's run without computing it. `src/thumbnails.test.ts` records it. */
export interface Recorded {
  /** How long it takes to watch. */
  readonly seconds: number;
  /** Its subject at the decisive moment, which is `at`. */
  readonly at: number;
  readonly picture: Picture;
}

export type Recordings = Readonly<Record<string, Recorded>>;

/** JSON with a story on each line. A log's picture has maps, which are written as their entries. */
export function writeRecordings(all: Recordings): string {
  const plain = (_: string, value: unknown) => (value instanceof Map ? { entries: [...value] } : value);
  const lines = Object.entries(all).map(([id, each]) => `"${id}":${JSON.stringify(each, plain)}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}

export function readRecordings(text: string): Recordings {
  return JSON.parse(text, (_, value: unknown) =>
    typeof value === 'object' && value !== null && Object.hasOwn(value, 'entries')
      ? new Map((value as { entries: [unknown, unknown][] }).entries)
      : value,
  ) as Recordings;
}
