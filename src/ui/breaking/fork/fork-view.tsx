import { Check, ChevronLeft, ChevronRight, X } from 'lucide-react';
import { useMemo, useCallback, useEffect, useState } from 'react';
import type { CSSProperties } from 'react';
import { tinykeys } from 'tinykeys';
import type { ForkExplanation } from '../../../model/fork.ts';
import type { SimTime } from '../../../model/time.ts';
import { clamp } from '../../base/geometry.ts';
import { LANE_NAMES_WIDTH_PX } from '../../lanes/diagram-layout.ts';
import { translateRule } from '../../strings/index.ts';
import { Button } from '../../widgets/controls.tsx';
import { useDisplayMode, useWindowSize } from '../../widgets/use-display-mode.ts';
import type { BrokenRuleResult } from '../run-both.ts';
import { EventCardArrows } from './arrows.tsx';
import { formatSeconds, describeFailureFork, forkStrings, type DescribedEventCard } from './describe-fork.ts';
import { EARLIER_BARS_MARGIN_PX } from './history/extents.ts';
import { labelRaceHistory } from './history/labels.ts';
import { RaceHistoryDiagram } from './history/race-history-diagram.tsx';
import { misorderedValuesIn } from './misordered.ts';
import './fork.css';

/** The width from which cards are laid out on lanes, as in `fork.css`. A narrower screen has a list of cards. */
const WIDE_LAYOUT_MIN_PX = 900;

interface ForkProps {
  readonly fork: ForkExplanation;
  readonly both: BrokenRuleResult;
  readonly onOpen: (at: SimTime) => void;
}

/**
 * Explains a failure step by step: a card for each event, on a lane for each process, then the outcomes with and without the safety rule.
 * For a race on a wide screen, the cards are above the lanes, and the lanes show states as bars. If pictures of both runs are shown, the
 * cards form a single row below them.
 */
export function FailureForkView({ fork, both, onOpen }: ForkProps) {
  const { title, leadUp, open, step: stepLabel } = forkStrings();
  const isWide = useWindowSize().w >= WIDE_LAYOUT_MIN_PX;
  // On a large screen the diagram of the race grows with the text around it. It never shrinks, since its labels would be too small.
  const scale = Math.max(1, useDisplayMode().unit);
  const { description, race } = useMemo(() => {
    const forkDescription = describeFailureFork(fork, both);
    return {
      description: forkDescription,
      race: fork.history && labelRaceHistory(fork, fork.history, forkDescription.names),
    };
  }, [fork, both]);
  const { cards, needs, keys } = description;
  const [stepped, move] = useShownStepCount(cards.length);
  // A narrow screen always shows all cards, since it has no buttons to step through them.
  const shownCount = isWide ? stepped : cards.length;
  const without = both.rule === null ? forkStrings().asItRan : forkStrings().without;
  const misorderedPair = misorderedValuesIn(fork);
  const lanes = [...new Set(cards.map(({ lane }) => lane))];
  const from = Math.max(
    0,
    cards.findIndex(({ isStep }) => isStep),
  );
  const soloLayout = race !== null && isWide ? 'race' : 'lanes';
  const layout = both.halves === null ? soloLayout : 'row';
  const size = {
    '--cards': Math.max(1, cards.length),
    '--lanes': Math.max(1, lanes.length),
    '--lead-in': `${(LANE_NAMES_WIDTH_PX + EARLIER_BARS_MARGIN_PX) * scale}px`,
  } as CSSProperties;
  return (
    <section
      className="fork"
      data-layout={layout}
      data-partial={shownCount < cards.length || undefined}
      aria-label={title}
      style={size}
    >
      <div className="fork-history">
        {from > 0 && <h2 style={{ gridColumn: `2 / span ${from}` }}>{leadUp}</h2>}
        <h2 data-without="" style={{ gridColumn: `${from + 2} / -1` }}>
          {without}
        </h2>
        {lanes.map((lane, row) => (
          <p key={lane} className="fork-lane" aria-hidden="true" style={{ gridRow: row + 2 }}>
            <span>{lane}</span>
          </p>
        ))}
        <StepButtons shown={shownCount} move={move} count={cards.length} />
        <ol>
          {cards.map((card, i) => (
            <li
              key={i}
              data-ahead={i >= shownCount || undefined}
              style={{ '--column': i + 1, '--row': lanes.indexOf(card.lane) + 1 } as CSSProperties}
            >
              <button
                type="button"
                className="fork-card"
                data-role={roleOf(card)}
                data-after={i > from || undefined}
                title={open}
                onClick={() => onOpen(card.at)}
              >
                <small>
                  <i>{i + 1}</i> <span className="num">{formatSeconds(card.at)}</span>{' '}
                  {card.isStep ? <em>{stepLabel}</em> : <span className="fork-who">{card.lane}</span>}
                </small>{' '}
                <span>
                  <Marked text={card.text} pair={misorderedPair} />{' '}
                  {card.isStep && <strong>{card.lapse}</strong>}
                </span>
              </button>
            </li>
          ))}
        </ol>
      </div>
      {layout === 'race' && race !== null && (
        <RaceHistoryDiagram history={race} shown={shownCount} scale={scale} />
      )}
      <Endings
        fork={fork}
        both={both}
        description={description}
        without={without}
        pair={misorderedPair}
        onOpen={onOpen}
      />
      <div className="fork-notes">
        <Needs {...needs} isProved={fork.needs.isProved} />
        <p>{[...keys, layout === 'race' ? forkStrings().stretched : ''].join(' ')}</p>
      </div>
      {layout !== 'race' && <EventCardArrows arrows={fork.arrows} hasMessages={layout === 'lanes'} />}
    </section>
  );
}

function StepButtons({ shown, count, move }: { shown: number; count: number; move: (by: number) => void }) {
  return (
    <span className="fork-steps" data-repeats="" data-not-pictured="">
      <Button
        aria-label={forkStrings().earlier}
        title={`${forkStrings().earlier} (←)`}
        aria-disabled={shown <= 1}
        onClick={() => move(-1)}
      >
        <ChevronLeft size={15} aria-hidden="true" />
      </Button>
      <Button
        aria-label={forkStrings().further}
        title={`${forkStrings().further} (→)`}
        aria-disabled={shown >= count}
        onClick={() => move(1)}
      >
        <ChevronRight size={15} aria-hidden="true" />
      </Button>
    </span>
  );
}

type ForkDescription = ReturnType<typeof describeFailureFork>;

function Endings(
  props: ForkProps & { description: ForkDescription; without: string; pair: readonly string[] | null },
) {
  const { fork, both, description, without, pair, onOpen } = props;
  const { rule, searched } = both;
  const { tried, untried, together = [] } = searched;
  const { open, withRule, withRuleAlways, noStep, endings } = forkStrings();
  const step = fork.cards.findIndex(({ isStep }) => isStep);
  return (
    <div className="fork-endings">
      {rule === null ? (
        <div className="fork-saved" data-ending="harmed">
          <h2>{untried === 0 ? forkStrings().noRule : forkStrings().noRuleFound}</h2>
          <p>
            {together.length > 0 ? forkStrings().together(together) : forkStrings().tried(tried, untried)}
          </p>
        </div>
      ) : (
        <div className="fork-saved" data-ending={fork.ending}>
          <h2>
            <i aria-hidden="true">{fork.ending === 'harmed' ? <X /> : <Check />}</i>
            {step < 0 ? withRuleAlways : withRule(step + 1)}
          </h2>
          <p className="font-semibold">{firstSentence(translateRule(rule))}</p>
          <p>
            <span className="fork-instead">{description.instead.map(({ text }) => `${text} `)}</span>
            <strong>{endings[fork.ending]}</strong>
            {step < 0 && fork.ending !== 'harmed' && ` ${noStep}`}
          </p>
        </div>
      )}
      <button type="button" className="fork-harm" title={open} onClick={() => onOpen(fork.origin.at)}>
        <small>
          <i aria-hidden="true">
            <X />
          </i>
          <strong>{without}</strong> <span className="num">{formatSeconds(fork.origin.at)}</span>{' '}
          {pair !== null && (
            <span className="fork-order">
              <Marked text={pair.join(pair[0] === pair[1] ? ' = ' : ' < ')} pair={pair} />
            </span>
          )}
        </small>{' '}
        <span>
          <Marked text={description.origin} pair={pair} />
        </span>{' '}
        {description.later !== null && <span>{description.later}</span>}
      </button>
    </div>
  );
}

function Needs({ named, folded, isProved }: ForkDescription['needs'] & { isProved: boolean }) {
  const { needs, moreCommands } = forkStrings();
  const introText = needs(named, isProved);
  if (folded.length === 0) return named.length > 0 && <p>{introText}</p>;
  return (
    <details>
      <summary>
        {introText}
        {moreCommands(folded.length, named.length > 0)}
      </summary>
      <ul>
        {folded.map((command, i) => (
          <li key={i}>{command}</li>
        ))}
      </ul>
    </details>
  );
}

/** Returns the first sentence of a rule's description. */
const firstSentence = (text: string): string => text.replace(/(\. |。).+/, '$1');

function roleOf({ isStep, events }: DescribedEventCard): string {
  if (isStep) return 'step';
  return events.some(({ kind }) => /^fault|crashed|paused/.test(kind)) ? 'fault' : 'event';
}

/** Matches a timestamp, a time, a number, or a name such as `client-1`, none of which may be broken across lines. */
const UNBREAKABLE_PATTERN = /(\b\d[\d,]*#\d+|\b\d+ ms|\b\d+\.\d+ s\b|\b[Ss]tore \d+|\b[a-z]+-\w+|\b\d+\b)/;

function Marked({ text, pair }: { text: string; pair: readonly string[] | null }) {
  return text.split(UNBREAKABLE_PATTERN).map((part, i) => {
    if (i % 2 === 0) return part;
    const orderLabel = ['smaller', 'larger'][pair?.indexOf(part) ?? -1];
    return (
      <span key={i} className="fork-unit" data-mark={orderLabel}>
        {part}
      </span>
    );
  });
}

/** Returns how many of an explanation's steps are shown, at first all, and a function to change that. The arrow keys remove or add one. */
function useShownStepCount(count: number): readonly [shown: number, move: (by: number) => void] {
  const [hidden, setHidden] = useState(0);
  const moveStep = useCallback(
    (by: number) => setHidden((before) => clamp(before - by, 0, Math.max(0, count - 1))),
    [count],
  );
  useEffect(() => {
    const key = (by: number) => (event: KeyboardEvent) => {
      event.preventDefault();
      moveStep(by);
    };
    const ignore = ({ target }: KeyboardEvent) =>
      target instanceof Element && target.closest('[role=dialog], [role=menu], input, select') !== null;
    const unbind = tinykeys(window, { ArrowLeft: key(-1), ArrowRight: key(1) }, { ignore });
    return unbind;
  }, [moveStep]);
  return [count - hidden, moveStep];
}
