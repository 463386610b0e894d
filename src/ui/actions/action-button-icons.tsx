import type { ReactNode } from 'react';
import type { MoreMenuActionVerbId, ActionButtonVerbId } from '../narration/verbs.ts';

/** The SVG icons of the action buttons: an outline of what is acted on, with the action itself in the accent colour. */
export const ACTION_BUTTON_ICONS: Readonly<
  Record<Exclude<ActionButtonVerbId, MoreMenuActionVerbId>, ReactNode> &
    Partial<Record<ActionButtonVerbId, ReactNode>>
> = {
  split: (
    <>
      <path d="M8 4H2v10h6M16 4h6v10h-6" />
      <path d="M12 1v16" data-accent="" />
    </>
  ),
  merge: (
    <>
      <rect x="2" y="3" width="20" height="12" rx="2" />
      <path d="m7 6 3 3-3 3m10-6-3 3 3 3" data-accent="" />
    </>
  ),
  move: (
    <>
      <rect x="2" y="2" width="12" height="5" rx="1.5" />
      <rect x="2" y="11" width="12" height="5" rx="1.5" fill="currentColor" />
      <path d="M20 2v13m-3-3 3 3 3-3" data-accent="" />
    </>
  ),
  kill: (
    <>
      <rect x="2" y="3" width="20" height="12" rx="6" />
      <path d="m9.5 6.5 5 5m0-5-5 5" data-accent="" />
    </>
  ),
  cut: (
    <>
      <path d="M2 3h20M2 15h20" />
      <path d="M1 9h5m3.5 0h5M18 9h5" data-accent="" />
    </>
  ),
  'slow-view': (
    <>
      <rect x="2" y="3" width="20" height="12" rx="2" />
      <path d="M10 6.5v5m4-5v5" data-accent="" />
    </>
  ),
  'fail-view': (
    <>
      <rect x="2" y="3" width="20" height="12" rx="2" />
      <path d="m14 1-4 8h4l-4 8" data-accent="" />
    </>
  ),
  'kill-node': (
    <>
      <rect x="2" y="3" width="20" height="12" rx="6" />
      <path d="m9.5 6.5 5 5m0-5-5 5" data-accent="" />
    </>
  ),
  query: (
    <>
      <path d="M2 4h9M2 9h6M2 14h8" />
      <path d="M19 8a3.5 3.5 0 1 1-7 0 3.5 3.5 0 0 1 7 0m-1 2.5 4 4" data-accent="" />
    </>
  ),
  disaster: (
    <>
      <path d="M2 3h7M2 9h5M2 15h7M17 3h5M18 9h4M15 15h7" />
      <path d="m14 1-4 8h4l-4 8" data-accent="" />
    </>
  ),
  'roll-back': (
    <>
      <path d="M3 2v14" />
      <path d="M22 9H7m4-4-4 4 4 4" data-accent="" />
    </>
  ),
  'roll-forward': (
    <>
      <path d="M21 2v14" />
      <path d="M2 9h15m-4-4 4 4-4 4" data-accent="" />
    </>
  ),
  flashback: (
    <>
      <path d="M13 5v4l3 2" />
      <path d="M6 9a7 7 0 1 1 2 5M3.5 6.5 6 9.5l3-2.5" data-accent="" />
    </>
  ),
  'kill-agent': (
    <>
      <path d="M0 9h5m14 0h5" />
      <rect x="5" y="3" width="14" height="12" rx="2" />
      <path d="m9.5 6.5 5 5m0-5-5 5" data-accent="" />
    </>
  ),
  'cut-agent': (
    <>
      <path d="M1 5v8h4V5zm18 0v8h4V5zM5 9h3m8 0h3" />
      <path d="m14 3-4 12" data-accent="" />
    </>
  ),
  'add-capture': (
    <>
      <rect x="2" y="3" width="20" height="12" rx="6" />
      <path d="M12 6v6M9 9h6" data-accent="" />
    </>
  ),
  'move-span': (
    <>
      <rect x="2" y="2" width="12" height="5" rx="2.5" />
      <rect x="2" y="11" width="12" height="5" rx="2.5" fill="currentColor" />
      <path d="M20 2v13m-3-3 3 3 3-3" data-accent="" />
    </>
  ),
  'kill-owner': (
    <>
      <path d="M3 16V3l4.5 3.5L12 2l4.5 4.5L21 3v13z" />
      <path d="m10 9 4 4m0-4-4 4" data-accent="" />
    </>
  ),
};
