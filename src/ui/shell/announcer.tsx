import { useEffect, useState } from 'react';
import { usePage } from '../state/context.ts';
import { joinAnnouncements, announcementsBetween } from '../state/announcements.ts';
import type { AnnouncerInput, Announcement } from '../state/announcements.ts';

/** The least time between two `aria-live="polite"` announcements, so that a screen reader can finish each. */
const ANNOUNCE_INTERVAL_MS = 2_000;

/** Announces elections, leaders, commands, violations and the run's end to screen readers. Renders nothing visible. */
export function ScreenReaderAnnouncer() {
  const { store } = usePage();
  const [polite, setPolite] = useState('');
  const [urgent, setUrgent] = useState('');
  useEffect(() => {
    let previousInput: AnnouncerInput | null = null;
    let currentScenario = store.getState().scenario;
    let announcementQueue: Announcement[] = [];
    let timer: ReturnType<typeof setTimeout> | null = null;
    const speak = () => {
      timer = null;
      if (announcementQueue.length === 0) return;
      setPolite(joinAnnouncements(announcementQueue));
      announcementQueue = [];
      timer = setTimeout(speak, ANNOUNCE_INTERVAL_MS);
    };
    const unsubscribe = store.subscribe(({ shown, marks, scenario }) => {
      if (shown === null || shown === previousInput?.frame) return;
      const currentInput: AnnouncerInput = { frame: shown, marks };
      // Frames of different runs are not compared.
      const announcements =
        previousInput === null || scenario !== currentScenario
          ? []
          : announcementsBetween(previousInput, currentInput);
      // Drop the queued announcements: they are not true of another run, or of an earlier moment.
      if (scenario !== currentScenario || shown.at < (previousInput?.frame.at ?? 0)) announcementQueue = [];
      previousInput = currentInput;
      currentScenario = scenario;
      const now = announcements.filter(({ weight }) => weight === 'urgent');
      if (now.length > 0) setUrgent(joinAnnouncements(now));
      announcementQueue.push(...announcements.filter(({ weight }) => weight !== 'urgent'));
      if (timer === null) speak();
    });
    return () => {
      unsubscribe();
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
