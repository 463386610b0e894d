import type { FlightFamily } from '../../model/frame.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SpaceTime, SpaceTimeMessage } from '../../model/spacetime.ts';
import { processOf, regionOf } from '../base/refs.ts';
import type { Controller } from '../state/controller.ts';
import type { UiState } from '../state/store.ts';
import { narrowedTo } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { labelOf } from './labels.ts';

/** Which messages the diagram has. */
export interface MessageFilter {
  readonly region: RegionId | null;
  readonly process: ProcessId | null;
  readonly hidden: readonly ProcessId[];
  readonly familiesOff: readonly FlightFamily[];
  /** Also those between PD's members, which are mostly their own Raft. */
  readonly showsPd: boolean;
}

/** A member of PD, or of an etcd that runs apart from it. */
export function isOfPd(process: ProcessId): boolean {
  return /^(r-)?(pd|etcd)-/.test(process);
}

export function filterOf(
  state: Pick<UiState, 'focus' | 'isFocused' | 'shown' | 'diagram' | 'familiesOff'>,
): MessageFilter {
  const ref = narrowedTo(state);
  const process = processOf(ref, state.shown);
  return {
    region: regionOf(ref),
    process,
    hidden: state.diagram.hidden,
    familiesOff: state.familiesOff,
    // Whoever selects one of PD's members asks for its messages.
    showsPd: state.diagram.showsPd || isOfPd(process ?? ''),
  };
}

export function messagesIn(
  piece: SpaceTime,
  { region, process, hidden, familiesOff, showsPd }: MessageFilter,
): SpaceTimeMessage[] {
  return [...piece.items.flatMap(({ message }) => message ?? []), ...piece.pending].filter(
    ({ from, to, family, region: about }) =>
      !familiesOff.includes(family) &&
      (showsPd || !isOfPd(from) || !isOfPd(to)) &&
      !hidden.includes(from) &&
      !hidden.includes(to) &&
      (region === null || about === region) &&
      (process === null || from === process || to === process),
  );
}

/** Most steps are short, so the search begins near the playhead. It gives up after a production election timeout. */
const REACHES_US = [10_000, 100_000, 1_000_000, 5_000_000, 20_000_000];
const SEARCH_MS = 2_000;

/** Goes to the moment at which the next message of the diagram arrives, or the one before. */
export async function stepMessage(controller: Controller, by: 1 | -1): Promise<void> {
  const isFound = await controller.seekFound(async (engine) => {
    const state = controller.store.getState();
    const filter = filterOf(state);
    const now = Math.floor(state.cursor);
    for (const reach of REACHES_US) {
      const [from, to] =
        by === 1 ? [now, Math.min(state.untilUs, now + reach)] : [Math.max(0, now - reach), now];
      if (to > state.newest) await engine.seek(to, SEARCH_MS);
      const piece = await engine.spaceTime(from, to, filter.region ?? 0);
      const arrivals = messagesIn(piece, filter)
        .map(({ dueAt }) => dueAt)
        .filter((at) => (at - now) * by > 0 && at <= piece.to);
      if (arrivals.length > 0) return arrivals.reduce((a, b) => (by * (b - a) < 0 ? b : a));
    }
    return null;
  });
  if (!isFound) controller.toast('info', say.spacetime.noMore);
}

export function messageName({ content, label }: SpaceTimeMessage): string {
  return labelOf(content ?? { what: label, of: [] });
}
