import {
  CircleHelp,
  Command,
  Contrast,
  Fingerprint,
  Languages,
  Monitor,
  Moon,
  Siren,
  Sun,
} from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import { must } from '../../base/assert.ts';
import { fingerprint } from '../strings/format.ts';
import { usePage, useUi } from '../state/context.ts';
import { showPane } from '../state/show-pane.ts';
import { LANGUAGES, say } from '../strings/index.ts';
import { THEME_CHOICES } from '../theme/theme.ts';
import type { ThemeChoice } from '../theme/theme.ts';
import { PasteButton } from '../widgets/paste-button.tsx';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { LookSwitch } from '../widgets/look-switch.tsx';
import { RunBadge } from '../widgets/outcome-badge.tsx';

const THEME_ICONS: Readonly<Record<ThemeChoice, LucideIcon>> = {
  system: Monitor,
  light: Sun,
  dark: Moon,
  contrast: Contrast,
};

export function Header() {
  const page = usePage();
  const { store } = page;
  const { choice, language, rulesOff } = useUi((state) => ({
    choice: state.themeChoice,
    language: state.language,
    rulesOff: state.scenario?.rules.off.length ?? 0,
  }));
  const otherLanguage = must(
    LANGUAGES.find(({ id }) => id !== language),
    'a second language',
  );
  const nextTheme = THEME_CHOICES[(THEME_CHOICES.indexOf(choice) + 1) % THEME_CHOICES.length] ?? 'system';
  const ThemeIcon = THEME_ICONS[choice];
  return (
    <HeaderBar>
      <RunBadge inHeader />
      <AlertsPill />
      <Stamp />
      <LookSwitch />
      <PasteButton compact />
      <button
        type="button"
        className="btn max-lg:hidden"
        onClick={() => store.setState({ dialog: 'rules' })}
        aria-haspopup="dialog"
      >
        {say.header.rules}
        {rulesOff > 0 && (
          <span className="num rounded-full bg-warn-soft px-[6px] text-2xs text-warn">
            {say.header.rulesOff(rulesOff)}
          </span>
        )}
      </button>
      <button
        type="button"
        className="btn px-2"
        aria-label={say.header.palette}
        title={`${say.header.palette} (Ctrl K)`}
        onClick={() => store.setState({ paletteOpen: true, paletteText: '' })}
      >
        <Command size={13} aria-hidden="true" />
        <span aria-hidden="true" className="num max-sm:hidden">
          K
        </span>
      </button>
      <button
        type="button"
        className="btn btn-ghost px-[6px] max-sm:hidden"
        aria-label={say.header.help}
        title={`${say.header.help} (?)`}
        onClick={() => store.setState({ dialog: 'help' })}
      >
        <CircleHelp size={16} />
      </button>
      <button
        type="button"
        className="btn btn-ghost px-[6px] max-sm:hidden"
        aria-label={say.header.theme[choice]}
        title={say.header.theme[choice]}
        onClick={() => page.setTheme(nextTheme)}
      >
        <ThemeIcon size={16} />
      </button>
      <button
        type="button"
        className="btn btn-ghost px-[6px] max-sm:hidden"
        aria-label={`${say.header.language}: ${otherLanguage.name}`}
        title={otherLanguage.name}
        lang={otherLanguage.id}
        onClick={() => void page.setLanguage(otherLanguage.id)}
      >
        <Languages size={16} />
      </button>
    </HeaderBar>
  );
}

/** Only while there are any; what they say is with the checks. */
function AlertsPill() {
  const { controller } = usePage();
  const { alerts } = useUi((state) => ({ alerts: state.shown?.alerts.length ?? 0 }));
  if (alerts === 0) return null;
  return (
    <button type="button" className="btn rounded-full" onClick={() => showPane(controller, 'checks')}>
      <Siren size={13} className="text-warn" aria-hidden="true" />
      <span className="max-sm:sr-only">{say.header.alerts(alerts)}</span>
      <span aria-hidden="true" className="sm:hidden">
        {alerts}
      </span>
    </button>
  );
}

function Stamp() {
  const { hex } = useUi((state) => ({ hex: state.shown?.fingerprint ?? '' }));
  if (hex === '') return null;
  return (
    <span
      className="num hidden h-[28px] items-center rounded-full border border-line px-[10px] text-xs whitespace-nowrap text-ink-2 xl:inline-flex"
      title={say.header.fingerprint}
      data-fingerprint={hex}
    >
      <Fingerprint size={13} className="mr-[5px] text-ink-3" aria-hidden="true" />
      {fingerprint(hex)}
    </span>
  );
}
