/** Texts of the small lab on the start page. */
export const en = {
  title: 'Try it now',
  intro: 'Write a word. A Kafka broker starts in this tab and stores it.',
  topic: 'Topic',
  partition: 'partition 0',
  nextRecord: 'your next line',
  producer: 'Producer',
  consumer: 'Consumer',
  record: 'Your first record',
  placeholder: 'hello',
  write: 'Write',
  starting: 'Starting a broker. This takes a few seconds.',
  writing: 'Writing',
  read: 'The consumer has read {count} records.',
  readFirst: 'You wrote a record, and the consumer read it. Write another one.',
  reads: 'What the consumer reads',
  failed: 'The broker did not start: {reason} Write again to start a new one.',
} as const;

export type FirstRecordTexts = Readonly<Record<keyof typeof en, string>>;
