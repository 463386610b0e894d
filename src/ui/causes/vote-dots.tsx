import { Check, X } from 'lucide-react';
import './causes.css';

export type VoteDot = 'yes' | 'no' | 'none';

/**
 * The circles of a quorum count, one for each voter: yes, no, or empty if no answer was counted. They are hidden from screen readers, so
 * the caller must also give the count as text.
 */
export function VoteDots({ dots }: { dots: readonly VoteDot[] }) {
  return (
    <span className="cause-dots" aria-hidden="true">
      {dots.map((dot, voter) => (
        <i key={voter} data-dot={dot}>
          {dot === 'yes' && <Check />}
          {dot === 'no' && <X />}
        </i>
      ))}
    </span>
  );
}
