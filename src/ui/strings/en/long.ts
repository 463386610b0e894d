import { builder } from './builder.ts';
import { compare } from './compare.ts';
import { course } from './course.ts';
import { fidelity } from './fidelity.ts';
import { glossary } from './glossary.ts';
import { hunt } from './hunt.ts';

export const long = { ...builder, ...compare, ...course, ...fidelity, ...glossary, ...hunt } as const;
