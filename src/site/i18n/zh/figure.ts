import type { en } from '../en/figure.ts';

export const zh: typeof en = {
  recordPath: {
    send: { name: 'send()', says: '开始计时' },
    buffer: { name: '缓冲区', says: '记录等待成批，批次等待发送' },
    network: { name: '网络', says: '最多五个请求同时在途' },
    log: { name: 'leader 的日志', says: '批次追加到末尾' },
    acknowledgement: { name: '确认', says: '停止计时' },
  },
  bench: {
    rate: '条/秒',
    average: '平均延迟，ms',
    tail: '第 99 百分位，ms',
    start: '启动到就绪，ms',
    tab: '标签页中的这个 broker（{browser}）',
    note: 'kafka-producer-perf-test.sh，acks=1，每条记录 1,024 字节，不限速，取吞吐量居中的一次。{processor}, {cores} 核；测于 {date}。',
  },
};
