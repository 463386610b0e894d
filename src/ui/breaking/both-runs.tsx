import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Statement } from '../../model/words/index.ts';
import { ExpectedVersusFoundView } from '../causes/expected-versus-found-view.tsx';
import { StoryDiagram } from '../pictures/story-diagram.tsx';
import { useNames } from '../state/use-names.ts';
import { sentenceCase } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import { OutcomeBadge } from '../widgets/outcome-badge.tsx';
import type { RunIllustration, RuleComparisonSides } from './run-both.ts';
import './breaking.css';

/**
 * Shows the run with a safety rule on beside the run with it off. `share` is how much has been played, from 0 to 1; the verdicts appear at
 * 1.
 */
export function RunsWithAndWithoutRule({ halves, share }: { halves: RuleComparisonSides; share: number }) {
  return (
    <div className="breaking-sides" data-playing={share < 1 || undefined}>
      <Side side="safe" halves={halves} share={share} />
      <Side side="broken" halves={halves} share={share} />
    </div>
  );
}

function Side({
  side,
  halves,
  share,
}: {
  side: 'safe' | 'broken';
  halves: RuleComparisonSides;
  share: number;
}): ReactNode {
  const isSafe = side === 'safe';
  const ruleHolds = isSafe && halves.alsoBroken === null;
  const safeTitle = ruleHolds ? say.breaking.withRule : say.breaking.alsoBroken;
  const { receipt, cause, judged } = halves[side];
  return (
    <section
      className="breaking-side"
      data-side={side}
      data-cause={cause.is}
      aria-label={isSafe ? say.breaking.withRule : say.breaking.without}
    >
      <div className="flex items-center justify-between gap-2">
        <h2>
          <i aria-hidden="true">{ruleHolds ? <Check /> : <X />}</i>
          {isSafe ? safeTitle : say.breaking.without}
        </h2>
        <span className="breaking-verdict">
          <OutcomeBadge run={judged} inHeader />
        </span>
      </div>
      {receipt !== null && <ExpectedVersusFoundView receipt={receipt} />}
      <CauseMark cause={cause} share={share} isBroken={!isSafe} />
    </section>
  );
}

function CauseMark({
  cause,
  share,
  isBroken,
}: {
  cause: RunIllustration;
  share: number;
  isBroken: boolean;
}): ReactNode {
  const names = useNames();
  switch (cause.is) {
    case 'picture': {
      const picture = cause.pictures[Math.floor(share * (cause.pictures.length - 1))];
      return picture !== undefined && <StoryDiagram picture={picture} />;
    }
    case 'line':
      return <WaitChainPicture legs={cause.legs} isStuck={isBroken} />;
    case 'words':
      return (
        <p className="breaking-words">
          {cause.says === null ? say.breaking.noViolation : sentenceCase(tell(cause.says, names))}
        </p>
      );
  }
}

/** Shows the chain of waits from a changefeed's checkpoint down through everything that it waits for. */
function WaitChainPicture({ legs, isStuck }: { legs: readonly Statement[]; isStuck: boolean }) {
  const names = useNames();
  return (
    <ol className="breaking-line" data-stuck={isStuck || undefined}>
      <li>{isStuck ? say.breaking.stuckOn : say.breaking.follows}</li>
      {legs.map((statement) => (
        <li key={statement.join()}>{tell(statement, names)}</li>
      ))}
    </ol>
  );
}
