import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { processOfRef, regionOfRef } from '../base/refs.ts';
import { serverName } from '../base/server-name.ts';
import { usePage, useUi } from '../state/context.ts';
import { canFilterBy } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { Switch } from './switch.tsx';

/** Returns the display name of a Region or a process. */
function focusName(ref: EntityRef, frame: Frame | null): string {
  const region = regionOfRef(ref);
  return region === null ? serverName(processOfRef(ref, frame) ?? ref) : `Region ${region}`;
}

/** The chips that show that the Log and Messages tools are filtered by the selection, and switch that filter off. */
export function SelectionFilterChips({ all }: { all: string }) {
  const { store } = usePage();
  const { name, isFocused } = useUi((state) => ({
    name: canFilterBy(state.focus) ? focusName(state.focus, state.shown) : null,
    isFocused: state.isFocused,
  }));
  if (name === null) return null;
  return (
    <Switch
      className="chips"
      label={say.dock.narrowed}
      chosen={isFocused ? 'own' : 'all'}
      onChoose={(id) => store.setState({ isFocused: id === 'own' })}
      choices={[
        { id: 'own', words: name },
        { id: 'all', words: all },
      ]}
    />
  );
}
