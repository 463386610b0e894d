import { isLook } from '../../scenario/link/viewpoint.ts';
import type { Look } from '../../scenario/link/viewpoint.ts';

const KEY = 'raftide.look';

/**
 * The look that an address opens in: the one it names, else the one the visitor last chose. Without either, a first visit gets the story
 * view, and a link the instruments, as links did before they named a look.
 */
export function firstLook(hash: string): Look {
  const named = new URLSearchParams(hash.split('?')[1]).get('look');
  if (isLook(named)) return named;
  try {
    const chosen = localStorage.getItem(KEY);
    if (isLook(chosen)) return chosen;
  } catch {
    // Storage may be forbidden: then the choice lasts as long as the page.
  }
  return hash.length > 2 ? 'instruments' : 'story';
}

export function storeLook(look: Look): void {
  try {
    localStorage.setItem(KEY, look);
  } catch {
    // As above.
  }
}

/** The fragment of a link with another look. Its other parameters stay exactly as they are. */
export function withLook(hash: string, look: Look): string {
  const [path = '', ...search] = hash.split('?');
  const others = search
    .join('?')
    .split('&')
    .filter((part) => part !== '' && !part.startsWith('look='));
  return `${path}?${[...others, `look=${look}`].join('&')}`;
}
