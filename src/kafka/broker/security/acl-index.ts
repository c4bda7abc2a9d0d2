import { type Acl, patternTypes, wildcard } from '../../protocol/acls.ts';

/** ACLs by resource, so that a decision does not read all of them. */
export class AclIndex {
  readonly #literal = new Map<string, Acl[]>();
  readonly #prefixed = new Map<string, Acl[]>();
  readonly #prefixLengths: readonly number[];
  readonly #acls: readonly Acl[];

  constructor(acls: Iterable<Acl>) {
    this.#acls = [...acls];
    const lengths = new Set<number>();
    for (const acl of this.#acls) {
      const isPrefix = acl.patternType === patternTypes.PREFIXED;
      const byName = isPrefix ? this.#prefixed : this.#literal;
      const key = keyOf(acl.resourceType, acl.resourceName);
      const known = byName.get(key);
      if (known === undefined) byName.set(key, [acl]);
      else known.push(acl);
      if (isPrefix) lengths.add(acl.resourceName.length);
    }
    this.#prefixLengths = [...lengths];
  }

  /** Returns the ACLs whose pattern matches a resource, for all principals and operations. */
  matching(resourceType: number, name: string): readonly Acl[] {
    const found = [...(this.#literal.get(keyOf(resourceType, name)) ?? [])];
    if (name !== wildcard) found.push(...(this.#literal.get(keyOf(resourceType, wildcard)) ?? []));
    for (const length of this.#prefixLengths) {
      if (name.length < length) continue;
      found.push(...(this.#prefixed.get(keyOf(resourceType, name.slice(0, length))) ?? []));
    }
    return found;
  }

  ofType(resourceType: number): readonly Acl[] {
    return this.#acls.filter((acl) => acl.resourceType === resourceType);
  }
}

function keyOf(resourceType: number, name: string): string {
  return `${resourceType}:${name}`;
}
