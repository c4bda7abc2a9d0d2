import type { PerfRun, ProducerRun } from '../../course/model/perf-run.ts';
import { runLabels } from '../../course/model/perf-settings.ts';
import { escapeHtml } from '../content/inline-code.ts';
import type { LessonTexts } from '../i18n/en/lesson.ts';

const percentiles = ['p50', 'p99', 'p999'] as const;

/** Returns a table of runs. Throughput also has a bar, with the same scale in all rows. */
export function runTableHtml(
  runs: readonly PerfRun[],
  text: LessonTexts,
  names: readonly string[] = [],
): string {
  const labels = names.length === runs.length ? names : runLabels(runs);
  const throughputMax = Math.max(...runs.map((run) => run.megabytesPerSecond), 1);
  const rows = runs.map((run, index) => {
    const settings = (labels[index] ?? '')
      .split(' ')
      .map((each) => `<span>${escapeHtml(each)}</span>`);
    const latencies = isProducer(run)
      ? percentiles.map((name) => formatNumber(run.latencyMs[name]))
      : [];
    return [
      `<tr><th scope="row"><i>${index + 1}</i> ${settings.join(' ')}</th>`,
      `<td class="throughput">${barCell(run, throughputMax, index === runs.length - 1)}</td>`,
      ...latencies.map((latency) => `<td class="latency">${latency} <small>ms</small></td>`),
      '</tr>',
    ].join('');
  });
  const latencyNames = runs.some(isProducer) ? [text.chartMedian, 'p99', 'p99.9'] : [];
  const head = [
    `<th scope="col">${text.chartSettings}</th>`,
    `<th scope="col" class="throughput">${text.chartThroughput}<br> ${text.chartThroughputUnit}</th>`,
    ...latencyNames.map(
      (name) => `<th scope="col" class="latency">${text.chartLatency}<br> ${name}</th>`,
    ),
  ];
  return `<table class="runs"><thead><tr>${head.join('')}</tr></thead><tbody>${rows.join('')}</tbody></table>`;
}

function isProducer(run: PerfRun): run is ProducerRun {
  return run.kind === 'producer';
}

/** Drawn in percent of the cell's width. The text above the bar gives the same value. */
function barCell(run: PerfRun, max: number, isLast: boolean): string {
  const share = ((run.megabytesPerSecond / max) * 100).toFixed(2);
  const rate = formatNumber(Math.round(run.recordsPerSecond));
  const bar = `<rect class="chart-bar${isLast ? '' : ' is-earlier'}" width="${share}%" height="6" rx="2"/>`;
  return `<b>${formatNumber(run.megabytesPerSecond)}</b> <small>(${rate})</small><svg aria-hidden="true">${bar}</svg>`;
}

function formatNumber(value: number): string {
  const digits = value < 100 ? 1 : 0;
  return value.toLocaleString('en-US', { maximumFractionDigits: digits });
}
