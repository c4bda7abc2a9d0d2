/** The only topic of Raft. It has one partition, 0. */
export const metadataTopic = '__cluster_metadata';
