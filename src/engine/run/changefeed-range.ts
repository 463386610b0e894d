import { encodeRawKey } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import type { Run } from './run.ts';

/** Returns the key range with which a changefeed was last created, by a command or by the document; null if it never was. */
export function changefeedRange(id: string, { scenario, schedule }: Run): KeyRange | null {
  const createCommands = scenario.commands
    .slice(0, schedule.executed)
    .flatMap((command, i) =>
      command.do === 'createChangefeed' &&
      command.changefeed === id &&
      !schedule.refusals.some((refusal) => refusal.id === `c${i + 1}`)
        ? command
        : [],
    );
  const spec = createCommands.at(-1) ?? scenario.cluster.changefeeds.find((each) => each.id === id);
  return spec === undefined ? null : encodedRange(spec.startKey ?? '', spec.endKey ?? '');
}

function encodedRange(startKey: string, endKey: string): KeyRange {
  return {
    startKey: startKey === '' ? '' : encodeRawKey(startKey),
    endKey: endKey === '' ? '' : encodeRawKey(endKey),
  };
}
