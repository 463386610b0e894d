import type { Beat } from './document.ts';

const ADDED = 'caption-';

/** True of a caption that somebody wrote on the page. */
export function isAddedCaption({ id }: Beat): boolean {
  return id.startsWith(ADDED);
}

export function newCaptionId(beats: readonly Beat[]): string {
  const ids = new Set(beats.map(({ id }) => id));
  let number = beats.length + 1;
  while (ids.has(`${ADDED}${number}`)) number++;
  return `${ADDED}${number}`;
}
