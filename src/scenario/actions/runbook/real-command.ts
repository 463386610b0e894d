import type { Action, ActionKind, ActionOf } from '../../../model/command.ts';
import type { StoreId } from '../../../model/ids.ts';
import type { RunbookWords } from '../../../model/words/runbook.ts';
import type { ScenarioDoc } from '../../document/document.ts';
import { storeSpecOf } from '../../document/ids.ts';
import { isImportedScenario } from '../../document/imported.ts';

/** What is needed to write an action as a command for a real cluster. Values that are unknown become placeholders in angle brackets. */
export interface RealCluster {
  readonly scenario: ScenarioDoc;
  /** True for a cluster of raw keys. It has no TiDB, and TiKV-CDC in the place of TiCDC. */
  readonly isRaw: boolean;
  /** The actions before this one: those of the run, then the mitigation's earlier steps. */
  readonly earlier: readonly Action[];
  readonly words: RunbookWords;
}

/** Lines for a terminal. One that begins with `#` is a note. */
export type Lines = readonly string[];

/** A condition that an operator can check: the command that shows it, and what to expect. */
export type Check = readonly [command: string, expected: string];

export interface RealCommand {
  /** How the action can lose data. The runbook says so before anything else. */
  readonly loss?: string;
  /** Lines that record the present state for the rollback. Steps with the same lines share the first record. */
  readonly backup?: Lines;
  readonly steps: Lines;
  /** Lines that follow the steps unless a later step reverts the action. */
  readonly ifLasting?: Lines;
  /** The condition for going on to the next step, if that is not all of `checks`. */
  readonly ready?: readonly Check[];
  readonly checks: readonly Check[];
  /** The lines or the action that revert the action, or a note on why nothing does. Omitted if it has no lasting effect. */
  readonly undo?: Lines | Action;
}

export type RealCommands = {
  readonly [K in ActionKind]?: {
    /** The file in the real tool's source code against which the command was checked. */
    readonly source: string;
    /** Returns the real command for an action; null if none is known for its parameters. */
    readonly write: (action: ActionOf[K], cluster: RealCluster) => RealCommand | null;
  };
};

export const note = (text: string) => `# ${text}`;

export const PD_CTL = 'pd-ctl -u <PD>';
export const PD_CTL_SOURCE = 'pd: tools/pd-ctl/pdctl/command';

export const tiup = (verb: string, process: string) =>
  `tiup cluster ${verb} <${process.startsWith('r-') ? 'downstream cluster' : 'cluster'}> -N <address of ${process}>`;

export const cdcCli = (command: string, { isRaw }: RealCluster) =>
  isRaw ? `tikv-cdc cli ${command} --pd <PD>` : `cdc cli ${command} --server <a capture>`;

/** Returns a store's real ID if it was pasted with the cluster, and otherwise a placeholder. */
export function storeIdOf(store: StoreId, { scenario }: RealCluster): string {
  const { realId, isIdAssumed = false } = storeSpecOf(scenario.cluster, store) ?? {};
  return realId === undefined || isIdAssumed ? `<id of store-${store}>` : String(realId);
}

/** Returns a zone's real label if the cluster was pasted with its names, and otherwise a placeholder. */
export function zoneLabelOf(zone: string, { scenario }: RealCluster): string {
  const name = scenario.cluster.azs.find(({ id }) => id === zone)?.name ?? zone;
  // The names that an import invents, such as "Zone 3", have a space, which a label cannot have.
  if (isImportedScenario(scenario) && /^\w[\w./-]*$/.test(name)) return name;
  return `<label of ${/^\w[\w -]*$/.test(name) ? name : zone}>`;
}
