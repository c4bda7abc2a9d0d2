import { transform } from 'sucrase';
import type { SubmittedFiles } from '../../../class/work/work-schemas.ts';
import { listOf } from '../../work/file-list.ts';

/** Returns a line for each program that the lab's Node cannot parse, such as `Count.ts: Unexpected token (3:7)`. */
export function syntaxErrorsIn(files: SubmittedFiles): readonly string[] {
  return Object.values(files)
    .flatMap((each) => Object.entries(listOf(each)))
    .filter(([path]) => /\.[cm]?[jt]s$/.test(path))
    .flatMap(([path, text]) => {
      try {
        transform(text, { transforms: path.endsWith('ts') ? ['typescript'] : [] });
        return [];
      } catch (error) {
        return `${path.slice(path.lastIndexOf('/') + 1)}: ${(error as Error).message}`;
      }
    });
}
