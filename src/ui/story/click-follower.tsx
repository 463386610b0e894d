import { rect } from '../base/geometry.ts';
import { reveal } from '../base/reveal.ts';
import type { StageLayout } from '../stage/layout.ts';
import { rectStyle } from '../stage/stage-button.tsx';
import type { UiState } from '../state/store.ts';
import { clickedRowsOf } from './stage-content.ts';

/**
 * After each action of the user, scrolls a cluster diagram that does not fit to where the effect is drawn: the zones and the latency plot,
 * or the captures and the lag plot.
 */
export function ClickFollower({ layout, state }: { layout: StageLayout; state: UiState }) {
  const rows = clickedRowsOf(state);
  const last = state.episode?.commands.at(-1);
  if (rows === null || last === undefined) return null;
  const { header, height, isStacked, hasChart, latency, bands, subject } = layout;
  const zonesEnd = bands.map(({ box }) => box.y + box.h).at(-1) ?? header.y;
  const end = isStacked && hasChart && layout.tide === null ? latency.y + latency.h : zonesEnd;
  const box =
    rows === 'zones' && subject === null ? rect(0, header.y, 1, end - header.y) : rect(0, height - 1, 1, 1);
  return (
    <span
      key={`${last.at} ${last.do}`}
      ref={reveal}
      className="pointer-events-none absolute"
      style={rectStyle(box)}
    />
  );
}
