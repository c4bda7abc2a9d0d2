import { named } from '../../ui/translate.ts';

/** The simulator writes these sentences, so a change here needs the same change there. */
const en = {
  starts: '{node} starts in epoch {epoch} and knows no leader',
  startsAfterLeading: '{node} starts in epoch {epoch}, which it led before and will not lead again',
  campaigns: '{node} becomes candidate of epoch {epoch}, votes for itself and requests votes',
  votes: '{node} votes for {other} in epoch {epoch}',
  refuses: '{node} refuses {other} its vote in epoch {epoch}: it has voted for itself',
  backsOff: '{node} was not elected in epoch {epoch} and backs off for a random time',
  leads: '{node} becomes leader of epoch {epoch} with the votes of a majority',
  follows: '{node} follows {other} in epoch {epoch}',
  stepsDown: '{node} steps down as the leader of epoch {epoch}',
  copiesOne: '{node} copies offset {offset} from {other}',
  copiesMany: '{node} copies offsets {first} to {last} from {other}',
  commits: '{node} commits up to offset {offset}: a majority has it',
  learnsOfCommit: '{node} learns that all records up to offset {offset} are committed',
  truncates: "{node} truncates its log to offset {offset}, where it diverges from the leader's",
};

const zh: typeof en = {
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

export type TranscriptTexts = typeof en;

/** What the nodes do in a `<Transcript>`. */
export const transcriptTexts = named('transcript', { en, zh });
