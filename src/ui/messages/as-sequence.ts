import type { ProcessId } from '../../model/ids.ts';
import type { Names } from '../../model/names.ts';
import type { SpaceTimeDiagramData, SpaceTimeMessage } from '../../model/spacetime.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { serverName } from '../base/server-name.ts';
import { eventLogText } from '../strings/index.ts';
import type { FlowColumn, FlowDiagram } from './flow/columns.ts';
import { messageStrings } from './labels.ts';
import type { SpaceTimeLayout } from './layout-spacetime.ts';

/**
 * Returns what the diagram of all messages shows as a sequence diagram: its messages in the order in which they were sent, and its labelled
 * events as steps. Lanes without either are left out.
 */
export function asSequenceDiagram(
  { from, to }: Pick<SpaceTimeDiagramData, 'from' | 'to'>,
  layout: Pick<SpaceTimeLayout, 'lanes' | 'arrows' | 'notes'>,
  names: Names,
): FlowDiagram {
  const messages = layout.arrows.map(({ message }) => message).toSorted((a, b) => a.seq - b.seq);
  const notes = layout.notes.flatMap(({ note, major }) => (major ? note : []));
  const active = new Set([
    ...messages.flatMap((each) => [each.from, each.to]),
    ...notes.map((each) => each.process),
  ]);
  const lanes = layout.lanes.filter(({ members }) => members.some((id) => active.has(id)));
  const laneOf = (process: ProcessId) => lanes.findIndex(({ members }) => members.includes(process));
  const steps = notes.map(({ at, process, event }, i): FlowColumn => {
    const words = eventLogText(event, names);
    return { is: 'step', at, timer: '', lane: laneOf(process), words, number: i + 1 };
  });
  const arrows = messages.map((sent): FlowColumn => {
    const { sentAt: at, content = { what: sent.label, of: [], name: '', facts: [] } } = sent;
    const message = { ...sent, at, timer: '', content, outcome: outcomeOf(sent), count: 1 };
    return {
      is: 'arrows',
      at,
      timer: '',
      words: '',
      arrows: [{ from: laneOf(sent.from), to: laneOf(sent.to), message }],
    };
  });
  const sharedLanes: Readonly<Record<string, string>> = messageStrings().lanes;
  return {
    title: `${formatTimeToMs(from)} – ${formatTimeToMs(to)}`,
    from,
    lanes: lanes.map(({ row: { id, kind }, members }) => ({
      id,
      name: (members.length > 1 ? sharedLanes[kind] : undefined) ?? serverName(id),
    })),
    columns: [...steps, ...arrows].toSorted((a, b) => a.at - b.at),
  };
}

function outcomeOf({ dropped, waits }: SpaceTimeMessage) {
  if (dropped) return 'lost' as const;
  return waits === true ? ('waits' as const) : ('arrives' as const);
}
