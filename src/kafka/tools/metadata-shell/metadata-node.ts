/** A folder or file in the tree that the metadata shell shows. Nodes are created on demand. */
export type MetadataNode = MetadataFolder | MetadataFile;

export interface MetadataFolder {
  readonly kind: 'folder';
  /** Not sorted. `child` finds each of these names. */
  childNames(): readonly string[];
  /**
   * Returns undefined if there is no such child. May also find names that `childNames` does not
   * list.
   */
  child(name: string): MetadataNode | undefined;
}

export interface MetadataFile {
  readonly kind: 'file';
  readonly text: string;
}

export function file(text: string): MetadataFile {
  return { kind: 'file', text };
}

/** Creates a folder with one child for each entry of a map. */
export function folderOf<T>(
  entries: ReadonlyMap<string, T>,
  makeNode: (value: T, name: string) => MetadataNode,
): MetadataFolder {
  return {
    kind: 'folder',
    childNames: () => [...entries.keys()],
    child(name) {
      const value = entries.get(name);
      return value === undefined ? undefined : makeNode(value, name);
    },
  };
}

/** Creates a folder with exactly these children. */
export function fixedFolder(
  children: Readonly<Record<string, () => MetadataNode>>,
): MetadataFolder {
  return folderOf(new Map(Object.entries(children)), (make) => make());
}

/** The names of the children, in the order of Java's String.compareTo. */
export function sortedChildNames(folder: MetadataFolder): readonly string[] {
  return folder.childNames().toSorted();
}
