import { Check, X } from 'lucide-react';
import type { SimTime } from '../../model/time.ts';
import type { Both } from './run-both.ts';
import { say } from '../strings/index.ts';

/** One line of time that forks where the runs first differ in what matters. */
export function Fork({ both: { rows, damage }, at }: { both: Both; at: SimTime }) {
  const parted = rows.find(({ differs }) => differs);
  const from = Math.min(parted?.broken?.at ?? damage.at, parted?.safe?.at ?? Infinity);
  const seconds = (from / 1e6).toFixed(2);
  // The fork stands in the middle: what comes behind it is what matters.
  const part =
    at <= from ? (0.5 * at) / Math.max(1, from) : 0.5 + (0.5 * (at - from)) / Math.max(1, damage.at - from);
  return (
    <div className="breaking-fork">
      <svg viewBox="0 0 200 60" preserveAspectRatio="none" aria-hidden="true">
        <path d="M0 30H100" />
        <path d="M100 30C108 30 106 10 116 10H200" />
        <path d="M100 30C108 30 106 50 116 50H200" data-broken="" />
      </svg>
      <i
        aria-hidden="true"
        style={{ left: `${Math.min(1, part) * 66}%` }}
        data-parted={part > 0.5 || undefined}
      />
      <span className="breaking-agree">{say.breaking.agree(seconds)}</span>
      <span className="breaking-end" data-side="safe">
        <Check aria-hidden="true" /> {say.breaking.holds}
      </span>
      <span className="breaking-end" data-side="broken">
        <X aria-hidden="true" /> {(damage.at / 1e6).toFixed(2)} s: {say.breaking.stopped}
      </span>
    </div>
  );
}
