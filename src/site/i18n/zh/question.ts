import type { en } from '../en/question.ts';

export const zh: typeof en = {
  cancel: '取消',
  proceed: '继续',
  discard: '放弃修改',
  replace: '替换',
};
