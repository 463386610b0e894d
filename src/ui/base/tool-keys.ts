import type { ToolId } from '../../scenario/link/viewpoint.ts';

/** The key that opens a tool, as the palette and the reference show it. */
export const TOOL_KEYS: Readonly<Partial<Record<ToolId, string>>> = {
  inspector: 'I',
  log: 'L',
  checks: 'C',
  variant: 'V',
  script: 'E',
};
