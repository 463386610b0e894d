import type { Frame } from '../../model/frame.ts';
import { formatMoment } from '../../model/time.ts';
import type { Caveat } from '../../model/verdict.ts';
import { say, tell } from '../strings/index.ts';

/** The verdict so far in a few words: the worst of a broken promise, damage, and what was not judged. */
export function verdictOf({ checks, caveats }: Pick<Frame, 'checks' | 'caveats'>) {
  const broken = checks.filter((check) => check.violations > 0).length;
  if (broken > 0) return { tone: 'bad', count: broken, words: say.header.checksBroken(broken) } as const;
  if (caveats.length === 0)
    return { tone: 'ok', count: 0, words: say.header.checksHold(checks.length) } as const;
  const words = caveats.some(({ kind }) => kind === 'damage') ? say.header.damage : say.header.notJudged;
  return { tone: 'warn', count: caveats.length, words } as const;
}

/** What kind of caveat it is, and which action caused it. */
export function caveatTitle({ kind, cause }: Caveat): string {
  if (kind === 'not-judged') return say.header.notJudged;
  return cause === null
    ? say.header.damage
    : `${say.header.damage} · ${formatMoment(cause.at)} · ${tell(cause.says)}`;
}
