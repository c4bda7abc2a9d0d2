let loading: Promise<typeof import('./migrating-node.ts')> | undefined;

/** Loads the code of the migration once. Tests await this first, because virtual time does not wait for a module. */
export function loadMigration(): NonNullable<typeof loading> {
  loading ??= import('./migrating-node.ts');
  return loading;
}
