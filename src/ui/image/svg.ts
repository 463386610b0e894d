import { must } from '../../base/assert.ts';
import { escapeControlChars } from '../../base/text.ts';
import { ATTRIBUTION_HEIGHT, type Attribution } from './attribution.ts';

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';
const FONT = ['font-family', 'font-size', 'font-style', 'font-weight', 'letter-spacing', 'word-spacing'];
/** Font properties that have no SVG attribute, and so go into `style`. */
const FONT_FEATURES = ['font-feature-settings', 'font-variant-numeric', 'font-synthesis'];
const SIDES = ['top', 'right', 'bottom', 'left'];
const COLOUR_PROPERTIES = ['fill', 'stroke', 'stop-color'];
const STROKE = ['stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin', 'stroke-opacity'];
const PAINT_PROPERTIES = [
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
const SHARP_SHADOW = /(\w+\([^()]*\)) 0px 0px 0px ([\d.]+)px( inset)?/g;
const HIDDEN_SELECTOR = '.sr-only, details:not([open]) > :not(summary)';

/**
 * Converts a pane to SVG that programs other than browsers can show. They draw no HTML in a `foreignObject`, so boxes become rectangles and
 * each line of text a `text`. A canvas stays an image. Blurred shadows, and elements that match the selector `omit`, are left out.
 */
export function paneToSvg(
  pane: HTMLElement,
  paneH: number,
  fonts: string,
  source: Attribution,
  omit = HIDDEN_SELECTOR,
): string {
  const { x, y, width } = pane.getBoundingClientRect();
  const bottom = y + paneH;
  const height = paneH + ATTRIBUTION_HEIGHT;
  const svg = add(null, 'svg', { width, height, viewBox: `${x} ${y} ${width} ${height}` });
  // Set the language, so that characters shared by Chinese and Japanese are drawn in their Chinese forms.
  svg.setAttribute('xml:lang', document.documentElement.lang);
  add(svg, 'style', {}).textContent = fonts;
  const { backgroundColor, color } = getComputedStyle(document.body);
  add(svg, 'rect', { x, y, width, height, fill: rgba(backgroundColor) });
  // A lesson's highlight rings are drawn last, above everything, wherever they are in the document.
  draw(pane, svg, `${HIDDEN_SELECTOR}, ${omit}, .lesson-ring`);
  for (const ring of pane.querySelectorAll('.lesson-ring')) draw(ring, svg);
  add(svg, 'rect', { x, y: bottom, width, height: ATTRIBUTION_HEIGHT, fill: rgba(backgroundColor) });
  pen().font = '11px sans-serif';
  add(add(svg, 'a', { href: source.link }), 'text', {
    x: x + 12,
    y: bottom + 15,
    fill: rgba(color),
    style: `font: ${pen().font}`,
    textLength: Math.min(pen().measureText(source.words).width, width - 24),
    lengthAdjust: 'spacingAndGlyphs',
  }).textContent = source.words;
  return escapeControlChars(new XMLSerializer().serializeToString(svg));
}

function draw(element: Element, parent: Element, omit = HIDDEN_SELECTOR): void {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || element.matches(omit)) return;
  // This clip path is how the page hides elements meant only for the keyboard or a screen reader.
  if (style.clipPath === 'inset(50%)') return;
  const { x, y, width, height } = element.getBoundingClientRect();
  const box = { x, y, width, height };
  let targetGroup = style.opacity === '1' ? parent : add(parent, 'g', { opacity: style.opacity });
  if (element instanceof SVGSVGElement) {
    targetGroup.append(set(painted(element), { ...box, opacity: 1, overflow: style.overflow }));
    for (const html of element.querySelectorAll('foreignObject > *')) draw(html, targetGroup, omit);
    return;
  }
  // A highlighted phrase has a box on each of its lines.
  for (const each of element.getClientRects()) drawBox(each, style, targetGroup);
  if (element instanceof HTMLTextAreaElement) return drawTextArea(element, targetGroup);
  if (element instanceof HTMLInputElement || element instanceof HTMLSelectElement)
    return drawField(element, targetGroup);
  if (element instanceof HTMLCanvasElement)
    add(targetGroup, 'image', box).setAttributeNS(
      'http://www.w3.org/1999/xlink',
      'xlink:href',
      element.toDataURL(),
    );
  // Use an inner `svg` to clip the element's children.
  if (style.overflow !== 'visible')
    targetGroup = add(targetGroup, 'svg', { ...box, viewBox: `${x} ${y} ${width} ${height}` });
  drawPseudoElement(element, '::before', targetGroup);
  for (const child of [...element.childNodes].toSorted((a, b) => layerOf(a) - layerOf(b))) {
    if (child instanceof Element) draw(child, targetGroup, omit);
    else if (child instanceof Text) drawText(child, element, targetGroup);
  }
  drawPseudoElement(element, '::after', targetGroup);
}

/** A pseudo-element, such as a log's commit line, cannot be measured. A real element with its style briefly takes its place. */
function drawPseudoElement(element: Element, which: '::before' | '::after', parent: Element): void {
  const style = getComputedStyle(element, which);
  if (!style.content.startsWith('"')) return;
  const standIn = standInWith(style, style.content.slice(1, -1));
  element.setAttribute('data-without', which);
  element.insertAdjacentElement(which === '::before' ? 'afterbegin' : 'beforeend', standIn);
  draw(standIn, parent);
  standIn.remove();
  element.removeAttribute('data-without');
}

/** The lines of a text area cannot be measured either. A real element with its style and its text briefly covers it. */
function drawTextArea(field: HTMLTextAreaElement, parent: Element): void {
  const { x, y } = field.getBoundingClientRect();
  const standIn = standInWith(getComputedStyle(field), field.value);
  Object.assign(standIn.style, { position: 'fixed', inset: `${y}px auto auto ${x}px`, margin: 0 });
  document.body.append(standIn);
  standIn.scrollTop = field.scrollTop;
  draw(standIn, parent);
  standIn.remove();
}

function standInWith(style: CSSStyleDeclaration, text: string): HTMLElement {
  const standIn = document.createElement('stand-in');
  for (const name of style) standIn.style.setProperty(name, style.getPropertyValue(name));
  standIn.textContent = text;
  return standIn;
}

let gradientCount = 0;

/**
 * Converts a CSS gradient to an SVG fill. Only two kinds are kept: hatching (at 135°, with stops in pixels), and a colour scale (with
 * evenly spaced stops).
 */
function gradientOf({ backgroundImage }: CSSStyleDeclaration, parent: Element): string {
  const isHatching = backgroundImage.startsWith('repeating-linear-gradient(135deg');
  if (!isHatching && !/^linear-gradient\((to right|90deg)/.test(backgroundImage)) return 'none';
  const stops = [...backgroundImage.matchAll(/(\w+\([^()]*\))(?: ([\d.]+)px)?/g)];
  const period = Number(stops.at(-1)?.[2] ?? stops.length - 1);
  const id = `${isHatching ? 'hatching' : 'scale'}-${++gradientCount}`;
  const end = period * Math.SQRT1_2;
  const repeatAttributes = { x2: end, y2: end, gradientUnits: 'userSpaceOnUse', spreadMethod: 'repeat' };
  const gradient = add(parent, 'linearGradient', { id, ...(isHatching && repeatAttributes) });
  for (const [index, [, colour = '', offset = index]] of stops.entries())
    add(gradient, 'stop', {
      offset: Number(offset) / period,
      'stop-color': rgba(colour).replace('none', 'transparent'),
    });
  return `url(#${id})`;
}

function layerOf(node: Node): number {
  if (!(node instanceof Element)) return 0;
  const { position, zIndex } = getComputedStyle(node);
  return position === 'static' && zIndex === 'auto' ? 0 : (Number(zIndex) || 0) + 0.5;
}

function strokeOf(colour: string, thick: number, kind = 'solid'): Record<string, string | number> {
  const dashes = { dashed: 3, dotted: thick }[kind] ?? 'none';
  return { fill: 'none', stroke: rgba(colour), 'stroke-width': thick, 'stroke-dasharray': dashes };
}

function drawBox({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration, parent: Element): void {
  const radius = Math.min(parseFloat(style.borderTopLeftRadius), width / 2, height / 2);
  const expandedBox = (marginPx: number) => ({
    x: x - marginPx,
    y: y - marginPx,
    width: width + 2 * marginPx,
    height: height + 2 * marginPx,
    rx: Math.max(0, radius + marginPx),
  });
  const drawOutline = (offset: number, colour: string, thick: number, kind?: string) =>
    add(parent, 'rect', { ...expandedBox(offset + thick / 2), ...strokeOf(colour, thick, kind) });
  for (const fill of [rgba(style.backgroundColor), gradientOf(style, parent)])
    if (fill !== 'none') add(parent, 'rect', { ...expandedBox(0), fill });
  // The page uses a single-colour CSS gradient to draw a horizontal band, such as a capture's lane. Export it as a thick line.
  const bandHeightPx = parseFloat(style.backgroundSize.replace(/^100% /, ''));
  const [, bandColour] = /^linear-gradient\((\w+\([^()]*\))/.exec(style.backgroundImage) ?? [];
  if (bandColour !== undefined && bandHeightPx > 0 && style.backgroundPosition === '50% 50%')
    add(parent, 'path', { d: `M${x} ${y + height / 2}h${width}`, ...strokeOf(bandColour, bandHeightPx) });
  for (const [, colour = '', spread, inset] of style.boxShadow.matchAll(SHARP_SHADOW))
    drawOutline(inset === undefined ? 0 : -Number(spread), colour, Number(spread));
  if (style.outlineStyle !== 'none')
    drawOutline(parseFloat(style.outlineOffset), style.outlineColor, parseFloat(style.outlineWidth));
  const widths = SIDES.map((side) => parseFloat(style.getPropertyValue(`border-${side}-width`)));
  const [top = 0, right = 0, bottom = 0, left = 0] = widths;
  if (top > 0 && new Set(SIDES.map((side) => style.getPropertyValue(`border-${side}`))).size === 1) {
    drawOutline(-top, style.borderTopColor, top, style.borderTopStyle);
    return;
  }
  const cornersAt = (depth: number) => {
    const [x0, x1] = [x + depth * left, x + width - depth * right];
    const [y0, y1] = [y + depth * top, y + height - depth * bottom];
    return [`${x0},${y0}`, `${x1},${y0}`, `${x1},${y1}`, `${x0},${y1}`, `${x0},${y0}`];
  };
  for (const [i, thick] of widths.entries()) {
    if (thick === 0) continue;
    const colour = style.getPropertyValue(`border-${SIDES[i]}-color`);
    const borderStyle = style.getPropertyValue(`border-${SIDES[i]}-style`);
    const edge = (depth: number) => cornersAt(depth).slice(i, i + 2);
    // Draw a solid border as a polygon with mitred corners, since the page's CSS builds arrowheads from such borders.
    if (borderStyle === 'solid')
      add(parent, 'polygon', { points: [...edge(0), ...edge(1).toReversed()].join(' '), fill: rgba(colour) });
    else add(parent, 'polyline', { points: edge(0.5).join(' '), ...strokeOf(colour, thick, borderStyle) });
  }
}

/** Draws the value of an input or select, which has no text node to measure. */
function drawField(field: HTMLInputElement | HTMLSelectElement, parent: Element): void {
  const style = getComputedStyle(field);
  const { x, y, width, height } = field.getBoundingClientRect();
  const checkboxGlyph = field.matches(':checked') ? '☑' : '☐';
  const value = field instanceof HTMLSelectElement ? (field.selectedOptions[0]?.text ?? '') : field.value;
  add(add(parent, 'svg', { x, y, width, height }), 'text', {
    x: field.clientLeft + parseFloat(style.paddingLeft),
    y: height / 2,
    dy: '0.35em',
    fill: rgba(style.color),
    ...fontOf(style),
  }).textContent = { checkbox: checkboxGlyph, radio: checkboxGlyph, range: '' }[field.type] ?? value;
}

function drawText(node: Text, parent: Element, into: Element): void {
  const style = getComputedStyle(parent);
  const lines: { text: string; box: DOMRect }[] = [];
  const range = document.createRange();
  const ellipsisAncestor = closestWith(parent, ({ textOverflow }) => textOverflow === 'ellipsis');
  const ellipsisW = parseFloat(style.fontSize);
  const end =
    ellipsisAncestor !== null && ellipsisAncestor.scrollWidth > ellipsisAncestor.clientWidth
      ? ellipsisAncestor.getBoundingClientRect().right - ellipsisW
      : Infinity;
  // Measure character by character, because Chinese can wrap between any two characters.
  for (const { 0: letter, index } of node.data.matchAll(/\S\s*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.trimEnd().length);
    // WebKit gives the first letter of a line an empty box on the line before, too.
    const box = [...range.getClientRects()].findLast(({ width }) => width > 0);
    if (box !== undefined && box.right > end) {
      if (box.x < end + ellipsisW / 2) lines.push({ text: '…', box });
      break;
    }
    const line = lines.at(-1);
    if (line !== undefined && (box === undefined || box.top < line.box.top + line.box.height / 2)) {
      line.text += letter;
      line.box.width = (box ?? line.box).right - line.box.x;
    } else if (box !== undefined) lines.push({ text: letter, box });
  }
  pen().font = `${style.fontSize} ${style.fontFamily}`;
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = pen().measureText('x');
  const decoratedAncestor = closestWith(parent, isDecorated);
  for (const { text, box } of lines) {
    // Take the baseline from the box's bottom: Firefox raises the top for a taller fallback font, such as the Chinese one.
    const [x, y] = [box.x, box.bottom - descent];
    const textElement = add(into, 'text', {
      x,
      y,
      textLength: box.width,
      fill: rgba(style.color),
      ...fontOf(style),
    });
    textElement.textContent = style.textTransform === 'uppercase' ? text.toUpperCase() : text;
    if (decoratedAncestor === null) continue;
    const decoration = getComputedStyle(decoratedAncestor);
    const thick = parseFloat(decoration.textDecorationThickness) || 1;
    add(into, 'path', {
      d: `M${x} ${y + ascent * (decoration.textDecorationLine === 'underline' ? 0.25 : -0.33)}h${box.width}`,
      ...strokeOf(decoration.textDecorationColor, thick, decoration.textDecorationStyle),
    });
  }
}

const isDecorated = (style: CSSStyleDeclaration): boolean => style.textDecorationLine !== 'none';

/**
 * Returns the element or its nearest ancestor whose style passes `test`. A text decoration or an ellipsis affects descendants without being
 * inherited.
 */
function closestWith(element: Element | null, test: (style: CSSStyleDeclaration) => boolean): Element | null {
  return element === null || test(getComputedStyle(element))
    ? element
    : closestWith(element.parentElement, test);
}

/** Returns a copy of an SVG element with its computed styles inlined, so that it needs no style sheet. */
function painted(element: Element): Element {
  const style = getComputedStyle(element);
  const copy = element.cloneNode() as Element;
  copy.removeAttribute('class');
  copy.removeAttribute('style');
  set(copy, valuesOf(PAINT_PROPERTIES, style));
  if (element instanceof SVGTextContentElement) set(copy, fontOf(style));
  if (isDecorated(style)) set(copy, { 'text-decoration': style.textDecorationLine });
  for (const name of COLOUR_PROPERTIES) copy.setAttribute(name, rgba(style.getPropertyValue(name)));
  for (const child of element.childNodes)
    if (!(child instanceof SVGForeignObjectElement))
      copy.append(child instanceof Element ? painted(child) : child.cloneNode());
  return copy;
}

function fontOf(style: CSSStyleDeclaration): Record<string, string> {
  const features = FONT_FEATURES.map((name) => `${name}: ${style.getPropertyValue(name)}`);
  return { ...valuesOf(FONT, style), style: features.join('; ') };
}

function valuesOf(names: readonly string[], style: CSSStyleDeclaration): Record<string, string> {
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(name)]));
}

/**
 * Converts a colour to `rgba()` by painting a pixel and reading it back, because other programs do not know `oklch()`. A transparent colour
 * gives `none`; `rgb()` and `url()` stay as they are.
 */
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
  const element = set(document.createElementNS(SVG_NAMESPACE, name), attributes);
  parent?.append(element);
  return element;
}

function set(element: Element, attributes: Record<string, string | number>): Element {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return element;
}
