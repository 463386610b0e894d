import type { ToolId } from '../../scenario/link/viewpoint.ts';

/** The keyboard shortcuts of the tools that have one, as the command palette and the reference show them. */
export const TOOL_SHORTCUT_KEYS: Readonly<Partial<Record<ToolId, string>>> = {
  inspector: 'I',
  log: 'L',
  checks: 'C',
  variant: 'V',
  script: 'E',
};
