import { course } from './course.ts';
import { fidelity } from './fidelity.ts';
import { glossary } from './glossary.ts';

export const long = { ...course, ...fidelity, ...glossary } as const;
