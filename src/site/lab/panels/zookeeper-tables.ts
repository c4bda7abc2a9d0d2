import type { ZooKeeperReport } from '../../../monitor/cluster/zookeeper-report.ts';
import type { PanelTexts } from '../../i18n/panel-en.ts';
import { DataTable } from './data-table.ts';
import { element } from './dom.ts';
import { durationText } from './duration.ts';

/** Shows ZooKeeper's servers, their sessions and Kafka's znodes. It is hidden while no ZooKeeper runs. */
export class ZooKeeperTables {
  readonly element: HTMLElement;
  readonly #text: PanelTexts;
  readonly #servers: DataTable;
  readonly #sessions: DataTable;
  readonly #znodes: DataTable;

  constructor(text: PanelTexts) {
    this.#text = text;
    this.#servers = new DataTable('ZooKeeper', [text.listener, text.role, 'zxid']);
    this.#sessions = new DataTable(text.sessions, [
      text.session,
      text.sessionTimeout,
      text.ephemerals,
    ]);
    this.#znodes = new DataTable(text.znodes, [text.znodePath, text.znodeData]);
    const tables = [this.#servers, this.#sessions, this.#znodes].map((table) => table.element);
    const note = element('p', { class: 'panel-note' }, [text.znodesNote]);
    this.element = element('div', { class: 'zookeeper-tables', hidden: true }, [...tables, note]);
  }

  show(report: ZooKeeperReport | undefined): void {
    this.element.hidden = report === undefined;
    if (report === undefined) return;
    const { notServing, unknown } = this.#text;
    const silent = { text: `▲ ${notServing}`, isAlert: true };
    this.#servers.setRows(
      report.servers.map(({ address, mode, stat }) => [
        address,
        mode ?? silent,
        stat['Zxid'] ?? '–',
      ]),
    );
    const sessions = report.sessions.map(({ id, timeoutMs, ephemerals }) => [
      id,
      timeoutMs === undefined ? unknown : durationText(timeoutMs),
      ephemerals.join(' ') || '–',
    ]);
    this.#sessions.setRows(sessions, '–');
    this.#znodes.setRows(
      report.znodes.map(({ path, text }) => [{ name: path }, { name: text }]),
      '–',
    );
  }
}
