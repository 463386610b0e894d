import type { Frame, ProcessRow } from '../../../model/frame.ts';
import { computeNodeNumberOf } from '../../../model/ids.ts';
import { injectableErrorsOf } from '../../../model/target-errors.ts';
import { processDisplayName } from '../../offers/process-offers.ts';
import { say, tell, namesOf } from '../../strings/index.ts';
import { type FormField, type FormFieldValue, formStrings } from './fields.ts';

export type DropdownOption = readonly [value: FormFieldValue, words: string];

const isCapture = ({ kind }: ProcessRow) => kind === 'capture';
const isStore = ({ kind }: ProcessRow) => kind === 'store';
const isComputeNode = ({ id }: ProcessRow) => computeNodeNumberOf(id) !== undefined;

/** For each action or fault that applies only to some processes, the test for those processes. */
const APPLIES_TO: Readonly<Record<string, (process: ProcessRow) => boolean>> = {
  moveSpan: isCapture,
  drainCapture: isCapture,
  failUpload: isComputeNode,
  unregisterNode: isComputeNode,
  txnBegin: ({ kind }) => kind === 'client',
  'stall-lane': isStore,
  'lying-disk': isStore,
  'target-error': (process) => injectableErrorsOf(process).length > 0,
};

/** Returns the dropdown choices for a field of the action or fault `kind`, with their display names. Null for a free-text field. */
export function dropdownOptionsForField(
  kind: string,
  field: FormField,
  frame: Frame,
): readonly DropdownOption[] | null {
  const zones = (prefix: string) =>
    frame.azs.map(({ id }): DropdownOption => [prefix + id, namesOf(frame).bareZone(id)]);
  const processes = () =>
    frame.processes
      .filter((row) => APPLIES_TO[kind]?.(row) ?? true)
      .map(({ id }): DropdownOption => [id, processDisplayName(frame, id)]);
  switch (field.type) {
    case 'choice':
      return field.choices.map((choice) => [choice, choiceWords(choice)]);
    case 'region':
      return regionsOf(frame);
    case 'store':
      return frame.stores.filter(isUpstream).map(({ id }) => [id, say.map.storeName(id)]);
    case 'az':
      return zones('');
    case 'process':
      return processes();
    case 'endpoint':
      return [...zones('az:'), ...processes()];
    default:
      // `createChangefeed` and `txnBegin` name something new, so their names are free text.
      return kind === 'createChangefeed' || kind === 'txnBegin' ? null : existing(field.name, frame);
  }
}

/**
 * Returns the choices for a parameter that is declared as a plain name or number but refers to something in the run; null for other
 * parameters.
 */
function existing(name: string, frame: Frame): readonly DropdownOption[] | null {
  switch (name) {
    case 'changefeed':
      return plain(frame.changefeeds.map(({ id }) => id));
    case 'stream':
      return plain(frame.streams.map(({ id }) => id));
    case 'view':
      return plain(frame.streams.flatMap(({ views }) => views.map((view) => view.name)));
    case 'reader':
      return plain(frame.reads?.readers.map(({ id }) => id));
    case 'txn':
      return plain(frame.transactions?.open.flatMap((txn) => txn.name ?? []));
    case 'id':
      return frame.faults.map(({ id, says }) => [id, tell(says, namesOf(frame))]);
    case 'region':
      return [[0, choiceWords('all')], ...regionsOf(frame)];
    case 'message':
      // The messages of a batch share the integer part of their id, so the batch is listed once.
      return [
        ...new Map(
          frame.flights.map(({ id, label, from, to }) => [
            Math.floor(id),
            say.arrow.name(label, processDisplayName(frame, from), processDisplayName(frame, to)),
          ]),
        ),
      ];
    default:
      return null;
  }
}

function plain(names: readonly string[] = []): DropdownOption[] {
  return [...new Set(names)].map((name) => [name, name]);
}

function choiceWords(choice: string): string {
  return formStrings().choices[choice] ?? choice;
}

function regionsOf({ regions }: Frame): DropdownOption[] {
  return regions
    .filter(isUpstream)
    .map(({ id, startWords, endWords }) => [id, `Region ${id} [${startWords}, ${endWords})`]);
}

function isUpstream({ cluster }: Pick<ProcessRow, 'cluster'>): boolean {
  return cluster === 'upstream';
}
