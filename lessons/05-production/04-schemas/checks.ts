import { fail, type Lab, pass, passIf } from 'brokerlab/checks';

interface Version {
  readonly id: number;
  readonly version: number;
  readonly schema: string;
}

const subject = 'orders-value';
const versionsPath = `/subjects/${subject}/versions`;

export async function firstOrder(lab: Lab) {
  const [first] = await readOrders(lab);
  return first ? pass('size', { size: first.value.length, id: first.id }) : fail('no-order');
}

export async function sentWith(lab: Lab, field: string) {
  for (const id of new Set((await readOrders(lab)).map((order) => order.id))) {
    const found = await ask<Version>(lab, `/schemas/ids/${id}`);
    if (found && hasField(found, field)) return pass();
  }
  return (await lab.machine().isListening(8081))
    ? fail('no-field', { field })
    : fail('no-registry');
}

export async function efakListens(lab: Lab) {
  return (await lab.machine().isListening(8048)) ? pass() : fail('no-efak');
}

/** Gives a copy of billing one order with each name of the field. */
export async function billsAll(lab: Lab) {
  const scratch = await lab.scratch();
  await scratch.write('~/shop/billing.avsc', await lab.machine().read('~/shop/billing.avsc'));
  await scratch.start();
  const orders = ['yuan', 'price'].map((field) => ({ field, amount: lab.random(100, 999) }));
  for (const { field, amount } of orders) {
    const fields = [
      { name: 'item', type: 'string' },
      { name: field, type: 'int', default: 0 },
    ];
    await scratch.write('~/probe.avsc', JSON.stringify({ type: 'record', name: 'Order', fields }));
    await scratch.run(`node ~/shop/Send.ts ~/probe.avsc '{"item":"tea","${field}":${amount}}'`);
  }
  const { stdout, stderr } = await scratch.run('node ~/shop/Billing.ts');
  for (const [offset, order] of orders.entries()) {
    const line = stdout.split('\n').find((each) => each.startsWith(`offset ${offset}:`));
    if (line?.includes(` ${order.amount} `)) continue;
    return fail('misread', { ...order, line: line ?? /^\w*Error\b.*/m.exec(stderr)?.[0] ?? '' });
  }
  return pass();
}

export async function guardsAllVersions(lab: Lab) {
  const config = await ask<{ compatibilityLevel: string }>(
    lab,
    `/config/${subject}?defaultToGlobal=true`,
  );
  if (config === undefined) return fail('no-registry');
  const level = config.compatibilityLevel;
  return passIf(level === 'FULL_TRANSITIVE', 'level', { level });
}

/** A new level does not apply to the versions that exist, so the registry is asked about each pair. */
export async function versionsAgree(lab: Lab) {
  const versions = await readVersions(lab);
  const [first] = await readOrders(lab);
  if (!versions.some(({ id }) => id === first?.id)) return fail('first-deleted');
  for (const [index, { version, schema }] of versions.entries()) {
    for (const { version: older } of versions.slice(0, index)) {
      const verdict = await ask<Record<string, boolean>>(
        lab,
        `/compatibility${versionsPath}/${older}`,
        { schema },
      );
      if (!verdict?.['is_compatible']) return fail('incompatible', { version, older });
    }
  }
  return await schemasRemain(lab);
}

/** A permanent deletion takes away the schema with which a record was written. */
async function schemasRemain(lab: Lab) {
  for (const id of new Set((await readOrders(lab)).map((order) => order.id))) {
    if ((await ask(lab, `/schemas/ids/${id}`)) === undefined) return fail('unreadable', { id });
  }
  return pass();
}

export async function sentCoupon(lab: Lab) {
  const ids = (await readVersions(lab))
    .filter((each) => hasField(each, 'coupon'))
    .map(({ id }) => id);
  const orders = (await readOrders(lab)).filter(({ id }) => ids.includes(id));
  if (orders.length === 0) return fail('no-field', { field: 'coupon' });
  return orders.some(({ value }) => value.includes('SPRING')) ? pass() : fail('no-coupon');
}

/** Values arrive as text, which preserves the bytes of a schema id below 128. */
async function readOrders(lab: Lab) {
  return (await lab.kafka.records('orders')).flatMap(({ value }) =>
    value?.startsWith('\0\0\0\0') ? { id: value.charCodeAt(4), value } : [],
  );
}

async function readVersions(lab: Lab): Promise<readonly Version[]> {
  const numbers = (await ask<number[]>(lab, versionsPath)) ?? [];
  const versions = await Promise.all(
    numbers.map((each) => ask<Version>(lab, `${versionsPath}/${each}`)),
  );
  return versions.filter((each) => each !== undefined);
}

function hasField({ schema }: Version, field: string): boolean {
  const { fields = [] }: { fields?: { name: string }[] } = JSON.parse(schema);
  return fields.some(({ name }) => name === field);
}

/** Returns undefined if the registry is down or responds with an error. */
async function ask<T>(lab: Lab, path: string, body?: object): Promise<T | undefined> {
  const headers = { 'content-type': 'application/json' };
  const request = body && { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await lab.machine().http(8081, path, request);
  return response?.status === 200 ? JSON.parse(response.body) : undefined;
}
