/** The simulator writes these sentences, so a change here needs the same change there. */
export const en = {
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
