/** EFAK's roles. Each role has all rights of the previous ones. */
export const roles = ['tourist', 'dev', 'administrator'] as const;
/**
 * `tourist` can only read. `dev` can change topics and groups. `administrator` can also change
 * users.
 */
export type Role = (typeof roles)[number];

export function isAtLeast(role: Role, needed: Role): boolean {
  return roles.indexOf(needed) <= roles.indexOf(role);
}

export function toRole(text: string): Role {
  return roles.find((role) => role === text) ?? 'tourist';
}
