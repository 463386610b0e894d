import { isDeepEqual } from '../../base/deep-equal.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { publishedDesignOf } from '../../scenario/library/design-of.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { refTo } from '../base/refs.ts';
import { actionButtonVerbsForDesign } from '../narration/design-verbs/table.ts';
import { actionTargetRegion } from '../narration/verbs.ts';
import { formatCommandAction } from '../state/command-text.ts';

/** A click on one of a design's buttons, after selecting `ref`. It gives a command, and `also` the ones right after it. */
export interface DesignClick {
  readonly id: string;
  readonly ref: EntityRef | null;
  readonly also: readonly ScenarioCommand[];
}

/**
 * Finds the click that gives the command at `index`, in the `frame` just before it; null if there is none. The click must do so whatever
 * an earlier step of the demo has selected.
 */
export function designClickFor(scenario: ScenarioDoc, index: number, frame: Frame): DesignClick | null {
  const { commands } = scenario;
  const [command, design] = [commands[index], publishedDesignOf(scenario)];
  // RawKV CDC has no action buttons of its own, and no design has a button for a put or a transaction's statement.
  if (command === undefined || design === null || design === 'rawkv-cdc') return null;
  if ('txn' in command || command.do === 'put') return null;
  // The button would let a moment pass between a disaster and its recovery.
  if (command.do === 'recover' && commands.some((each) => each.do === 'disaster' && each.at === command.at))
    return null;
  const { at } = command;
  const clickWith = (selection: EntityRef | null, last: RegionRow | null) => {
    const region = actionTargetRegion(frame, selection, last);
    const verbs = actionButtonVerbsForDesign(design, { scenario, frame, selection, region, usual: [] });
    return verbs.flatMap((verb) => {
      if (verb.action === null || verb.strideUs !== undefined) return [];
      const expectedCommands = [verb.action, ...(verb.also ?? [])].map((action) => ({ ...action, at }));
      const actualCommands = commands.slice(index, index + expectedCommands.length);
      return isDeepEqual(expectedCommands.map(timedText), actualCommands.map(timedText))
        ? { id: verb.id, also: actualCommands.slice(1) }
        : [];
    })[0];
  };
  const selectableRefs = [
    ...frame.streams.flatMap(({ id, views }) => views.map(({ name }) => refTo.view(id, name))),
    ...frame.captures.map(({ process }) => refTo.process(process)),
    ...frame.stores.map(({ id }) => refTo.store(id)),
  ];
  // Only the buttons of follower replication depend on a Region.
  const regions = design === 'follower-replication' ? upstreamRegions(frame.regions) : [];
  const replicas = regions.flatMap(({ id, stores }) => stores.map((store) => refTo.peer(id, store)));
  const reproducesClick = (selection: EntityRef | null) =>
    [null, ...regions].every((last) => clickWith(selection, last) !== undefined);
  const ref = [null, ...selectableRefs].every(reproducesClick)
    ? null
    : [...selectableRefs, ...replicas].find(reproducesClick);
  const click = ref === undefined ? undefined : clickWith(ref, null);
  return click === undefined ? null : { ...click, ref: ref ?? null };
}

/** Commands are compared as text, in which a default that was left out equals one that was filled in. */
const timedText = (command: ScenarioCommand) => `${command.at} ${formatCommandAction(command)}`;
