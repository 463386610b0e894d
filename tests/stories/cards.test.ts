import { writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { expect, test } from 'vitest';
import { partOf } from '../matrix.ts';
import { bothOf, explanationOf, forkOf } from './broken.ts';
import { RECORDED } from './cards.ts';

/** Between them, these use the witnesses that most others share. */
const ALWAYS = ['R-STREAM-ALIGN', 'R-NO-EARLY-VOTE', 'R-LOCK-BEFORE-TS', 'R-READ-EPOCH-RECHECK'];
const SOME = partOf(RECORDED, 15);

// To record another rule, add an empty file of its name. Read whatever `UPDATE_GOLDEN=1` changes: the records judge nothing else.
test.each(RECORDED.filter((each) => ALWAYS.includes(each.rule) || SOME.includes(each)))(
  '$rule is explained as recorded',
  async ({ rule, file, text }) => {
    const both = await bothOf(rule);
    const fork = await forkOf(both);
    const now = `${[fork.origin.says[0], ...explanationOf(both, fork)].join('\n')}\n`;
    if (env['UPDATE_GOLDEN'] === '1') writeFileSync(file, now);
    else expect(now).toBe(text);
  },
  120_000,
);
