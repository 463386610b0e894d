import type { ToolId } from '../../scenario/link/viewpoint.ts';

/** The keyboard shortcut that opens each tool, as the command palette and the reference show it. */
export const TOOL_KEYS: Readonly<Partial<Record<ToolId, string>>> = {
  inspector: 'I',
  log: 'L',
  checks: 'C',
  variant: 'V',
  script: 'E',
};
