import { Fragment } from 'react';
import { captureProcess } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Rect } from '../base/geometry.ts';
import { rect } from '../base/geometry.ts';
import { processName } from '../base/server-name.ts';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { layoutLabels, zoneLabelOf } from './layout-labels.ts';
import type { StageLayout } from './layout.ts';
import { rectStyle } from './stage-button.tsx';

/** With more Regions than this, the placeholder cluster diagram draws them as one bar. */
const COLUMNS_MAX = 16;

/** A placeholder for the cluster diagram, drawn from the scenario while the run is computed. It has names and empty shapes, but no state. */
export function StagePlaceholder({
  layout,
  scenario,
}: {
  layout: StageLayout<{ readonly id: number }>;
  scenario: ScenarioDoc;
}) {
  const { header, client, tide, subject, lanes, target, latency, lag } = layout;
  const words = say.story.stage;
  const regions = scenario.cluster.splitKeys.length + 1;
  const count = regions > COLUMNS_MAX ? 1 : regions;
  const columns = Array.from({ length: count }, (_, i) => ({
    id: i + 1,
    x: header.x + (i * header.w) / count,
    w: header.w / count,
  }));
  const placeholderRow = (y: number, h: number, className: string) =>
    columns.map(({ id, x, w }) => (
      <div key={id} className={className} style={rectStyle(rect(x + 2, y, w - 4, h))} />
    ));
  const label = (box: Rect, name: string) => (
    <div className="stage-label" style={rectStyle({ ...box, x: 0, w: box.x })}>
      <b>{name}</b>
    </div>
  );
  return (
    <div data-outline="" data-compact={layout.isCompact || undefined} aria-hidden="true">
      {layout.hasPresent && (
        <>
          {client.h > 0 && label(client, words.client)}
          {count === regions &&
            header.h > 0 &&
            columns.map(({ id, x, w }) => (
              <span
                key={id}
                className="stage-head stage-head-placeholder"
                style={rectStyle({ ...header, x, w })}
              >
                {w > 96 ? `Region ${id}` : id}
              </span>
            ))}
          {layout.bands.map((band) => {
            const labels = layoutLabels(layout, band);
            return (
              <Fragment key={band.zone.id}>
                <div className="stage-band" style={rectStyle(band.box)} />
                <span className="stage-zone" style={rectStyle(labels.zone)}>
                  <span className="truncate">{zoneLabelOf(layout, band.zone)}</span>
                </span>
                {band.lines.map((line) => {
                  const { name } = labels.ofLine(line);
                  const id = line.stores[0]?.id ?? 0;
                  return (
                    <Fragment key={id}>
                      {!band.isFolded && (
                        <span className="stage-store" style={rectStyle(name)}>
                          {name.w > 40 ? say.map.storeName(id) : id}
                        </span>
                      )}
                      {placeholderRow(line.cellY, line.cellH, 'outline-shape')}
                    </Fragment>
                  );
                })}
              </Fragment>
            );
          })}
          {tide !== null && (
            <>
              {label(tide, words.resolvedTs)}
              {placeholderRow(tide.y, tide.h, 'outline-water')}
            </>
          )}
          {subject !== null && <div className="outline-shape" style={rectStyle(subject)} />}
          {lanes.map((lane, i) => (
            <Fragment key={lane.y}>
              {label(lane, sentenceCase(processName(captureProcess(i))))}
              <div className="stage-lane" style={rectStyle(lane)} />
            </Fragment>
          ))}
          {target !== null && <div className="outline-shape" style={rectStyle(target)} />}
        </>
      )}
      {layout.board !== null && <div className="outline-shape" style={rectStyle(layout.board)} />}
      {layout.hasChart &&
        layout.panels.map((panel) => (
          <div key={panel.y} className="outline-panel" style={rectStyle(panel)} />
        ))}
      {layout.hasChart && layout.chart !== 'view-age' && (
        <div className="outline-panel" style={rectStyle(latency)}>
          {!layout.showsReads && say.story.chart.latency}
        </div>
      )}
      {layout.hasChart && lag !== null && (
        <div className="outline-panel" style={rectStyle(lag)}>
          {!layout.showsReads && say.story.chart.lag}
        </div>
      )}
    </div>
  );
}
