import type { MessageFamily } from '../../model/frame.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import type { SpaceTimeDiagramData, SpaceTimeMessage } from '../../model/spacetime.ts';
import { processOfRef, regionOfRef } from '../base/refs.ts';
import type { Controller } from '../state/controller.ts';
import type { UiState } from '../state/store.ts';
import { activeFilterRef } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { messageContentLabel } from './labels.ts';

/** The filter that decides which messages the space-time diagram shows. */
export interface MessageFilter {
  readonly region: RegionId | null;
  readonly process: ProcessId | null;
  readonly hidden: readonly ProcessId[];
  readonly familiesOff: readonly MessageFamily[];
  /** True to include the messages between members of PD or etcd, which are mostly their own Raft traffic. */
  readonly showsPd: boolean;
}

/** True if the process is a member of PD, or of a separate etcd cluster. */
export function isPdOrEtcd(process: ProcessId): boolean {
  return /^(r-)?(pd|etcd)-/.test(process);
}

export function currentMessageFilter(
  state: Pick<UiState, 'focus' | 'isFocused' | 'shown' | 'diagram' | 'familiesOff'>,
): MessageFilter {
  const ref = activeFilterRef(state);
  const process = processOfRef(ref, state.shown);
  return {
    region: regionOfRef(ref),
    process,
    hidden: state.diagram.hidden,
    familiesOff: state.familiesOff,
    // Filtering by a member of PD or etcd also shows the messages between such members.
    showsPd: state.diagram.showsPd || isPdOrEtcd(process ?? ''),
  };
}

export function filteredMessages(
  diagram: SpaceTimeDiagramData,
  { region, process, hidden, familiesOff, showsPd }: MessageFilter,
): SpaceTimeMessage[] {
  return [...diagram.items.flatMap(({ message }) => message ?? []), ...diagram.pending].filter(
    ({ from, to, family, region: about }) =>
      !familiesOff.includes(family) &&
      (showsPd || !isPdOrEtcd(from) || !isPdOrEtcd(to)) &&
      !hidden.includes(from) &&
      !hidden.includes(to) &&
      (region === null || about === region) &&
      (process === null || from === process || to === process),
  );
}

/**
 * The growing time ranges in which to look for the next message. It is usually near the playhead, and the search gives up after the longest
 * production election timeout.
 */
const SEARCH_SPANS_US = [10_000, 100_000, 1_000_000, 5_000_000, 20_000_000];
const SEARCH_BUDGET_MS = 2_000;

/** Seeks to the arrival of the next (`by` 1) or previous (`by` -1) message that passes the diagram's filter. */
export async function seekToAdjacentMessage(controller: Controller, by: 1 | -1): Promise<void> {
  const isFound = await controller.seekFound(async (engine) => {
    const state = controller.store.getState();
    const filter = currentMessageFilter(state);
    const now = Math.floor(state.cursor);
    for (const reach of SEARCH_SPANS_US) {
      const [from, to] =
        by === 1 ? [now, Math.min(state.untilUs, now + reach)] : [Math.max(0, now - reach), now];
      if (to > state.newest) await engine.seek(to, SEARCH_BUDGET_MS);
      const diagram = await engine.spaceTime(from, to, filter.region ?? 0);
      const arrivalTimes = filteredMessages(diagram, filter)
        .map(({ dueAt }) => dueAt)
        .filter((at) => (at - now) * by > 0 && at <= diagram.to);
      if (arrivalTimes.length > 0) return arrivalTimes.reduce((a, b) => (by * (b - a) < 0 ? b : a));
    }
    return null;
  });
  if (!isFound) controller.toast('info', say.spacetime.noMore);
}

export function messageName({ content, label }: SpaceTimeMessage): string {
  return messageContentLabel(content ?? { what: label, of: [] });
}
