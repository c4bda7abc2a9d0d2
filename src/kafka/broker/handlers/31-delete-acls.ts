import { errorCodeOf } from '../../protocol/error-codes.ts';
import { deleteAclsRequest, deleteAclsResponse } from '../../protocol/schemas/31-delete-acls.ts';
import { route } from '../network/route.ts';
import { closeOnUnknownCodes } from './unknown-acl-codes.ts';

/**
 * DeleteAcls (31), v0-3
 *
 * Deletes all ACLs that match a filter, through the active controller. Returns the deleted ACLs.
 */
export const deleteAclsRoute = route({
  request: deleteAclsRequest,
  response: deleteAclsResponse,
  fail: ({ filters }, errorCode) => ({
    filterResults: filters.map(() => ({ errorCode, errorMessage: null })),
  }),
  handle: async (context, request) => {
    const { node } = context;
    const closed = closeOnUnknownCodes(request.filters);
    if (closed !== undefined) return closed;
    if (node.authorizer === undefined) {
      const errorCode = errorCodeOf('SECURITY_DISABLED');
      const errorMessage = 'No Authorizer is configured.';
      return { filterResults: request.filters.map(() => ({ errorCode, errorMessage })) };
    }
    const response = await node.controller.deleteAcls(request, context);
    await node.caughtUp();
    return response;
  },
});
