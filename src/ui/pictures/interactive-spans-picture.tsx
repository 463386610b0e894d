import type { Frame } from '../../model/frame.ts';
import { processName } from '../base/server-name.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import type { SpansPicture as Picture } from '../subjects/spans.ts';
import { CaptureClickTargets } from './capture-click-targets.tsx';
import { DragHandle } from './drag-handle.tsx';
import { layoutSpans } from '../subjects/layout-spans.ts';
import { SpansPicture } from './spans-picture.tsx';
import { SizedContainer } from './story-diagram.tsx';

/** The interactive picture of a changefeed's spans: a capture can be selected, and a span dragged to another capture. */
export function InteractiveSpansPicture({ picture, frame }: { picture: Picture; frame: Frame }) {
  const { controller } = usePage();
  const { changefeed, captures, columns } = picture;
  const words = say.story.stage;
  return (
    <SizedContainer>
      {(area) => {
        const { lane, cell } = layoutSpans(captures.length, columns.length, area);
        return (
          <>
            <SpansPicture picture={picture} area={area} />
            <CaptureClickTargets
              frame={frame}
              boxOf={(row) => ({ ...lane(row), x: -4, w: lane(row).x })}
              mendOf={(row) => ({ ...lane(row), x: lane(row).x + 6 })}
            />
            {columns.map(({ span, startWords, endWords, table, holdings }, column) => {
              const from = holdings.indexOf('writes');
              const key = startWords === '−∞' ? '' : startWords;
              const destinations = captures.flatMap(({ process: to, health }, row) =>
                row === from || health === 'down'
                  ? []
                  : {
                      box: cell(row, column),
                      name: say.pictures.spans.to(processName(to)),
                      take: () =>
                        void applyClickedAction(controller, { do: 'moveSpan', changefeed, key, to }),
                    },
              );
              const name = say.pictures.spans.move(table ?? words.range(startWords, endWords));
              return (
                from >= 0 && (
                  <DragHandle key={span} box={cell(from, column)} name={name} destinations={destinations} />
                )
              );
            })}
          </>
        );
      }}
    </SizedContainer>
  );
}
