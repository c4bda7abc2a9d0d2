import { isUtf8 } from 'node:buffer';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { unknownName } from '../../base/nearest-name.ts';
import { isStray } from '../../base/stray-files.mjs';
import { formatHardwareFile, hardwarePath } from '../../course/model/hardware.ts';
import type { LabFile } from '../../course/model/lesson.ts';
import type { LessonFile } from '../../course/model/lesson-files.ts';
import { AuthorError } from './author-error.ts';
import type { LessonData, LessonSource } from './lesson-page.ts';
import { directoryOf } from './read-ids.ts';

/**
 * Combines the learner's projects, the files of the part's preset and the lesson's own files. Later
 * files replace earlier ones.
 */
export async function readFiles(
  { id, part, root, packageRoot = root }: LessonSource,
  { projects, preset, machines: known, hardware = {} }: LabFile,
): Promise<LessonData['files']> {
  const layers = await Promise.all(
    projects.map((project) => readProject(id, [root, packageRoot], project)),
  );
  if (preset !== undefined) {
    const [name = '', owner = part] = preset.split('/').reverse();
    const presetIn = (course: string) => join(course, directoryOf(course, owner), '_presets', name);
    const folder = presetIn(root);
    const shared = await readOverlay(existsSync(folder) ? folder : presetIn(packageRoot));
    if (Object.keys(shared).length === 0) {
      throw new AuthorError(`${id}: expected files in ${folder}, found none`);
    }
    layers.push(shared);
  }
  const own = await readOverlay(join(root, directoryOf(root, id), '_files'));
  const unknown = Object.keys(own).find((machine) => machine !== '*' && !known.includes(machine));
  if (unknown !== undefined && own[unknown]?.['/'] !== undefined)
    throw new AuthorError(
      `${directoryOf(root, id)}/_files/${unknown}: a file’s path names its machine and its place there. Move it to _files/all/home/learner/${unknown}`,
    );
  if (unknown !== undefined) {
    throw new AuthorError(
      `${directoryOf(root, id)}/_files: ${unknownName('machine', unknown, [...known, 'all'])}`,
    );
  }
  layers.push(own);
  for (const [machine, limits] of Object.entries(hardware)) {
    if (!known.includes(machine))
      throw new AuthorError(
        `${directoryOf(root, id)}/lab.yaml: hardware: ${unknownName('machine', machine, known)}`,
      );
    layers.push({ [machine]: { [hardwarePath]: formatHardwareFile(limits) } });
  }
  return combine(layers);
}

function combine(layers: readonly LessonData['files'][]): LessonData['files'] {
  const combined: Record<string, Record<string, LessonFile>> = {};
  for (const layer of layers) {
    // A machine's own file would hide this layer's file for all machines.
    for (const [machine, files] of Object.entries(combined))
      if (machine !== '*') for (const path of Object.keys(layer['*'] ?? {})) delete files[path];
    for (const [machine, files] of Object.entries(layer))
      combined[machine] = { ...combined[machine], ...files };
  }
  return combined;
}

/** A file that is not text is part of each of its lesson's pages. */
const binaryMibMax = 8;

/**
 * Text loses the line ends and byte order marks of Windows, which break scripts on Linux. Any other
 * file arrives byte for byte.
 */
async function readLessonFile(path: string): Promise<LessonFile> {
  const bytes = await readFile(path);
  if (isUtf8(bytes) && !bytes.includes(0))
    return new TextDecoder().decode(bytes).replaceAll('\r\n', '\n');
  if (binaryMibMax * 2 ** 20 < bytes.length)
    throw new AuthorError(`${path}: a file that is not text can have at most ${binaryMibMax} MiB`);
  return { base64: bytes.toString('base64') };
}

export const builtDirectories: ReadonlySet<string> = new Set(['libs', 'node_modules', 'target']);

/** Copies `sandboxes/<project>/` to the learner's home, without libraries. The course's own project comes first. */
async function readProject(
  id: string,
  [root, packageRoot]: readonly [string, string],
  project: string,
): Promise<LessonData['files']> {
  const own = join(root, 'sandboxes', project);
  const folder = [own, join(packageRoot, 'sandboxes', project)].find(existsSync) ?? own;
  const files: Record<string, LessonFile> = {};
  for (const inside of await filesBelow(folder)) {
    if (builtDirectories.has(inside[0] ?? '')) continue;
    files[`/home/learner/${project}/${inside.join('/')}`] = await readLessonFile(
      join(folder, ...inside),
    );
  }
  if (Object.keys(files).length === 0) {
    throw new AuthorError(`${id}: expected files in ${folder}, found none`);
  }
  return { '*': files };
}

/**
 * Reads the files below `_files/` or `_solution/`. The first folder is the machine (`all` means
 * every machine). The rest is the absolute path on it.
 */
export async function readOverlay(folder: string): Promise<LessonData['files']> {
  const overlay: Record<string, Record<string, LessonFile>> = {};
  for (const [machine = '', ...rest] of await filesBelow(folder)) {
    const files = overlay[machine === 'all' ? '*' : machine] ?? {};
    files[`/${rest.join('/')}`] = await readLessonFile(join(folder, machine, ...rest));
    overlay[machine === 'all' ? '*' : machine] = files;
  }
  return overlay;
}

/** Returns the path of each file, as the names below `folder`. A missing directory has no files. */
async function filesBelow(folder: string): Promise<readonly (readonly string[])[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true }).catch(() => []);
  return entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .filter((path) => !isStray(path))
    .map((path) => path.split(sep));
}
