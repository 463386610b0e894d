import { Check, X } from 'lucide-react';
import { useState } from 'react';
import type { ReactNode } from 'react';
import type { Both, Drawn } from './run-both.ts';
import type { SimTime } from '../../model/time.ts';
import { say, tell } from '../strings/index.ts';
import { CARDS_MAX } from '../pictures/accounts-picture.tsx';
import { Sized, SubjectPicture } from '../pictures/subject-picture.tsx';
import { OutcomeBadge } from '../widgets/outcome-badge.tsx';
import { ReceiptMark } from '../causes/receipt-mark.tsx';
import { isNoticed } from './damage.ts';
import { LinePicture } from './line-picture.tsx';
import { LostRowsPicture } from './lost-rows-picture.tsx';
import { Steps } from './steps-list.tsx';
import { TimelinePicture } from './timeline-picture.tsx';
import './breaking.css';

/** `share`: how much has been played, from 0 to 1. The verdicts appear at 1. */
export function BothRuns({ both, share }: { both: Both; share: number }) {
  const [isOpen, setOpen] = useState(leavesRoom(both.broken.cause));
  return (
    <>
      <div className="breaking-sides" data-playing={share < 1 || undefined}>
        {(['safe', 'broken'] as const).map((side) => (
          <Side key={side} {...{ side, both, share, isOpen, setOpen }} />
        ))}
      </div>
      {both.broken.receipt.form === 'value' && both.broken.receipt.found.label !== 'read' && (
        <p className="breaking-why">
          <strong>{isNoticed(both.damage) ? say.breaking.whatBroke : say.breaking.unnoticed}</strong>{' '}
          {tell(both.damage.says)}
        </p>
      )}
    </>
  );
}

const FEW_KEYS = 3;

/** A picture of only a few keys leaves room for the steps. */
function leavesRoom(cause: Drawn): boolean {
  if (cause.is === 'lost-rows') return cause.rows.dots.length <= FEW_KEYS;
  if (cause.is !== 'picture') return cause.is === 'steps';
  const last = cause.pictures.at(-1);
  return last?.is === 'accounts' && last.accounts.length <= CARDS_MAX;
}

interface SideProps {
  readonly side: 'safe' | 'broken';
  readonly both: Both;
  readonly share: number;
  /** The steps of both halves fold together, so that their pictures keep one scale. */
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

function Side({ side, both, share, isOpen, setOpen }: SideProps): ReactNode {
  const isSafe = side === 'safe';
  const holds = isSafe && both.alsoBroken === null;
  const safeTitle = holds ? say.breaking.withRule : say.breaking.alsoBroken;
  const { receipt, cause, judged } = both[side];
  const { from, to } = both.played;
  const now = share >= 1 ? Infinity : from + (to - from) * share;
  return (
    <section
      className="breaking-side"
      data-side={side}
      data-cause={cause.is}
      aria-label={isSafe ? say.breaking.withRule : say.breaking.without}
    >
      <div className="flex items-center justify-between gap-2">
        <h2>
          <i aria-hidden="true">{holds ? <Check /> : <X />}</i>
          {isSafe ? safeTitle : say.breaking.without}
        </h2>
        <span className="breaking-verdict">
          <OutcomeBadge run={judged} inHeader />
        </span>
      </div>
      <ReceiptMark receipt={receipt} />
      <CauseMark {...{ cause, share, now }} isBroken={!isSafe} />
      <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{say.breaking.steps}</summary>
        <Steps rows={both.rows} side={side} at={now} />
      </details>
    </section>
  );
}

function CauseMark({
  cause,
  share,
  now,
  isBroken,
}: {
  cause: Drawn;
  share: number;
  now: SimTime;
  isBroken: boolean;
}): ReactNode {
  switch (cause.is) {
    case 'picture': {
      const picture = cause.pictures[Math.floor(share * (cause.pictures.length - 1))];
      return picture !== undefined && <SubjectPicture picture={picture} />;
    }
    case 'timeline':
      return (
        <Sized>
          {(sheet) => <TimelinePicture timeline={cause.timeline} {...{ now, isBroken, sheet }} />}
        </Sized>
      );
    case 'lost-rows':
      return <Sized>{(sheet) => <LostRowsPicture rows={cause.rows} {...{ now, sheet }} />}</Sized>;
    case 'line':
      return <LinePicture legs={cause.legs} isStuck={isBroken} />;
    case 'steps':
      return null;
  }
}
