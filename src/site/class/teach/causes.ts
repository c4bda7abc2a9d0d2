import type { Outcome } from '../class-connection.ts';
import { texts } from './texts.ts';

/** Why a request has failed, in words. */
export const causes: Readonly<Record<Outcome, string>> = {
  stored: '',
  lost: texts.notConfirmed,
  invalid: texts.invalid,
  full: texts.full,
  'not-driver': texts.notDriver,
  forbidden: texts.forbidden,
  closed: texts.invalid,
  'unknown-learner': texts.unknownLearner,
  'bad-name': texts.badName,
  'number-taken': texts.numberTaken,
  'unknown-assignment': texts.unknownAssignment,
  conflict: texts.conflict,
  'too-large': texts.workTooLarge,
  'too-fast': texts.notConfirmed,
  'too-many-assignments': texts.tooManyAssignments,
  'too-many-classes': texts.tooManyClasses,
  'cluster-failed': texts.clusterFailed,
};
