import type { Param, ParamValueKind } from '../../model/actions/declaration.ts';
import { formatFields } from '../../model/actions/format-fields.ts';
import { ACTION_KINDS, ACTION_DECLARATIONS } from '../../model/actions/index.ts';
import type { ActionKind, ActionOf, TimedCommand } from '../../model/command.ts';
import { US_PER_S } from '../../model/time.ts';

/**
 * An entry in the catalogue of actions, which backs the menus, the command palette, `--do` and links. An action's text looks like
 * `splitRegion region=3 key=g`; `parse-action.ts` parses it.
 */
export interface ActionSpec {
  readonly id: ActionKind;
  /** One sentence that describes what the action does. */
  readonly words: string;
  readonly params: readonly ActionParam[];
  readonly example: string;
  readonly source: string;
}

export interface ActionParam {
  readonly name: string;
  readonly type:
    | 'region'
    | 'store'
    | 'process'
    | 'az'
    | 'key'
    | 'text'
    | 'name'
    | 'number'
    | 'duration'
    | 'fault'
    | 'fault-params';
  readonly optional: boolean;
  readonly words: string;
}

/** The type that action lists show for each kind of parameter. Several kinds share a type, because they are written alike. */
const LISTED_AS: Readonly<Record<ParamValueKind, ActionParam['type']>> = {
  region: 'region',
  store: 'store',
  process: 'process',
  az: 'az',
  name: 'name',
  choice: 'name',
  sqlName: 'name',
  sqlNames: 'name',
  filter: 'text',
  key: 'key',
  boundary: 'key',
  typedKey: 'key',
  text: 'text',
  pairs: 'text',
  keys: 'text',
  seconds: 'text',
  number: 'number',
  duration: 'duration',
  moment: 'duration',
  storage: 'text',
  fault: 'fault',
  faultParams: 'fault-params',
};

export const ACTIONS: readonly ActionSpec[] = ACTION_KINDS.map(specOf);

function specOf(id: ActionKind): ActionSpec {
  const { words, params, example, source } = ACTION_DECLARATIONS[id];
  return {
    id,
    words,
    params: Object.entries<Param>(params).map(([name, param]) => listed(name, param)),
    example,
    source,
  };
}

function listed(name: string, { type, optional, words }: Param): ActionParam {
  // A fault's own parameters are written next to the action's, and a fault may have none.
  const isFaultParams = type === 'faultParams';
  return {
    name: isFaultParams ? '…' : name,
    type: LISTED_AS[type],
    optional: optional || isFaultParams,
    words,
  };
}

export function actionSpec(id: string): ActionSpec | null {
  return ACTIONS.find((spec) => spec.id === id) ?? null;
}

/** An action whose fields may be incomplete, because the user is still typing. */
export type DraftAction = {
  readonly [K in ActionKind]: Pick<ActionOf[K], 'do'> & Partial<ActionOf[K]>;
}[ActionKind];

/** Formats an action as text that `parseAction` accepts. */
export function formatAction(action: DraftAction): string {
  return formatFields(action, Object.keys(ACTION_DECLARATIONS[action.do].params));
}

/** Formats a command as text that `parseTimedCommand` accepts: `at=5s splitRegion region=3`. */
export function formatTimedCommand(command: TimedCommand): string {
  return `at=${formatSeconds(command.at)} ${formatAction(command.action)}`;
}

/** Formats a time for links and action text, exact to the µs and without trailing zeros: `12.5s`. */
export function formatSeconds(us: number): string {
  const seconds = Math.floor(us / US_PER_S);
  const fractionDigits = String(us % US_PER_S)
    .padStart(6, '0')
    .replace(/0+$/, '');
  return fractionDigits === '' ? `${seconds}s` : `${seconds}.${fractionDigits}s`;
}
