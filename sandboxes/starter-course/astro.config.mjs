import { defineConfig } from 'astro/config';
import brokerlab from 'brokerlab/astro';

export default defineConfig({
  // The path below which the site is served, such as /course/.
  base: process.env.BASE_PATH || '/',
  integrations: [brokerlab({ title: 'My Kafka course', languages: ['en'], failsOnBrokenLinks: true, failsOnCheckMistakes: true })],
});
