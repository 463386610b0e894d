import { readSketch } from '../../gallery/sketch.ts';
import sketches from '../../gallery/sketches.json';

const W = 160;
const H = 90;
const GAP = 5;

/** A story's cluster in a few strokes: there as soon as the gallery is. */
export function Sketch({ id }: { id: string }) {
  const text = (sketches as Readonly<Record<string, string>>)[id];
  if (text === undefined) return null;
  const zones = readSketch(text);
  const zoneW = (W - 2 * 8 - GAP * (zones.length - 1)) / zones.length;
  return (
    <svg viewBox={`0 0 ${W} ${H}`} className="sketch absolute inset-0 h-full w-full" aria-hidden="true">
      {zones.map((stores, z) => {
        const storeH = (H - 2 * 12 - GAP * (stores.length - 1)) / stores.length;
        return stores.map(({ isUp, cells }, s) => {
          const [x, y] = [8 + z * (zoneW + GAP), 12 + s * (storeH + GAP)];
          const columns = Math.max(
            1,
            Math.min(cells.length, Math.round(Math.sqrt((cells.length * zoneW) / storeH))),
          );
          const rows = Math.max(1, Math.ceil(cells.length / columns));
          const [w, h] = [(zoneW - 4) / columns, (storeH - 4) / rows];
          return (
            <g key={`${z}/${s}`} data-down={isUp ? undefined : ''}>
              <rect x={x} y={y} width={zoneW} height={storeH} rx={3} className="sketch-store" />
              {[...cells].map((cell, i) => (
                <rect
                  key={i}
                  x={x + 2 + (i % columns) * w + 0.8}
                  y={y + 2 + Math.floor(i / columns) * h + 0.8}
                  width={Math.max(1, w - 1.6)}
                  height={Math.max(1, h - 1.6)}
                  rx={1.5}
                  data-cell={cell}
                />
              ))}
            </g>
          );
        });
      })}
    </svg>
  );
}
