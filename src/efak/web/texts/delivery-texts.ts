import { named } from '../../../ui/translate.ts';

/** The statuses of an alert's delivery, as the server stores them. `server-words.ts` recognises them by these texts. */
const en = {
  waiting: 'waiting',
  silent: 'silent',
  delivered: 'HTTP {status}',
  sent: 'sent',
  partlySent: 'sent, but not to {addresses}',
  willRetry: 'will retry: {cause}',
  expired: 'not sent in 24 hours: {cause}',
  notSent: 'not sent: {cause}',
  ruleDeleted: 'the rule was deleted',
  noAddress: 'the rule has no valid address',
  queueFull: '{count} newer alerts wait for this address',
  hostNotAllowed: 'add {host} to efak.alert.hosts',
  noMailServer: 'set efak.mail.server.host',
  noMailInTab: 'EFAK in a browser tab cannot send mail; use a webhook',
  botRefused: 'the chat bot refused it: {reason}',
  webPage: 'HTTP {status} with a web page, probably from a proxy',
  timedOut: 'no response in {seconds} s',
};

const zh: typeof en = {
  waiting: '等待发送',
  silent: '未发送（已静默或没有地址）',
  delivered: '已送达（HTTP {status}）',
  sent: '已发送',
  partlySent: '已发送，但以下地址未送达：{addresses}',
  willRetry: '稍后重试：{cause}',
  expired: '24 小时内未能发送：{cause}',
  notSent: '未发送：{cause}',
  ruleDeleted: '规则已删除',
  noAddress: '规则没有有效的地址',
  queueFull: '该地址已有 {count} 条更新的告警在排队',
  hostNotAllowed: '请把 {host} 加入 efak.alert.hosts',
  noMailServer: '请设置 efak.mail.server.host',
  noMailInTab: '浏览器中的 EFAK 不能发邮件，请改用 Webhook',
  botRefused: '机器人拒绝了消息：{reason}',
  webPage: 'HTTP {status}，但返回的是网页，可能来自代理',
  timedOut: '{seconds} 秒内没有响应',
};

export const deliveryTexts = named('efak.delivery', { en, zh });
