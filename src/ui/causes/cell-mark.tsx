import { Lock } from 'lucide-react';
import type { CSSProperties } from 'react';
import { labelFont, textWidth } from '../base/text-width.ts';
import type { Font } from '../base/text-width.ts';
import { VoteDots } from './vote-dots.tsx';
import type { VoteDot } from './vote-dots.tsx';

/** A replica cell shorter than this has no room for a timer's bar below its text. */
const BAR_BELOW_PX = 21;

/** A mark drawn in a replica's cell: a quorum count, a voter's answer, a timer or a lock. */
export interface ReplicaCellMark {
  readonly is: 'count' | 'answer' | 'timer' | 'lock';
  /** Alternative labels, from the longest to the shortest. */
  readonly names: readonly string[];
  readonly detail: string;
  readonly dots: readonly (readonly VoteDot[])[];
  readonly bar?: { readonly share: number; readonly isFirst: boolean };
}

/** Returns a cell mark's full text, for a tooltip and a screen reader. */
export function describeReplicaCellMark({ names, detail }: ReplicaCellMark): string {
  return detail === '' ? (names[0] ?? '') : `${names[0]}: ${detail}`;
}

/** Shows as much of a mark as a replica's cell has room for: the vote circles first, then the name, then the detail. */
export function ReplicaCellMarkView({
  mark,
  w,
  h,
  unit,
}: {
  mark: ReplicaCellMark;
  w: number;
  h: number;
  unit: number;
}) {
  const { is, names, detail, dots, bar } = mark;
  const voters = dots.flat().length;
  const textH = bar === undefined ? h : h - 5;
  // In a cell of medium width, smaller circles leave room for the name.
  const narrowDotPx = w > 100 && w < 120 ? 12 : 15;
  const dotPx = Math.floor(
    Math.min(textH - 6, (w > 200 ? 24 : narrowDotPx) * Math.max(1, unit), (w - 6) / Math.max(1, voters) - 2),
  );
  const hasDots = voters > 0 && dotPx >= 5;
  const textRoomPx =
    w - 12 - (hasDots ? voters * (dotPx + 2) + 4 * dots.length : 0) - (is === 'lock' ? 16 : 0);
  const fitsInCell = (words: string, font: Font) => textWidth(words, font) <= textRoomPx;
  const name = textH >= 12 ? names.find((each) => fitsInCell(each, labelFont(12.5, unit, 650))) : undefined;
  const detailLine =
    textH >= 28
      ? [detail, detail.split(' · ')[0] ?? ''].find((each) => fitsInCell(each, labelFont(11, 1)))
      : '';
  const isShortCell = name !== undefined && h < BAR_BELOW_PX;
  const style: CSSProperties & { '--dot': string } = {
    '--dot': `${dotPx}px`,
    height: textH - 2,
    marginBottom: isShortCell ? 0 : h - textH,
  };
  return (
    <>
      <span
        className="cause-cell"
        data-mark={is}
        data-low={isShortCell}
        data-first={bar?.isFirst || undefined}
        style={style}
      >
        {is === 'lock' && <Lock size={12} strokeWidth={2.6} />}
        {name !== undefined && (
          <span>
            <b>{name}</b>
            {detailLine !== '' && <small>{detailLine}</small>}
          </span>
        )}
        {hasDots && dots.map((half, i) => <VoteDots key={i} dots={half} />)}
      </span>
      {bar !== undefined && <TimerBar share={bar.share} />}
    </>
  );
}

/** A bar that shows the remaining fraction of a timer. */
export function TimerBar({ share }: { share: number }) {
  return (
    <i className="cause-bar">
      <i style={{ width: `${share * 100}%` }} />
    </i>
  );
}
