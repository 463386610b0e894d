/** The characters from which a generated key is built, in ascending order. */
const ALPHABET = '0123456789abcdefghijklmnopqrstuvwxyz'.split('');

/**
 * Returns a short raw key strictly between `low` and `high`, near the middle; null if the alphabet has none. An empty `high` is the end of
 * the key space.
 */
export function rawKeyBetween(low: string, high: string): string | null {
  for (let length = 0; length <= low.length; length++) {
    const fitting = ALPHABET.map((character) => low.slice(0, length) + character).filter(
      // A key that ends in the lowest character would leave no room for a later split just below it.
      (key) => key > low && (high === '' || key < high) && !key.endsWith('0'),
    );
    const middle = fitting[Math.floor(fitting.length / 2)];
    if (middle !== undefined) return middle;
  }
  const padded = `${low}0`;
  return padded < high ? rawKeyBetween(padded, high) : null;
}
