import { must } from '../../base/assert.ts';
import { printable } from '../../base/text.ts';
import { SOURCE_FONT, SOURCE_H, type Source } from './source.ts';

const SVG = 'http://www.w3.org/2000/svg';
const FONT = ['font-family', 'font-size', 'font-style', 'font-weight', 'letter-spacing'];
const COLOURS = ['fill', 'stroke', 'stop-color'];
const STROKE = ['stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin', 'stroke-opacity'];
const PAINT = [
  ...STROKE,
  'fill-opacity',
  'opacity',
  'paint-order',
  'text-anchor',
  'dominant-baseline',
  'visibility',
  'display',
  'filter',
];

/**
 * A pane as SVG that other programs than browsers show: they draw no HTML in a `foreignObject`, so boxes become rectangles and each
 * line of text a `text`. What the page paints on a canvas stays an image. Shadows and gradients are left out, except for hatching.
 */
export function svgOf(
  pane: HTMLElement,
  paneHeight: number,
  fonts: string,
  filter: (node: Node) => boolean,
  source: Source,
): string {
  const { x, y, width } = pane.getBoundingClientRect();
  const bottom = y + paneHeight;
  const height = paneHeight + SOURCE_H;
  const svg = add(null, 'svg', { width, height, viewBox: `${x} ${y} ${width} ${height}` });
  add(svg, 'style', {}).textContent = fonts;
  add(svg, 'rect', { x, y, width, height, fill: rgba(getComputedStyle(document.body).backgroundColor) });
  // A lesson's rings lie above everything, wherever they stand in the document.
  const rings = [...pane.querySelectorAll('.lesson-ring')];
  draw(pane, svg, (node) => filter(node) && rings.every((ring) => ring !== node));
  for (const ring of rings) draw(ring, svg, filter);
  const link = add(svg, 'a', { href: source.link });
  const fill = rgba(getComputedStyle(document.body).color);
  add(link, 'text', { x: x + 12, y: bottom + 15, fill, style: `font: ${SOURCE_FONT}` }).textContent =
    source.words;
  return printable(new XMLSerializer().serializeToString(svg));
}

function draw(element: Element, parent: Element, filter: (node: Node) => boolean): void {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || element.matches('.sr-only')) return;
  const { x, y, width, height } = element.getBoundingClientRect();
  const box = { x, y, width, height };
  let into = style.opacity === '1' ? parent : add(parent, 'g', { opacity: style.opacity });
  if (element instanceof SVGSVGElement) {
    into.append(set(painted(element), { ...box, opacity: 1, overflow: style.overflow }));
    return;
  }
  // A highlighted phrase has a box on each of its lines.
  for (const each of element.getClientRects()) drawBox(each, style, into);
  if (style.outlineStyle !== 'none') drawOutline(element.getBoundingClientRect(), style, into);
  if (element instanceof HTMLSelectElement) {
    drawSelect(element, style, into);
    return;
  }
  if (element instanceof HTMLCanvasElement)
    add(into, 'image', box).setAttributeNS('http://www.w3.org/1999/xlink', 'xlink:href', element.toDataURL());
  // An inner `svg` clips what it holds.
  if (style.overflow !== 'visible')
    into = add(into, 'svg', { ...box, viewBox: `${x} ${y} ${width} ${height}` });
  drawPseudoElement(element, '::before', into);
  for (const child of [...element.childNodes].filter(filter).toSorted((a, b) => layerOf(a) - layerOf(b))) {
    if (child instanceof Element) draw(child, into, filter);
    else if (child instanceof Text) drawText(child, style, into);
  }
  drawPseudoElement(element, '::after', into);
}

/** A shape that the style sheet adds, such as a log's commit line. Its place is known only if it is positioned in its own element. */
function drawPseudoElement(element: Element, which: '::before' | '::after', into: Element): void {
  if (getComputedStyle(element).position === 'static') return;
  const style = getComputedStyle(element, which);
  const { content, position, display, transform, translate, opacity } = style;
  const isPlain = display !== 'none' && transform === 'none' && translate === 'none';
  if (content !== '""' || position !== 'absolute' || !isPlain) return;
  const { x, y } = element.getBoundingClientRect();
  const box = new DOMRect(...[style.left, style.top, style.width, style.height].map(parseFloat));
  box.x += x + element.clientLeft;
  box.y += y + element.clientTop;
  drawBox(box, style, add(into, 'g', { opacity }));
}

let hatchings = 0;

/** Hatching marks what is dead. The page always draws it at 135°, with colour stops in pixels. */
function hatchingOf({ backgroundImage }: CSSStyleDeclaration, into: Element): string {
  if (!backgroundImage.startsWith('repeating-linear-gradient(135deg')) return 'none';
  const stops = [...backgroundImage.matchAll(/(\w+\([^()]*\)) ([\d.]+)px/g)];
  const period = Number(stops.at(-1)?.[2]);
  const id = `hatching-${++hatchings}`;
  const end = period * Math.SQRT1_2;
  const repeated = { gradientUnits: 'userSpaceOnUse', spreadMethod: 'repeat' };
  const gradient = add(into, 'linearGradient', { id, x2: end, y2: end, ...repeated });
  for (const [, colour = '', at] of stops)
    add(gradient, 'stop', {
      offset: Number(at) / period,
      'stop-color': rgba(colour).replace('none', 'transparent'),
    });
  return `url(#${id})`;
}

function layerOf(node: Node): number {
  if (!(node instanceof Element)) return 0;
  const { position, zIndex } = getComputedStyle(node);
  return position === 'static' ? 0 : (Number(zIndex) || 0) + 0.5;
}

function drawOutline({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration, into: Element): void {
  const thick = parseFloat(style.outlineWidth);
  const out = parseFloat(style.outlineOffset) + thick / 2;
  add(into, 'rect', {
    x: x - out,
    y: y - out,
    width: width + 2 * out,
    height: height + 2 * out,
    rx: Math.max(0, Math.min(parseFloat(style.borderTopLeftRadius), width / 2, height / 2) + out),
    fill: 'none',
    stroke: rgba(style.outlineColor),
    'stroke-width': thick,
  });
}

function drawBox({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration, into: Element): void {
  const box = { x, y, width, height };
  const rx = Math.min(parseFloat(style.borderTopLeftRadius), width / 2, height / 2);
  for (const fill of [rgba(style.backgroundColor), hatchingOf(style, into)])
    if (fill !== 'none') add(into, 'rect', { ...box, rx, fill });
  const sides = {
    top: `M${x} ${y}h${width}`,
    bottom: `M${x} ${y + height}h${width}`,
    left: `M${x} ${y}v${height}`,
    right: `M${x + width} ${y}v${height}`,
  };
  const borders = Object.entries(sides).flatMap(([side, path]) => {
    const thick = parseFloat(style.getPropertyValue(`border-${side}-width`));
    return thick > 0
      ? [
          {
            path,
            line: {
              fill: 'none',
              stroke: rgba(style.getPropertyValue(`border-${side}-color`)),
              'stroke-width': thick,
              ...(/dashed|dotted/.test(style.getPropertyValue(`border-${side}-style`)) && {
                'stroke-dasharray': 3,
              }),
            },
          },
        ]
      : [];
  });
  if (borders.length === 4) add(into, 'rect', { ...box, rx, ...borders[0]?.line });
  else for (const { path, line } of borders) add(into, 'path', { d: path, ...line });
}

/** The options of a closed list have no boxes to measure. */
function drawSelect(list: HTMLSelectElement, style: CSSStyleDeclaration, into: Element): void {
  const { x, y, height } = list.getBoundingClientRect();
  add(into, 'text', {
    x: x + list.clientLeft + parseFloat(style.paddingLeft),
    y: y + height / 2,
    dy: '0.35em',
    fill: rgba(style.color),
    ...valuesOf(FONT, style),
  }).textContent = list.selectedOptions[0]?.text ?? '';
}

function drawText(node: Text, style: CSSStyleDeclaration, into: Element): void {
  const lines: { text: string; box: DOMRect }[] = [];
  const range = document.createRange();
  // Chinese breaks between any two letters.
  for (const { 0: letter, index } of node.data.matchAll(/\S\s*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.trimEnd().length);
    const box = range.getBoundingClientRect();
    const line = lines.at(-1);
    if (line !== undefined && box.top < line.box.top + line.box.height / 2) line.text += letter;
    else lines.push({ text: letter, box });
  }
  pen().font = `${style.fontSize} ${style.fontFamily}`;
  const ascent = pen().measureText('x').fontBoundingBoxAscent;
  for (const { text, box } of lines) {
    const drawn = add(into, 'text', {
      x: box.x,
      y: box.y + ascent,
      fill: rgba(style.color),
      ...valuesOf(FONT, style),
      ...(style.textDecorationLine === 'line-through' && { 'text-decoration': 'line-through' }),
    });
    drawn.textContent = style.textTransform === 'uppercase' ? text.toUpperCase() : text;
  }
}

/** A copy that needs no style sheet. */
function painted(element: Element): Element {
  const style = getComputedStyle(element);
  const copy = element.cloneNode() as Element;
  copy.removeAttribute('class');
  copy.removeAttribute('style');
  set(copy, valuesOf(paintOf(element), style));
  for (const name of COLOURS) copy.setAttribute(name, rgba(style.getPropertyValue(name)));
  for (const child of element.childNodes)
    copy.append(child instanceof Element ? painted(child) : child.cloneNode());
  return copy;
}

/** Writes the paint of each SVG shape into its attributes, for a copier that loses the style sheet. The result takes that back. */
export function stampPaint(pane: HTMLElement): () => void {
  const stamps = [...pane.querySelectorAll('svg *')].flatMap((shape) =>
    Object.entries(valuesOf([...COLOURS, ...paintOf(shape)], getComputedStyle(shape))).map(
      ([name, value]) => ({ shape, name, value, before: shape.getAttribute(name) }),
    ),
  );
  for (const { shape, name, value } of stamps) shape.setAttribute(name, value);
  return () => {
    for (const { shape, name, value, before } of stamps) {
      // A run that plays may have changed it meanwhile.
      if (shape.getAttribute(name) !== value) continue;
      if (before === null) shape.removeAttribute(name);
      else shape.setAttribute(name, before);
    }
  };
}

function paintOf(element: Element): readonly string[] {
  return element instanceof SVGTextContentElement ? [...PAINT, ...FONT] : PAINT;
}

function valuesOf(names: readonly string[], style: CSSStyleDeclaration): Record<string, string> {
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(name)]));
}

/** Other programs know no `oklch()`; a pixel painted with it tells what it is. */
function rgba(colour: string): string {
  if (colour === 'none' || /^(url|rgb)\(/.test(colour)) return colour;
  pen().clearRect(0, 0, 1, 1);
  pen().fillStyle = colour;
  pen().fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha = 0] = pen().getImageData(0, 0, 1, 1).data;
  return alpha === 0 ? 'none' : `rgba(${red}, ${green}, ${blue}, ${(alpha / 255).toFixed(2)})`;
}

let context: CanvasRenderingContext2D | null = null;

function pen(): CanvasRenderingContext2D {
  context ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  return must(context, 'a canvas');
}

function add(parent: Element | null, name: string, attributes: Record<string, string | number>): Element {
  const element = set(document.createElementNS(SVG, name), attributes);
  parent?.append(element);
  return element;
}

function set(element: Element, attributes: Record<string, string | number>): Element {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}
