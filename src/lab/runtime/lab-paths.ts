// Where things are on every machine of a lab. This file imports nothing, so any bundle can use it.
export const kafkaVersion = '3.8.0';
export const kafkaHome = `/opt/kafka_2.13-${kafkaVersion}`;
export const configFolder = `${kafkaHome}/config`;
export const homeFolder = '/home/learner';
