export const en = {
  title: 'Manual',
  intro: 'Each guide takes you through one task. The search in the top bar covers them all.',
  learn: 'Learn',
  learnCovers: 'Terminals, panes, performance tests, drills, and your own IDE.',
  teach: 'Teach',
  teachCovers: 'A workshop on a laptop, or a whole term with homework and grades.',
  write: 'Write',
  writeCovers: 'Your own course, with labs and checks.',
  tools: 'Use the tools',
  toolsCovers: 'The broker, Kafka Streams and the monitor, outside the browser.',
  reference: 'Look up',
  referenceCovers: 'Problems, sizes and measurements.',
};
