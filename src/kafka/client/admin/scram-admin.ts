import { errorNameOf } from '../../protocol/error-codes.ts';
import { type ScramMechanism, saltPassword, scramMechanismOf } from '../../protocol/sasl/scram.ts';
import { BrokerError } from '../connection/client-errors.ts';
import {
  alterUserScramCredentialsCall,
  describeUserScramCredentialsCall,
} from '../connection/security-calls.ts';
import type { Admin } from './admin.ts';
import { throwIfError } from './response-errors.ts';

export interface ScramUpsertion {
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
  readonly password: string;
  /** A faster PBKDF2 of the host, for a process that creates many users. */
  readonly salter?: typeof saltPassword;
}

export interface ScramDescription {
  readonly user: string;
  readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
  readonly error: BrokerError | undefined;
}

const saltBytes = 16;

/** Sets and deletes credentials of a user. The password does not leave this process. Rejects with a ClientError. */
export async function alterScramCredentials(
  admin: Admin,
  name: string,
  changes: {
    readonly upsertions: readonly ScramUpsertion[];
    readonly deletions: readonly ScramMechanism[];
  },
): Promise<void> {
  const upsertions = changes.upsertions.map(
    ({ mechanism, iterations, password, salter = saltPassword }) => {
      const salt = admin.client.ports.random.bytes(saltBytes);
      const saltedPassword = salter(mechanism, password, { salt, iterations });
      return { name, mechanism: mechanism.type, iterations, salt, saltedPassword };
    },
  );
  const deletions = changes.deletions.map(({ type }) => ({ name, mechanism: type }));
  const message = { upsertions, deletions };
  const apiName = 'alterUserScramCredentials';
  const { results } = await admin.call(apiName, alterUserScramCredentialsCall, message);
  for (const { errorCode, errorMessage } of results) throwIfError(errorCode, errorMessage);
}

/** Returns the mechanisms of users, or of all users if `names` is empty. Rejects with a ClientError. */
export async function describeScramCredentials(
  admin: Admin,
  names: readonly string[],
): Promise<readonly ScramDescription[]> {
  const users = names.map((name) => ({ name }));
  const apiName = 'describeUserScramCredentials';
  const response = await admin.call(apiName, describeUserScramCredentialsCall, { users });
  throwIfError(response.errorCode, response.errorMessage);
  return response.results.map(({ user, errorCode, errorMessage, credentialInfos }) => ({
    user,
    credentials: credentialInfos.map(({ mechanism, iterations }) => ({
      mechanism: scramMechanismOf(mechanism)?.name ?? 'UNKNOWN',
      iterations,
    })),
    error: errorCode === 0 ? undefined : new BrokerError(errorNameOf(errorCode), errorMessage),
  }));
}
