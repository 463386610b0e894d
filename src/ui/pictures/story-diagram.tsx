import { useRef } from 'react';
import type { ReactNode } from 'react';
import type { PictureData } from '../subjects/picture.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { drawingAreaOf } from '../base/drawing-area.ts';
import type { DrawingArea } from '../base/drawing-area.ts';
import { drawPicture } from './draw-picture.tsx';
import './drawing.css';
import './subject.css';

/**
 * Draws the picture that a story has chosen for its topic, filling its parent. Used in the main view, in each half of the "Now break it"
 * screen, and as a thumbnail.
 */
export function StoryDiagram({ picture, hasLabels = true }: { picture: PictureData; hasLabels?: boolean }) {
  return <SizedContainer hasLabels={hasLabels}>{(area) => drawPicture(picture, area)}</SizedContainer>;
}

export function SizedContainer({
  hasLabels = true,
  children,
}: {
  hasLabels?: boolean;
  children: (area: DrawingArea) => ReactNode;
}) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div ref={box} className="subject-frame">
      {size.w > 0 && size.h > 0 && children(drawingAreaOf(size, hasLabels))}
    </div>
  );
}
