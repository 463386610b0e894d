import { Pencil, X } from 'lucide-react';
import { useState } from 'react';
import { columnsOfTries } from '../../model/words/tries.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { Try } from '../../scenario/document/tries.ts';
import { LegendLine } from '../chart/legend-line.tsx';
import { useColours } from '../chart/use-colours.ts';
import { usePage } from '../state/context.ts';
import { openTry, removeTry, renameTry } from '../state/tries.ts';
import { Button } from '../widgets/controls.tsx';
import { triesStrings, type ShownTries, type TryRow } from './rows.ts';

export function TriesTable({ rows, report }: ShownTries) {
  const columns = columnsOfTries(report, triesStrings());
  return (
    <table className="tries-table">
      <thead>
        <tr>
          {columns.map((title) => (
            <th key={title} scope="col" data-price={title === columns.at(-1) || undefined}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Row key={JSON.stringify(row.kept?.commands ?? [])} row={row} columns={columns} />
        ))}
      </tbody>
    </table>
  );
}

function Row({
  row: { kept, isKept, name, colour, dashes, isOpen, isBest, cells },
  columns,
}: {
  row: TryRow;
  columns: readonly string[];
}) {
  const { controller } = usePage();
  const colours = useColours();
  const [isRenaming, setRenaming] = useState(false);
  const words = triesStrings();
  return (
    <tr aria-current={isOpen || undefined} data-best={isBest || undefined}>
      <th scope="row">
        {isRenaming && kept !== null ? (
          <NameField kept={kept} name={name} onDone={() => setRenaming(false)} />
        ) : (
          <button
            type="button"
            title={words.open(name)}
            onClick={() => void openTry(controller, kept?.commands ?? [])}
          >
            <LegendLine stroke={{ colour: colours[colour], width: 3, dashes }} length={14} />
            <span>{name}</span>
          </button>
        )}
      </th>
      {columns.slice(1).map((title, i) => (
        <td key={title} data-title={title} data-price={title === words.columns.price || undefined}>
          {cells[i] ?? (i === 0 ? '…' : '')}
        </td>
      ))}
      <td>
        {isKept && kept !== null && (
          <>
            <Button look="ghost" aria-label={words.rename(name)} onClick={() => setRenaming(true)}>
              <Pencil size={12} aria-hidden="true" />
            </Button>
            <Button
              look="ghost"
              aria-label={words.remove(name)}
              onClick={() => void removeTry(controller, kept)}
            >
              <X size={13} aria-hidden="true" />
            </Button>
          </>
        )}
      </td>
    </tr>
  );
}

const selectText = (input: HTMLInputElement | null) => {
  input?.focus();
  input?.select();
};

/** The field for renaming a remedy. Enter, or leaving the field, saves the name. If it is empty, the remedy is named after its commands. */
function NameField({ kept, name, onDone }: { kept: Try; name: string; onDone: () => void }) {
  const { controller } = usePage();
  return (
    <input
      ref={selectText}
      className="field"
      aria-label={triesStrings().name}
      defaultValue={name}
      maxLength={LIMITS.nameChars}
      onKeyDown={(event) => {
        if (event.key === 'Escape') event.currentTarget.value = name;
        if (['Enter', 'Escape'].includes(event.key) && !event.nativeEvent.isComposing)
          event.currentTarget.blur();
        event.stopPropagation();
      }}
      onBlur={({ target: { value } }) => {
        if (value !== name)
          void renameTry(controller, { ...kept, name: value.trim().slice(0, LIMITS.nameChars) });
        onDone();
      }}
    />
  );
}
