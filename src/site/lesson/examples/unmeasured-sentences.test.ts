import { expect, test } from 'vitest';
import { missingValue, withoutUnmeasuredSentences } from './unmeasured-sentences.ts';

test.each([
  ['<p>Run it. It takes 0.5 s, e.g. at § MB/s. Why?</p>', '<p>Run it. Why?</p>'],
  ['<p>先运行。<code>p99</code> 从 § ms 降到了 § ms。再看面板。</p>', '<p>先运行。再看面板。</p>'],
  ['<p>See <a title="a > b">this. It has <b>§</b></a> ms. Next.</p>', '<p>Next.</p>'],
  ['<p><a href="#" data-mark>It</a> has §.</p>', '<p><a hidden href="#" data-mark></a></p>'],
  ['<ul><li>One</li><li>§ ms</li></ul><p>It is §.</p>', '<ul><li>One</li></ul>'],
  ['<tr><td>p99</td><td>§ ms</td></tr>', '<tr><td>p99</td><td>–</td></tr>'],
  ['<p>It has approx. <span>§</span> bytes. Remember that.</p>', '<p>Remember that.</p>'],
  ['<p>Ours has § bytes vs. Kafka’s 2,000. Keep it short.</p>', '<p>Keep it short.</p>'],
  ['<p>Ask the admin. It has § bytes.</p>', '<p>Ask the admin. </p>'],
  ['<div class="aside" role="note"> <p class="aside-title">Tip</p> <p>It has §.</p> </div>', ''],
  [
    '<div class="aside"><p class="aside-title">Tip</p><p>Look.</p><p>§</p></div>',
    '<div class="aside"><p class="aside-title">Tip</p><p>Look.</p></div>',
  ],
])('%s', (html, expected) => {
  expect(withoutUnmeasuredSentences(html.replaceAll('§', missingValue))).toBe(expected);
});
