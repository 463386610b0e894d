import type { Param, ValueKind } from '../../model/actions/declaration.ts';
import { formatFields } from '../../model/actions/format-fields.ts';
import { ACTION_KINDS, DECLARATIONS } from '../../model/actions/index.ts';
import type { ActionKind, ActionOf, TimedCommand } from '../../model/command.ts';
import { US_PER_S } from '../../model/time.ts';

/**
 * What a person can do to a run: the catalogue behind menus, the palette, `--do` and links. Texts look like
 * `splitRegion region=3 key=g`; `parse-action.ts` reads them.
 */
export interface ActionSpec {
  readonly id: ActionKind;
  /** What it does, as a sentence. */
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

/** The type that lists show for a value: as text, several kinds of values are written alike. */
const LISTED_AS: Readonly<Record<ValueKind, ActionParam['type']>> = {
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
  const { words, params, example, source } = DECLARATIONS[id];
  return {
    id,
    words,
    params: Object.entries<Param>(params).map(([name, param]) => listed(name, param)),
    example,
    source,
  };
}

function listed(name: string, { type, optional, words }: Param): ActionParam {
  // A fault's own parameters are written beside those of the action, and it may do with none.
  const open = type === 'faultParams';
  return { name: open ? '…' : name, type: LISTED_AS[type], optional: optional || open, words };
}

export function actionSpec(id: string): ActionSpec | null {
  return ACTIONS.find((spec) => spec.id === id) ?? null;
}

/** An action that may lack fields: some are still to be typed. */
export type Draft = {
  readonly [K in ActionKind]: Pick<ActionOf[K], 'do'> & Partial<ActionOf[K]>;
}[ActionKind];

/** The text of an action, as `parseAction` reads it. */
export function formatAction(action: Draft): string {
  return formatFields(action, Object.keys(DECLARATIONS[action.do].params));
}

/** `at=5s splitRegion region=3`, as `parseTimed` reads it. */
export function formatTimed(command: TimedCommand): string {
  return `at=${formatSeconds(command.at)} ${formatAction(command.action)}`;
}

/** `12.5s`, exact to the µs and without trailing zeros: moments in links and in action text. */
export function formatSeconds(us: number): string {
  const seconds = Math.floor(us / US_PER_S);
  const rest = String(us % US_PER_S)
    .padStart(6, '0')
    .replace(/0+$/, '');
  return rest === '' ? `${seconds}s` : `${seconds}.${rest}s`;
}
