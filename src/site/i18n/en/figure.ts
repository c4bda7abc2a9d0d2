export const en = {
  recordPath: {
    send: { name: 'send()', says: 'the clock starts' },
    buffer: { name: 'Buffer', says: 'the record waits for its batch, and the batch for its turn' },
    network: { name: 'Network', says: 'up to five requests are in flight' },
    log: { name: 'Leader’s log', says: 'the batch is appended' },
    acknowledgement: { name: 'Acknowledgement', says: 'the clock stops' },
  },
  bench: {
    rate: 'records/s',
    average: 'average latency, ms',
    tail: '99th percentile, ms',
    start: 'startup time, ms',
    tab: 'this broker in a tab ({browser})',
    note: 'kafka-producer-perf-test.sh, acks=1, records of 1,024 bytes, unthrottled. The table shows the median run. {processor}, {cores} cores; measured on {date}.',
  },
};
