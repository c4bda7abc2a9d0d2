import type { Builtin } from '../runtime/environment.ts';
import { declareBuiltins } from './declare.ts';
import { directoryBuiltins } from './directory.ts';
import { flowBuiltins } from './flow.ts';
import { help } from './help.ts';
import { jobBuiltins } from './job-control.ts';
import { machineBuiltins } from './machine.ts';
import { nameBuiltins } from './names.ts';
import { optionBuiltins } from './options.ts';
import { outputBuiltins } from './output.ts';
import { readBuiltins } from './read.ts';

export const allBuiltins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>(
  Object.entries({
    ...declareBuiltins,
    ...directoryBuiltins,
    ...flowBuiltins,
    help,
    ...jobBuiltins,
    ...machineBuiltins,
    ...nameBuiltins,
    ...optionBuiltins,
    ...outputBuiltins,
    ...readBuiltins,
  }),
);
