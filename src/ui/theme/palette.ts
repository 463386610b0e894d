/** The colours of `tokens.css` as canvases need them: resolved once per theme. */
export type Palette = Readonly<ReturnType<typeof readPalette>>;

export function readPalette(element: Element) {
  const style = getComputedStyle(element);
  const value = (name: string) => style.getPropertyValue(name).trim();
  return {
    paper: value('--paper'),
    sea: value('--sea'),
    panel: value('--panel'),
    ink: value('--ink'),
    ink2: value('--ink-2'),
    ink3: value('--ink-3'),
    onInk: value('--on-ink'),
    line: value('--line'),
    hairline: value('--hairline'),
    water: value('--water'),
    shallow: value('--shallow'),
    deep: value('--deep'),
    waterTop: value('--water-top'),
    waterBottom: value('--water-bottom'),
    accent: value('--accent'),
    accentSoft: value('--accent-soft'),
    s1: value('--s-1'),
    s2: value('--s-2'),
    s3: value('--s-3'),
    s4: value('--s-4'),
    s5: value('--s-5'),
    s6: value('--s-6'),
    warn: value('--warn'),
    bad: value('--bad'),
    ok: value('--ok'),
    hatch: value('--hatch'),
    shade: value('--shade'),
    chart: "'Newsreader', Georgia, 'Liberation Serif', serif",
  };
}
