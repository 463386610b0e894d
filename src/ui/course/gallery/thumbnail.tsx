import { useEffect, useRef, useState } from 'react';
import { readRecordings } from './thumbnails.ts';
import text from './thumbnails.json?raw';
import { StoryDiagram } from '../../pictures/story-diagram.tsx';

export const THUMBNAIL_RECORDINGS = readRecordings(text);

/** A thumbnail of a story's main picture at its key moment. It is drawn only once it comes into view. */
export function Thumbnail({ id }: { id: string }) {
  const box = useRef<HTMLSpanElement>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) setNear(true);
    });
    if (box.current !== null) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  const picture = THUMBNAIL_RECORDINGS[id]?.picture;
  return (
    <span ref={box} aria-hidden="true" data-thumbnail={id} className="thumbnail">
      {isNear && picture !== undefined && <StoryDiagram picture={picture} hasLabels={false} />}
    </span>
  );
}
