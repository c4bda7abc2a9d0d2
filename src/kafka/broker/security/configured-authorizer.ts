import type { Logger } from '../../../base/logger.ts';
import type { MetadataImage } from '../../controller/image/metadata-image.ts';
import { ConfigException } from '../config/config-exception.ts';
import type { KafkaConfig } from '../config/kafka-config.ts';
import type { Authorizer } from './authorizer.ts';
import { StandardAuthorizer } from './standard-authorizer.ts';

const standardClass = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';

/**
 * Returns the authorizer of `authorizer.class.name`. Undefined if it is not set, so that every client may do everything.
 * Throws ConfigException.
 */
export function configuredAuthorizer(
  config: KafkaConfig,
  { logger, image }: { readonly logger: Logger; readonly image: () => MetadataImage },
): Authorizer | undefined {
  const className = config.string('authorizer.class.name');
  if (className === '') return undefined;
  if (className !== standardClass) {
    throw new ConfigException(
      `Invalid value ${className} for configuration authorizer.class.name: this broker only has ${standardClass}`,
    );
  }
  return new StandardAuthorizer({
    superUsers: new Set(superUsersOf(config)),
    allowsIfNoAcl: config.string('allow.everyone.if.no.acl.found').trim() === 'true',
    image,
    logger,
  });
}

/** Parses `super.users`, such as `User:admin;User:CN=worker1,O=lab`. */
function superUsersOf(config: KafkaConfig): readonly string[] {
  const names = config.string('super.users').split(';');
  return names.map((name) => name.trim()).filter((name) => name !== '');
}
