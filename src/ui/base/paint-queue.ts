export type Painter = () => void;

/** The painters to run in the next animation frame, each once, however often it was queued. An empty queue requests no frame. */
const queuedPainters = new Set<Painter>();
let request: number | null = null;

export function queuePaint(painter: Painter): void {
  queuedPainters.add(painter);
  request ??= requestAnimationFrame(flushPaints);
}

export function cancelPaint(painter: Painter): void {
  queuedPainters.delete(painter);
}

export function flushPaints(): void {
  if (request !== null) cancelAnimationFrame(request);
  request = null;
  const painters = [...queuedPainters];
  queuedPainters.clear();
  for (const paint of painters) paint();
}
