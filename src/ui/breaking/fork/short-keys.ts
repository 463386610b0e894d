import type { Fork } from '../../../model/fork.ts';

/** The keys that workloads make up, such as `vd-t003k0000`. */
const MADE_UP = /\b[a-z]{2}-t\d{3}k\d{4}\b/g;
const NAMES = ['k', 'j', 'm', 'n', 'p', 'q', 'r', 's'];

/** A letter for each long key that a fork shows, the harmed one first. No letter is a key of the fork already. */
export function shortKeysOf({ origin, cards, instead }: Fork): ReadonlyMap<string, string> {
  const keys = [...cards, ...instead].flatMap(({ events }) =>
    events.flatMap((event) => ('key' in event ? event.key : [])),
  );
  const long = [...new Set([...origin.says.flat(), ...keys].join(' ').match(MADE_UP))];
  const free = NAMES.filter((name) => !keys.includes(name));
  return new Map(long.slice(0, free.length).map((key, i) => [key, free[i] ?? key]));
}

export function withShortKeys(text: string, fork: Fork): string {
  const names = shortKeysOf(fork);
  return text.replaceAll(new RegExp(`(?:[Kk]ey )?(${MADE_UP.source})`, 'g'), (whole, key: string) => {
    const name = names.get(key);
    return name === undefined ? whole : `${whole.startsWith('K') ? 'Key' : 'key'} ${name}`;
  });
}
