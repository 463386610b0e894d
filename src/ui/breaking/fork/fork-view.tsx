import { Check, X } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { Fork } from '../../../model/fork.ts';
import type { SimTime } from '../../../model/time.ts';
import { tellRule } from '../../strings/index.ts';
import type { Both } from '../run-both.ts';
import { Arrows } from './arrows.tsx';
import { misorderedIn } from './misordered.ts';
import { moment, tellFork, words, type ToldCard } from './tell-fork.ts';
import './fork.css';

interface ForkProps {
  readonly fork: Fork;
  readonly both: Both;
  readonly onOpen: (at: SimTime) => void;
}

/** One history on the lanes of its processes, and its two endings. Below the pictures of both runs it is a single row. */
export function ForkView({ fork, both, onOpen }: ForkProps) {
  const { title, leadUp, open, step: stepLabel, withRule, withRuleAlways, noStep, endings } = words();
  const { rule, searched } = both;
  const without = rule === null ? words().asItRan : words().without;
  const { cards, needs, origin, later, instead } = tellFork(fork, both);
  const pair = misorderedIn(fork);
  const lanes = [...new Set(cards.map(({ lane }) => lane))];
  const step = cards.findIndex(({ isStep }) => isStep);
  const from = Math.max(0, step);
  const hasLanes = both.halves === null;
  const size = {
    '--cards': Math.max(1, cards.length),
    '--lanes': Math.max(1, lanes.length),
  } as CSSProperties;
  return (
    <section className="fork" data-layout={hasLanes ? 'lanes' : 'row'} aria-label={title} style={size}>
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
        <ol>
          {cards.map((card, i) => (
            <li key={i} style={{ '--column': i + 1, '--row': lanes.indexOf(card.lane) + 1 } as CSSProperties}>
              <button
                type="button"
                className="fork-card"
                data-role={roleOf(card)}
                data-after={i > from || undefined}
                title={open}
                onClick={() => onOpen(card.at)}
              >
                <small>
                  <i>{i + 1}</i> <span className="num">{moment(card.at)}</span>{' '}
                  {card.isStep ? <em>{stepLabel}</em> : <span className="fork-who">{card.lane}</span>}
                </small>{' '}
                <span>
                  <Marked text={card.text} pair={pair} /> {card.isStep && <strong>{card.lapse}</strong>}
                </span>
              </button>
            </li>
          ))}
        </ol>
      </div>
      <Needs {...needs} isProved={fork.needs.isProved} />
      <div className="fork-endings">
        {rule === null ? (
          <div className="fork-saved" data-ending="harmed">
            <h2>{searched.untried === 0 ? words().noRule : words().noRuleFound}</h2>
            <p>{words().tried(searched.tried, searched.untried)}</p>
          </div>
        ) : (
          <div className="fork-saved" data-ending={fork.ending}>
            <h2>
              <i aria-hidden="true">{fork.ending === 'harmed' ? <X /> : <Check />}</i>
              {step < 0 ? withRuleAlways : withRule(step + 1)}
            </h2>
            <p className="fork-rule">{firstSentence(tellRule(rule))}</p>
            <p>
              {instead.map(({ text }) => `${text} `)}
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
            <strong>{without}</strong> <span className="num">{moment(fork.origin.at)}</span>{' '}
            {pair !== null && (
              <span className="fork-order">
                <Marked text={pair.join(pair[0] === pair[1] ? ' = ' : ' < ')} pair={pair} />
              </span>
            )}
          </small>{' '}
          <span>
            <Marked text={origin} pair={pair} />
          </span>{' '}
          {later !== null && <span>{later}</span>}
        </button>
      </div>
      <Arrows arrows={fork.arrows} hasMessages={hasLanes} />
    </section>
  );
}

function Needs({ named, folded, isProved }: ReturnType<typeof tellFork>['needs'] & { isProved: boolean }) {
  const { needs, moreCommands } = words();
  const lead = needs(named, isProved);
  if (folded.length === 0) return named.length > 0 && <p className="fork-needs">{lead}</p>;
  return (
    <details className="fork-needs">
      <summary>
        {lead}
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

/** The rest of a rule's words is about its settings. */
const firstSentence = (text: string): string => text.replace(/(\. |。).+/, '$1');

function roleOf({ isStep, events }: ToldCard): string {
  if (isStep) return 'step';
  return events.some(({ kind }) => /^fault|crashed|paused/.test(kind)) ? 'fault' : 'event';
}

/** A timestamp, a number, or an id such as `client-1`: none is broken across lines. */
const UNIT = /((?:\b\d{1,3}\s)?\b\d+ ms(?: · \d+)?|\b[a-z]+-\w+|\b\d+\b)/;

function Marked({ text, pair }: { text: string; pair: readonly string[] | null }) {
  return text.split(UNIT).map((part, i) => {
    if (i % 2 === 0) return part;
    const mark = ['smaller', 'larger'][pair?.indexOf(part) ?? -1];
    return (
      <span key={i} className="fork-unit" data-mark={mark}>
        {part}
      </span>
    );
  });
}
