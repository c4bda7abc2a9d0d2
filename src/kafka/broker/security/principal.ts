import type { DefaultPrincipalData } from '../../protocol/schemas/default-principal-data.ts';

/** The authenticated identity of a client (Kafka's `KafkaPrincipal`). */
export type KafkaPrincipal = DefaultPrincipalData;

/** The principal of clients on listeners without authentication. */
export const anonymous: KafkaPrincipal = userPrincipal('ANONYMOUS');

export function userPrincipal(name: string): KafkaPrincipal {
  return { type: 'User', name, tokenAuthenticated: false };
}

/** Returns the principal as ACLs and `super.users` write it, such as `User:alice`. */
export function principalText({ type, name }: KafkaPrincipal): string {
  return `${type}:${name}`;
}
