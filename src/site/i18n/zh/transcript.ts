import type { en } from '../en/transcript.ts';

export const zh: typeof en = {
  starts: '{node} 启动，epoch 为 {epoch}，还不知道 leader',
  startsAfterLeading: '{node} 启动，epoch 为 {epoch}；它当过这个 epoch 的 leader，不会再当',
  campaigns: '{node} 成为 epoch {epoch} 的候选人，投给自己，并向其他节点拉票',
  votes: '{node} 在 epoch {epoch} 投票给 {other}',
  refuses: '{node} 在 epoch {epoch} 拒绝投票给 {other}：它已经投给自己',
  backsOff: '{node} 没有在 epoch {epoch} 当选，随机等待一段时间',
  leads: '{node} 得到多数票，成为 epoch {epoch} 的 leader',
  follows: '{node} 在 epoch {epoch} 跟随 {other}',
  stepsDown: '{node} 不再是 epoch {epoch} 的 leader',
  copiesOne: '{node} 从 {other} 复制 offset {offset}',
  copiesMany: '{node} 从 {other} 复制 offset {first} 到 {last}',
  commits: '{node} 提交到 offset {offset}：多数节点已有它',
  learnsOfCommit: '{node} 得知 offset {offset} 及之前的记录都已提交',
  truncates: '{node} 删除从 offset {offset} 起的记录：leader 的日志在这里与它不同',
};
