import type { Frame } from '../../model/frame.ts';
import type { ZoneId } from '../../model/ids.ts';
import { refTo } from '../base/refs.ts';
import { linkFaultText } from '../state/describe.ts';
import { bytesPerS, formatCount, usd } from '../strings/format.ts';
import { say, namesOf } from '../strings/index.ts';
import { Card } from './card.tsx';

/** A card for the link between two zones, with the traffic of both directions and its monthly cost. */
export function LinkCard({ frame, zones: [a, b] }: { frame: Frame; zones: readonly [ZoneId, ZoneId] }) {
  const rows = frame.links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
  const sum = (field: 'bytesPerS' | 'messagesPerS' | 'usdPerMonth') =>
    rows.reduce((all, row) => all + row[field], 0);
  const problem = [...new Set(rows.map(linkFaultText))].filter((words) => words !== '').join(', ');
  const [aName, bName] = [namesOf(frame).bareZone(a), namesOf(frame).bareZone(b)];
  const carries = say.map.linkCarries(bytesPerS(sum('bytesPerS')), formatCount(sum('messagesPerS')));
  return (
    <Card
      refName={refTo.link(a, b)}
      title={say.map.link(aName, bName)}
      name={say.aria.link(aName, bName, problem === '' ? carries : problem)}
      tag={<b className="font-semibold text-accent">{problem}</b>}
    >
      <span>{carries}</span>
      <span>{say.map.linkBill(usd(sum('usdPerMonth')))}</span>
    </Card>
  );
}
