import {
  describeAclsRequest,
  describeAclsResponse,
} from '../../protocol/schemas/29-describe-acls.ts';
import { createAclsRequest, createAclsResponse } from '../../protocol/schemas/30-create-acls.ts';
import { deleteAclsRequest, deleteAclsResponse } from '../../protocol/schemas/31-delete-acls.ts';
import {
  describeClientQuotasRequest,
  describeClientQuotasResponse,
} from '../../protocol/schemas/48-describe-client-quotas.ts';
import {
  alterClientQuotasRequest,
  alterClientQuotasResponse,
} from '../../protocol/schemas/49-alter-client-quotas.ts';
import {
  describeUserScramCredentialsRequest,
  describeUserScramCredentialsResponse,
} from '../../protocol/schemas/50-describe-user-scram-credentials.ts';
import {
  alterUserScramCredentialsRequest,
  alterUserScramCredentialsResponse,
} from '../../protocol/schemas/51-alter-user-scram-credentials.ts';
import { call } from './api-calls.ts';

export const describeUserScramCredentialsCall = call(
  'DescribeUserScramCredentials',
  describeUserScramCredentialsRequest,
  describeUserScramCredentialsResponse,
  [0, 0],
);
export const alterUserScramCredentialsCall = call(
  'AlterUserScramCredentials',
  alterUserScramCredentialsRequest,
  alterUserScramCredentialsResponse,
  [0, 0],
);
export const describeAclsCall = call(
  'DescribeAcls',
  describeAclsRequest,
  describeAclsResponse,
  [1, 3],
);
export const createAclsCall = call('CreateAcls', createAclsRequest, createAclsResponse, [1, 3]);
export const deleteAclsCall = call('DeleteAcls', deleteAclsRequest, deleteAclsResponse, [1, 3]);
export const describeClientQuotasCall = call(
  'DescribeClientQuotas',
  describeClientQuotasRequest,
  describeClientQuotasResponse,
  [0, 1],
);
export const alterClientQuotasCall = call(
  'AlterClientQuotas',
  alterClientQuotasRequest,
  alterClientQuotasResponse,
  [0, 1],
);
