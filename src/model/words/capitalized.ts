/** Starts a sentence with a capital, unless its first word is an ID, as in `cf-1 was paused`, `shop.orders` or `mv: …`. */
export function capitalized(text: string): string {
  return /^[a-z]+(?:[-_:：\d]|\.\w)/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}
