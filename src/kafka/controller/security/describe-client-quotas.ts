import { errorCodeOf } from '../../protocol/error-codes.ts';
import { inHashOrder } from '../../protocol/java-hash.ts';
import type {
  DescribeClientQuotasRequest,
  DescribeClientQuotasResponse,
} from '../../protocol/schemas/48-describe-client-quotas.ts';
import { type ApiError, apiError } from '../controller-context.ts';
import type { MetadataImage } from '../image/metadata-image.ts';

/** How a filter selects the names of one entity type (KIP-546). */
const matchTypes = { EXACT: 0, DEFAULT: 1, SPECIFIED: 2 } as const;
const entityTypes: readonly string[] = ['user', 'client-id', 'ip'];

type Component = DescribeClientQuotasRequest['components'][number];

/** Handles DescribeClientQuotas (48, KIP-546). */
export function describeClientQuotas(
  { clientQuotas }: MetadataImage,
  { components, strict }: DescribeClientQuotasRequest,
): DescribeClientQuotasResponse {
  const problem = problemOf(components);
  if (problem !== undefined) {
    const { errorCode, message: errorMessage } = problem;
    return { throttleTimeMs: 0, errorCode: errorCodeOf(errorCode), errorMessage, entries: null };
  }
  const entries = [...clientQuotas.values()]
    .filter(({ entity }) => !strict || entity.length === components.length)
    .filter(({ entity }) =>
      components.every(({ entityType, matchType, match }) =>
        entity.some(
          (part) =>
            part.entityType === entityType &&
            (matchType === matchTypes.SPECIFIED || part.entityName === match),
        ),
      ),
    )
    .map(({ entity, quotas }) => ({
      entity: inEntityOrder(entity),
      // Kafka copies the values from a map of the default size into one that starts empty.
      values: inHashOrder(inHashOrder([...quotas.keys()], 16), 1).map((key) => ({
        key,
        value: quotas.get(key) ?? 0,
      })),
    }));
  return { throttleTimeMs: 0, errorCode: 0, errorMessage: '', entries };
}

/** Orders the parts of an entity as Kafka's hash map does: `client-id` before `user`. */
export function inEntityOrder<Part extends { readonly entityType: string }>(
  entity: readonly Part[],
): readonly Part[] {
  const types = inHashOrder([...new Set(entity.map(({ entityType }) => entityType))], 1);
  const ranks = new Map(types.map((type, rank) => [type, rank]));
  const rankOf = ({ entityType }: Part) => ranks.get(entityType) ?? 0;
  return entity.toSorted((a, b) => rankOf(a) - rankOf(b));
}

function problemOf(components: readonly Component[]): ApiError | undefined {
  const refuse = (message: string) => apiError('INVALID_REQUEST', message);
  const seen = new Set<string>();
  for (const { entityType, matchType, match } of components) {
    if (entityType === '') return refuse('Invalid empty entity type.');
    if (seen.has(entityType)) {
      return refuse(`Entity type ${entityType} cannot appear more than once in the filter.`);
    }
    seen.add(entityType);
    if (!entityTypes.includes(entityType)) {
      return apiError('UNSUPPORTED_VERSION', `Unsupported entity type ${entityType}`);
    }
    const problem = matchProblem(matchType, match);
    if (problem !== undefined) return refuse(problem);
  }
  if (!seen.has('ip') || seen.size === 1) return undefined;
  return refuse(
    'Invalid entity filter component combination. IP filter component should not be used with user or clientId filter component.',
  );
}

function matchProblem(matchType: number, match: string | null): string | undefined {
  switch (matchType) {
    case matchTypes.EXACT:
      if (match !== null) return undefined;
      return 'Request specified MATCH_TYPE_EXACT, but set match string to null.';
    case matchTypes.DEFAULT:
      if (match === null) return undefined;
      return 'Request specified MATCH_TYPE_DEFAULT, but also specified a match string.';
    case matchTypes.SPECIFIED:
      if (match === null) return undefined;
      return 'Request specified MATCH_TYPE_SPECIFIED, but also specified a match string.';
    default:
      return `Unknown match type ${matchType}`;
  }
}
