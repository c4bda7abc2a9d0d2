import type { FirstRecordTexts } from '../en/first-record.ts';

export const zh: FirstRecordTexts = {
  title: '现在就试试',
  intro: '写一个词，本标签页会启动一个 Kafka broker 来保存它。',
  topic: '主题',
  partition: '分区 0',
  nextRecord: '下一条记录',
  producer: '生产者',
  consumer: '消费者',
  record: '你的第一条记录',
  placeholder: '你好',
  write: '写入',
  starting: '正在启动 broker，需要几秒钟。',
  writing: '正在写入',
  read: '消费者已经读到 {count} 条记录。',
  readFirst: '你写入了一条记录，消费者读到了它。再写一条试试。',
  reads: '消费者读到的内容',
  failed: 'broker 没有启动：{reason} 再次写入会启动一个新的。',
};
