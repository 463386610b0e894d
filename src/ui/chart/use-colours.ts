import { useUi } from '../state/context.ts';
import type { Palette } from '../theme/palette.ts';
import { coloursFor } from '../widgets/canvas-layer.tsx';

export function useColours(): Palette {
  return coloursFor(useUi((state) => state.theme));
}
