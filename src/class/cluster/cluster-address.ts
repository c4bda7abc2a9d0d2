/** The name of the class's cluster on the learners' machines. */
export const clusterHost = 'classroom';
/** This port leads to any running broker, so that clients can start while a broker is down. */
export const bootstrapPort = 9092;
/** Each broker has one of the ports after `bootstrapPort`. */
export const brokersMax = 32;
