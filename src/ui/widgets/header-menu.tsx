import { RELEASE_NAME } from '../../model/release.ts';
import { toggleFullScreen } from '../base/full-screen.ts';
import { usePage, useUi } from '../state/context.ts';
import { fingerprint } from '../strings/format.ts';
import { LANGUAGES, say } from '../strings/index.ts';
import { THEME_CHOICES } from '../theme/theme.ts';
import type { PopoverAnchorProps } from './popover-button.tsx';
import { TimestampSourceSwitch } from './timestamp-source-switch.tsx';
import { FloatingCard } from './floating-card.tsx';
import type { HeaderControl } from './header-bar.tsx';
import { Switch } from './switch.tsx';
import { openLayoutComparison } from '../state/navigate.ts';

/** The header's Menu: the controls that have no room in the header, and the page's settings. */
export function HeaderMenu({
  controls,
  hasRun,
  ...place
}: PopoverAnchorProps & { controls: readonly HeaderControl[]; hasRun: boolean }) {
  const page = usePage();
  const { store } = page;
  const { choice, language, hex } = useUi((state) => ({
    choice: state.themeChoice,
    language: state.language,
    hex: state.shown?.fingerprint ?? '',
  }));
  const words = say.header;
  const rows: readonly HeaderControl[] = [
    { id: 'stories', words: say.stories.title, hint: 'G', run: () => store.setState({ dialog: 'stories' }) },
    { id: 'bugs', words: say.stories.bugs, run: () => store.setState({ dialog: 'bugs' }) },
    ...controls,
    {
      id: 'layouts',
      words: words.layouts,
      hint: words.hints.layouts,
      run: () => openLayoutComparison(store),
    },
    { id: 'full', words: say.story.fullScreen, hint: 'F', run: () => void toggleFullScreen() },
    { id: 'help', words: words.help, hint: '?', run: () => store.setState({ dialog: 'help' }) },
    {
      id: 'glossary',
      words: say.glossary.title,
      hint: 'H',
      run: () => store.setState({ dialog: 'glossary' }),
    },
    {
      id: 'about',
      words: words.about,
      hint: say.app.tagline,
      run: () => store.setState({ dialog: 'fidelity' }),
    },
  ];
  return (
    <FloatingCard {...place} label={words.menu} side="bottom" align="end" className="header-menu">
      {rows.map(({ id, words: name, hint, isDisabled, run }) => (
        <button
          key={id}
          type="button"
          disabled={isDisabled}
          onClick={() => {
            place.onClose();
            run();
          }}
        >
          {name}
          <small aria-hidden="true">{hint}</small>
        </button>
      ))}
      {hasRun && (
        <div>
          {say.story.clocks.title}
          <TimestampSourceSwitch />
        </div>
      )}
      <div>
        {words.colours}
        <Switch
          label={words.colours}
          chosen={choice}
          onChoose={page.setTheme}
          choices={THEME_CHOICES.map((id) => ({ id, words: words.themeNames[id] }))}
        />
      </div>
      <div>
        {words.language}
        <Switch
          label={words.language}
          chosen={language}
          onChoose={(id) => void page.setLanguage(id)}
          choices={LANGUAGES.map(({ id, name }) => ({ id, words: name }))}
        />
      </div>
      {hasRun && hex !== '' && (
        <div title={words.fingerprint}>
          {words.stamp}
          <small className="num select-all" data-fingerprint={hex}>
            {fingerprint(hex)}
          </small>
        </div>
      )}
      <div>
        {words.release}
        <small className="num select-all">{RELEASE_NAME}</small>
      </div>
    </FloatingCard>
  );
}
