import { Component } from 'react';
import type { ReactNode } from 'react';
import { messageOf } from '../../base/result.ts';
import { usePage, useUi } from '../state/context.ts';
import { RUN_SCREEN } from '../state/screen.ts';
import { crashOf } from '../state/store.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';
import { isModuleLoadError } from './lazy-with-prefetch.ts';

/** The state that closes every screen, panel and dialog, so that the user can get from a part that has failed back to the plain run. */
const ALL_CLOSED: Partial<UiState> = {
  screen: RUN_SCREEN,
  lesson: null,
  tool: null,
  selection: null,
  dialog: null,
  paletteOpen: false,
  editing: null,
  asking: null,
};

interface Props {
  /** The name of the part, for the message. */
  readonly name: string;
  /** The failed part of the page is rendered again when this value changes. */
  readonly shows?: unknown;
  /** For a part that has no room of its own, such as a dialog: the message then lies over the page. */
  readonly floats?: boolean;
  readonly children: ReactNode;
}

/** Shows a message in the place of a part of the page that throws. The run and the rest of the page go on. */
export function ErrorBoundary({ name, shows, floats = false, children }: Props) {
  const { crashed } = usePage();
  return (
    <Catcher
      shows={shows}
      // A browser does not fetch a failed module again, so only a reload helps, which the crash alert offers.
      onError={(error) => isModuleLoadError(error) && crashed(error)}
      fallback={(error, retry) => <Failure name={name} error={error} floats={floats} retry={retry} />}
    >
      {children}
    </Catcher>
  );
}

function Failure(props: { name: string; error: string; floats: boolean; retry: () => void }) {
  const { name, error, floats, retry } = props;
  const page = usePage();
  const hasCrashAlert = useUi((state) => crashOf(state) !== null);
  if (hasCrashAlert) return null;
  const words = say.errors.part;
  const leave = () => {
    page.store.setState(ALL_CLOSED);
    retry();
  };
  return (
    <div className={floats ? 'fixed inset-x-0 top-[60px] z-50' : 'flex min-h-0 flex-1 overflow-auto p-3'}>
      <div
        role="alert"
        data-failed=""
        className="m-auto w-[min(620px,calc(100vw-24px))] rounded-2xl border border-bad bg-panel p-4"
      >
        <h2 className="chart-voice text-[18px] text-bad">{words.title(name)}</h2>
        <p className="mt-1 text-xs text-ink-2">{words.text}</p>
        <p className="num mt-2 line-clamp-3 text-2xs break-words">{error}</p>
        <div className="mt-3 flex flex-wrap gap-2">
          <Button look="ink" onClick={retry}>
            {words.retry}
          </Button>
          <Button onClick={leave}>{words.leave}</Button>
          <Button onClick={() => void page.copyLink()}>{say.header.copyLink}</Button>
        </div>
      </div>
    </div>
  );
}

interface CatcherProps extends Pick<Props, 'shows' | 'children'> {
  readonly onError: (error: string) => void;
  readonly fallback: (error: string, retry: () => void) => ReactNode;
}

interface CatcherState extends Pick<Props, 'shows'> {
  readonly error: string | null;
}

/** React lets only a class catch the errors of its children. */
class Catcher extends Component<CatcherProps, CatcherState> {
  override state: CatcherState = { error: null, shows: this.props.shows };

  static getDerivedStateFromError(error: unknown): CatcherState {
    return { error: messageOf(error) };
  }

  static getDerivedStateFromProps({ shows }: CatcherProps, state: CatcherState): CatcherState | null {
    return shows === state.shows ? null : { error: null, shows };
  }

  override componentDidCatch(error: unknown): void {
    this.props.onError(messageOf(error));
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === null) return this.props.children;
    return this.props.fallback(error, () => this.setState({ error: null }));
  }
}
