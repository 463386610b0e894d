import type { ReactNode } from 'react';
import { overlaps, rect, type Rect } from '../base/geometry.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { isCourseLessonOpen } from '../state/lesson.ts';
import { say } from '../strings/index.ts';
import { freeStripBelowZones } from './layout-notes.ts';
import { pdMemberBoxes } from './layout.ts';
import { rectStyle } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';

/** The legends of the cluster diagram: its Raft messages, the dots among its watermarks, and its abbreviations. */

const MESSAGE_KINDS = ['append', 'ack', 'vote', 'heartbeat'] as const;

const ARROWHEAD_ICONS: Readonly<Record<(typeof MESSAGE_KINDS)[number], ReactNode>> = {
  append: <path d="M1 6h17m0-4 8 4-8 4z" fill="var(--water)" stroke="var(--water)" />,
  ack: <path d="M1 6h17m0-4 8 4-8 4z" fill="var(--panel)" stroke="var(--water)" />,
  vote: <path d="M1 6h14l5.5-4 5.5 4-5.5 4L15 6" fill="var(--accent)" stroke="var(--accent)" />,
  heartbeat: <path d="M1 6h24m-5-4 5 4-5 4" fill="none" stroke="var(--ink-3)" />,
};

/** The width of an icon with the gaps around it in a one-line legend, in em. `stage.css` has the parts. */
const ICON_EM = { arrow: 2.9, dot: 1.9 };

const legendFont = (unit: number) => labelFont(12, unit);

function MessageKinds() {
  return MESSAGE_KINDS.map((kind) => (
    <span key={kind}>
      <svg viewBox="0 0 28 12" strokeWidth={1.5} aria-hidden="true">
        {ARROWHEAD_ICONS[kind]}
      </svg>
      {say.story.legend[kind]}
    </span>
  ));
}

/** Returns the place of the one-line legend of Raft messages, right of PD's members, with the title that fits; null if it has no room. */
function inlineMessageLegendOf(props: StageRowProps): { box: Rect; title: string } | null {
  const { layout, frame } = props;
  const last = pdMemberBoxes(layout, frame).at(-1)?.box;
  if (last === undefined || layout.pd === null || !layout.hasPresent || isCourseLessonOpen(props.state))
    return null;
  const words = say.story.legend;
  const font = legendFont(layout.unit);
  const box = { ...last, x: last.x + last.w, w: layout.pd.x + layout.pd.w - last.x - last.w };
  const kindsW =
    textWidth(MESSAGE_KINDS.map((kind) => words[kind]).join(''), font) + 4 * ICON_EM.arrow * font.px;
  const title = [words.title, words.brief].find((each) => textWidth(each, font) + kindsW + 8 <= box.w);
  return title === undefined ? null : { box, title };
}

/** The legends that stay among the rows of the cluster diagram. `taken` has the boxes of notes, to which they give way. */
export function InlineLegends({ taken, ...props }: StageRowProps & { taken: readonly Rect[] }) {
  const messages = inlineMessageLegendOf(props);
  return (
    <>
      {messages !== null && (
        <div className="stage-inline-legend" data-of="messages" style={rectStyle(messages.box)}>
          <b>{messages.title}</b>
          <MessageKinds />
        </div>
      )}
      <WatermarkLegend {...props} taken={taken} />
    </>
  );
}

function WatermarkLegend({ taken, ...props }: StageRowProps & { taken: readonly Rect[] }) {
  const { layout, frame } = props;
  const { tide, header, unit } = layout;
  const strip = freeStripBelowZones(layout);
  if (
    tide === null ||
    layout.showsReads ||
    layout.hasLocks ||
    strip.h < 14 ||
    isCourseLessonOpen(props.state)
  )
    return null;
  const { watermarks, watermarkKey: words } = say.story.stage;
  const font = legendFont(unit);
  const title = rect(
    0,
    tide.y - Math.min(strip.h, 2 * font.px) - 1,
    header.x,
    Math.min(strip.h, 2 * font.px),
  );
  const dotsW = textWidth(words.unresolved + words.resolved, font) + 2 * ICON_EM.dot * font.px;
  const fullW = dotsW + textWidth(words.order, font) + font.px;
  const room = strip.x + strip.w - header.x;
  const key = { ...title, x: header.x + 2, w: fullW <= room ? fullW : dotsW };
  const isFree = (box: Rect) => !taken.some((each) => overlaps(each, box));
  // The label of a lag's cause is painted in the same strip.
  const hasCause = frame.outcome.delivery.some(({ cause }) => cause !== null);
  return (
    <>
      {isFree(title) && (
        <div className="stage-label" style={rectStyle(title)}>
          <small>{watermarks}</small>
        </div>
      )}
      {isFree(key) && key.w <= room && !hasCause && (
        <div className="stage-inline-legend" style={rectStyle(key)}>
          <span>
            <i />
            {words.unresolved}
          </span>
          <span>
            <i data-full="" />
            {words.resolved}
          </span>
          {fullW <= room && <span>{words.order}</span>}
        </div>
      )}
    </>
  );
}

/** The legend below the chart: the diagram's abbreviations, or its Raft messages if their legend has no room among the rows. */
export function LegendBelowChart(props: StageRowProps) {
  const { scenario, layout } = props;
  if (inlineMessageLegendOf(props) === null)
    return (
      <div className="stage-legend">
        <small>{say.story.legend.title}</small>
        <MessageKinds />
      </div>
    );
  const { key } = say.story;
  const entries = [
    key.region,
    key.zone,
    ...(layout.hasLocks ? [] : [key[scenario.config.causalTs.generation]]),
    ...(layout.lanes.length === 0 ? [] : [key.capture]),
  ];
  const font = legendFont(layout.unit);
  const room = (layout.belowChart?.w ?? 0) - 4.6 * font.px;
  // Shorten a meaning to its first clause rather than wrap it.
  const fitted = (meaning: string) =>
    textWidth(meaning, font) <= room ? meaning : meaning.split(/[;,；，]/)[0];
  return (
    <dl className="stage-key">
      {entries.map(([term, meaning]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{fitted(meaning)}</dd>
        </div>
      ))}
    </dl>
  );
}
