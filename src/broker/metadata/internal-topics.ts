export const consumerOffsetsTopic = '__consumer_offsets';
export const transactionStateTopic = '__transaction_state';

export function isInternalTopic(topic: string): boolean {
  return topic === consumerOffsetsTopic || topic === transactionStateTopic;
}
