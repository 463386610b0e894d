import { describe, expect, test } from 'vitest';
import { ms, parseTestTrace } from '../../model/fork-testing.ts';
import { parseTimedCommand } from '../../scenario/actions/parse-action.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { commandsNotInExplanation, ddlCommandIndexesOf, withoutUnneededFaults } from './commands.ts';
import { recordTimesMs } from './testing.ts';

/** Commands as for `--do`, at 10 ms, 20 ms and so on. */
function commandsOf(...lines: string[]): ScenarioCommand[] {
  return lines.map((line, i) => {
    const parsed = parseTimedCommand(`at=1s ${line}`);
    if (!parsed.ok) throw new Error(parsed.error);
    return { ...parsed.value.action, at: ms(10 * (i + 1)) };
  });
}

test('the crashes and restarts of commands that are not needed leave the trace, and their consequences stay', () => {
  const commands = commandsOf('kill process=store-1', 'kill process=store-2', 'restart process=store-1');
  const { records } = parseTestTrace(`
    10#1 - command.applied id=c1
    10#1 - process.crashed process=store-1
    20#2 - command.applied id=c2
    20#2 - process.crashed process=store-2
    25#5 - process.started process=store-1
    30#6 - process.started process=store-1
    30#7 - process.started process=store-3
    30#8 - process.resumed process=store-1`);
  const dropped = (kept: number[]) => {
    const left = withoutUnneededFaults(records, commands, kept);
    return recordTimesMs(records.filter((each) => !left.includes(each)));
  };
  expect(dropped([0, 1, 2])).toEqual([]);
  expect(dropped([1])).toEqual([10, 30]);
  expect(dropped([0, 2])).toEqual([20]);
});

describe('a needed command is listed beside the cards', () => {
  const isListed = (command: string, trace: string) => {
    const { cards, records } = parseTestTrace(`10#1 - command.applied id=c1\n${trace}`);
    return commandsNotInExplanation(cards, records, commandsOf(command), [0]).length > 0;
  };

  test('unless a card has its crash', () => {
    expect(isListed('kill process=store-1', '* 10#1 - process.crashed process=store-1')).toBe(false);
    expect(isListed('kill process=store-1', '10#1 - process.crashed process=store-1')).toBe(true);
  });

  test('even then, if it stops several processes', () => {
    expect(isListed('killAz az=az-1', '* 10#1 - process.crashed process=store-1')).toBe(true);
  });

  test.each([
    ['splitRegion region=1 key=k', 'region.split-proposed region=1', 'region.split-proposed region=2'],
    ['splitRegion region=1 key=k', 'region.split-proposed region=1', 'ts.led region=1'],
    ['mergeRegion region=1 target=2', 'region.merge-committed source=1', 'region.merge-committed source=2'],
    [
      'pauseChangefeed changefeed=cf',
      'changefeed.state-changed changefeed=cf state=stopped',
      'changefeed.state-changed changefeed=cf state=normal',
    ],
    [
      'pauseChangefeed changefeed=cf',
      'changefeed.state-changed changefeed=cf state=stopped',
      'changefeed.state-changed changefeed=other state=stopped',
    ],
  ])('%s: unless a later card has %s', (command, result, other) => {
    expect(isListed(command, `* 15 store-1 ts.flushed\n* 20 store-1 ${result}`)).toBe(false);
    expect(isListed(command, `* 5 store-1 ${result}\n* 20 store-1 ${other}`)).toBe(true);
  });

  test('unless it heals the fault of an earlier card', () => {
    expect(isListed('heal id=f', '* 5 - fault.began id=f')).toBe(false);
    expect(isListed('heal id=f', '* 5 - fault.began id=g')).toBe(true);
  });
});

test('the second commit of a schema change belongs to the second command for it', () => {
  const commands = commandsOf(...['t', 'u', 't'].map((table) => `ddl op=truncateTable table=${table}`));
  const { records } = parseTestTrace(`
    11 tidb-1 ddl.done verb="TRUNCATE TABLE" table=bank.t
    21 tidb-1 ddl.done verb="TRUNCATE TABLE" table=bank.u
    25 tidb-1 ddl.done verb="ADD COLUMN" table=bank.t
    31 tidb-1 ddl.done verb="TRUNCATE TABLE" table=bank.t`);
  expect(ddlCommandIndexesOf(records, records, commands)).toEqual([0, 1, 2]);
  expect(ddlCommandIndexesOf(records.slice(-1), records, commands)).toEqual([2]);
});
