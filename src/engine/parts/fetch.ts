import type { Action, ActionKind } from '../../model/command.ts';
import type { ChangefeedSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';
import { hasReaders } from '../../scenario/workloads/traits.ts';
import type { Parts } from './index.ts';
import { provide } from './index.ts';

const STARTS_A_TOOL: readonly ActionKind[] = ['recover', 'backup', 'restore'];

/** Fetches the parts that a document needs before it is built. */
export async function fetchPartsOf(scenario: ScenarioDoc): Promise<void> {
  const { cluster, commands } = scenario;
  await Promise.all([
    cluster.streaming && import('../streaming/index.ts').then((streaming) => provide({ streaming })),
    cluster.tables &&
      import('../../checks/schemas/index.ts').then((schemaChecks) => provide({ schemaChecks })),
    ((cluster.streaming ?? cluster.tables) !== undefined || cluster.changefeeds.some(writesElsewhere)) &&
      fetchOtherSinks(),
    isImported(scenario) &&
      import('../analysis/imported-counter.ts').then((imported) => provide({ imported })),
    hasReaders(scenario) && import('../reads/index.ts').then((reads) => provide({ reads })),
    fetchPartsFor(commands),
  ]);
}

/** Fetches the parts that actions need before they are added to a run. */
export async function fetchPartsFor(actions: readonly Action[]): Promise<void> {
  const startsTool = actions.some((action) => STARTS_A_TOOL.includes(action.do));
  // A tool works with an object store.
  if (startsTool || actions.some(namesSink)) await fetchOtherSinks();
  if (startsTool || actions.some((action) => action.do === 'switchover'))
    provide({ recoveryTools: await import('../servers/recovery-tools.ts') });
  if (actions.some((action) => action.do === 'expectRecovery'))
    provide({ liveness: await import('../liveness/index.ts') });
}

/** Fetches the part that experiments, comparisons and space-time diagrams need. */
export async function fetchCopies(): Promise<Parts['copies']> {
  const copies = await import('./copies.ts');
  provide({ copies });
  return copies;
}

function writesElsewhere(spec: ChangefeedSpec): boolean {
  return namesSink(spec) || (spec.redo ?? spec.syncpointIntervalUs) !== undefined;
}

function namesSink(spec: object): boolean {
  return 'sink' in spec && spec.sink !== undefined;
}

async function fetchOtherSinks(): Promise<void> {
  provide({ otherSinks: await import('./other-sinks.ts') });
}
