import type { Outcome } from '../../model/outcome.ts';
import { formatMoment } from '../../model/time.ts';
import type { Caveat } from '../../model/verdict.ts';
import { say, tell } from '../strings/index.ts';

/** The result in a few words. Before anything has run, nothing holds. */
export function resultWords({ result, atMs, safety }: Outcome): string {
  const words = say.outcome;
  if (atMs === 0) return words.notBegun;
  return result === 'ok' ? words.ok(safety.judged) : words.results[result];
}

/** What kind of caveat it is, and which action caused it. */
export function caveatTitle({ kind, cause }: Caveat): string {
  if (kind === 'not-judged') return say.header.notJudged;
  return cause === null
    ? say.header.damage
    : `${say.header.damage} · ${formatMoment(cause.at)} · ${tell(cause.says)}`;
}
