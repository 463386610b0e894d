import { say } from '../strings/index.ts';
import type { LockMark } from './layout-locks.ts';
import { PADLOCK_BODY_PATH, PADLOCK_SHACKLE_PATH } from './padlock.ts';

/** The padlock icon of a lock: hollow if pessimistic, solid if prewritten, ringed if primary, and struck out if lost. */
export function LockIcon({ kind, isPrimary }: { kind: LockMark['row']['kind']; isPrimary: boolean }) {
  return (
    <svg className="txn-glyph" viewBox="-12 -12 24 24" aria-hidden="true">
      <circle r="11.2" fill="var(--panel)" stroke={isPrimary ? 'currentColor' : 'none'} />
      <g stroke="currentColor" opacity={kind === 'lost' ? 0.55 : 1}>
        <path d={PADLOCK_SHACKLE_PATH} fill="none" />
        <path d={PADLOCK_BODY_PATH} fill={kind === 'prewritten' ? 'currentColor' : 'none'} />
      </g>
      {kind === 'lost' && <path d="m-8 8 16-16" stroke="var(--bad)" strokeWidth="2" />}
    </svg>
  );
}

export function LockLegend({ isShort = false }: { isShort?: boolean }) {
  const words = say.txn.legend;
  return (
    <div className="txn-legend" data-short={isShort || undefined}>
      {!isShort && <small>{words.title}</small>}
      <span>
        <LockIcon kind="logged" isPrimary={false} />
        {isShort ? words.short[0] : words.hollow}
      </span>
      <span>
        <LockIcon kind="prewritten" isPrimary />
        {words.primary}
      </span>
      <span>
        <LockIcon kind="prewritten" isPrimary={false} />
        {isShort ? words.short[1] : words.solid}
      </span>
    </div>
  );
}
