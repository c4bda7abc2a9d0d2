import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The source of one version of the project. Paths are relative and have forward slashes. */
export class Checkout {
  readonly root: string;

  constructor(root: string) {
    this.root = root;
  }

  /** Returns the files that match, without tests. */
  find(...globs: string[]): string[] {
    return globSync(globs, { cwd: this.root })
      .map((path) => path.replaceAll('\\', '/'))
      .filter((path) => !/\.test\.ts$|\/(testing|e2e)\//.test(path));
  }

  read(path: string): string {
    return readFileSync(join(this.root, path), 'utf8');
  }

  /** Returns the matches in the files, outside of comment lines. */
  scan(pattern: RegExp, ...globs: string[]): string[] {
    return this.find(...globs).flatMap(
      (path) =>
        this.read(path)
          .replace(/^ *(\/\/|\/?\*).*/gm, '')
          .match(pattern) ?? [],
    );
  }

  load<Module>(path: string): Promise<Module> {
    return import(pathToFileURL(join(this.root, path)).href);
  }
}
