import { useEffect, useState } from 'react';
import { usePage } from '../state/context.ts';
import { joinAnnouncements, announcementsBetween } from '../state/announcements.ts';
import type { AnnouncerInput, Announcement } from '../state/announcements.ts';

/** The least time between two `aria-live="polite"` announcements, so that a screen reader can finish each. */
const BREATH_MS = 2_000;

/** Announces elections, leaders, commands, violations and the run's end to screen readers. Renders nothing visible. */
export function ScreenReaderAnnouncer() {
  const { store } = usePage();
  const [polite, setPolite] = useState('');
  const [urgent, setUrgent] = useState('');
  useEffect(() => {
    let before: AnnouncerInput | null = null;
    let run = store.getState().scenario;
    let waiting: Announcement[] = [];
    let timer: ReturnType<typeof setTimeout> | null = null;
    const speak = () => {
      timer = null;
      if (waiting.length === 0) return;
      setPolite(joinAnnouncements(waiting));
      waiting = [];
      timer = setTimeout(speak, BREATH_MS);
    };
    const stop = store.subscribe(({ shown, marks, scenario }) => {
      if (shown === null || shown === before?.frame) return;
      const after: AnnouncerInput = { frame: shown, marks };
      // Frames of different runs are not compared.
      const announcements = before === null || scenario !== run ? [] : announcementsBetween(before, after);
      // Drop the queued announcements: they are not true of another run, or of an earlier moment.
      if (scenario !== run || shown.at < (before?.frame.at ?? 0)) waiting = [];
      before = after;
      run = scenario;
      const now = announcements.filter(({ weight }) => weight === 'urgent');
      if (now.length > 0) setUrgent(joinAnnouncements(now));
      waiting.push(...announcements.filter(({ weight }) => weight !== 'urgent'));
      if (timer === null) speak();
    });
    return () => {
      stop();
      if (timer !== null) clearTimeout(timer);
    };
  }, [store]);
  return (
    <div className="sr-only">
      <p aria-live="polite" data-live="polite">
        {polite}
      </p>
      <p aria-live="assertive" data-live="assertive">
        {urgent}
      </p>
    </div>
  );
}
