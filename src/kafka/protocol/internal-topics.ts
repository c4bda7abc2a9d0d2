export const consumerOffsetsTopic = '__consumer_offsets';
export const transactionStateTopic = '__transaction_state';
export const shareGroupStateTopic = '__share_group_state';

export function isInternalTopic(topic: string): boolean {
  return (
    topic === consumerOffsetsTopic ||
    topic === transactionStateTopic ||
    topic === shareGroupStateTopic
  );
}
