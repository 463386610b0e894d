import { useMemo, useState } from 'react';
import { formatTimeToMs } from '../../model/time.ts';
import type { OpenTries } from '../../scenario/document/kept-tries.ts';
import { usePage } from '../state/context.ts';
import { commandRolesOf, setCommandRole } from '../state/incident.ts';
import { sentenceCase } from '../strings/format.ts';
import { Select } from '../widgets/controls.tsx';
import { triesStrings, incidentPartsOf, labelOf } from './rows.ts';

/** Summarizes the incident in one line. Expanded, it lets the user mark each command as incident, routine or remedy. */
export function IncidentList({ open }: { open: OpenTries }) {
  const { controller } = usePage();
  const [isOpen, setOpen] = useState(false);
  const roles = useMemo(() => (isOpen ? commandRolesOf(open) : []), [isOpen, open]);
  const { shortList, incident: words } = triesStrings();
  const { scenario } = open.request;
  const parts = incidentPartsOf(open);
  return (
    <details className="tries-incident" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{parts.length === 0 ? words.none : words.title(shortList(parts))}</summary>
      <p>{words.explained}</p>
      <ul className="py-1">
        {roles.map((each, i) => (
          <li key={i}>
            <label className="flex items-center gap-2">
              <Select
                className="field"
                value={each.role}
                options={each.choices}
                labelOf={(role) => words.roles[role]}
                onChange={(role) => void setCommandRole(controller, each, role)}
              />
              {`${formatTimeToMs(each.command.at)}: ${sentenceCase(labelOf(each.command, scenario.commands, scenario))}`}
            </label>
          </li>
        ))}
      </ul>
    </details>
  );
}
