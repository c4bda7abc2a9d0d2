import { expect, test } from 'vitest';
import { brokerConfigs } from '../../controller/schemas/broker-configs.ts';
import { topicConfigs } from '../../controller/schemas/topic-configs.ts';
import { brokerConfigText, topicConfigText } from './config-docs.ts';

test('each config has a text of one or two sentences', () => {
  const texts = [
    ...Array.from(topicConfigs.keys(), (name) => [name, topicConfigText(name)] as const),
    ...Array.from(brokerConfigs.keys(), (name) => [name, brokerConfigText(name)] as const),
  ];
  for (const [name, text] of texts) expect(text, name).toMatch(/^[A-Z].{15,220}\.$/);
  expect(brokerConfigText('log.retention.hours')).toMatch(
    'Default of retention.ms for all topics.',
  );
});
