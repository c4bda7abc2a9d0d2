import { fail, type Lab, pass, passIf, wait } from 'brokerlab/checks';

/** A session timeout and a commit interval, with room for a slow computer. */
const recoveryMs = 45_000;

export async function annHasTooMuch(lab: Lab) {
  const account = await readAccount(lab, 'ann');
  return passIf(account.balance > account.paid, 'account', account);
}

export async function bobIsExact(lab: Lab) {
  const account = await readAccount(lab, 'bob');
  if (account.balance > account.paid) return fail('counted-twice', account);
  // A balance that is too high can equal the sum with payments that are still to be added.
  const isBehind = (await lab.kafka.positions('payments', 'payments')).some(({ lag }) => lag > 0);
  if (account.balance < account.paid || (account.paid > 0 && isBehind))
    return wait('uncommitted', account, recoveryMs);
  return passIf(account.paid > 0, 'account', account);
}

export async function usesTransactions(lab: Lab) {
  const transactions = await lab.kafka.transactions();
  const isUsed = transactions.some(({ transactionalId }) =>
    transactionalId.startsWith('payments-'),
  );
  return isUsed ? pass() : fail('no-transactions');
}

export async function hasAbortedBalances(lab: Lab) {
  const written = (await lab.kafka.records('balances')).filter(({ key }) => key === 'bob');
  const committed = await readAmounts(lab, 'balances', 'bob');
  return committed.length < written.length ? pass() : fail('none-aborted');
}

export async function listsTooMany(lab: Lab) {
  const saved = (await readList(lab)).length;
  const count = (await readAmounts(lab, 'balances', 'bob')).length;
  return passIf(saved > count, 'listed', { saved, count });
}

/** An aborted balance has the same amount as its committed retry. Only the offsets differ. */
export async function listsCommittedBalances(lab: Lab) {
  const saved = await readList(lab);
  const committed = await readAmounts(lab, 'balances', 'bob');
  if (committed.length === 0) return fail('no-balances');
  for (const [index, { line, numbers }] of saved.entries()) {
    if (numbers.length < 2) return fail('no-offset', { line });
    const expected = committed[index];
    if (expected === undefined) return fail('extra-line', { line, count: committed.length });
    if (!hasBoth(numbers, expected.offset, expected.amount)) return fail('wrong-line', { line });
  }
  return passIf(saved.length === committed.length, 'listed', {
    saved: saved.length,
    count: committed.length,
  });
}

async function readList(lab: Lab) {
  return (await lab.machine().read('~/bob.txt')).split('\n').flatMap((text, index) => {
    const numbers = text.match(/-?\d+/g)?.map(Number);
    return numbers ? { line: index + 1, numbers } : [];
  });
}

function hasBoth(numbers: readonly number[], first: number, second: number) {
  const at = numbers.indexOf(first);
  return at >= 0 && numbers.some((each, index) => index !== at && each === second);
}

async function readAccount(lab: Lab, name: string) {
  const balance = (await readAmounts(lab, 'balances', name)).at(-1)?.amount ?? 0;
  const paid = (await readAmounts(lab, 'payments', name)).reduce(
    (sum, { amount }) => sum + amount,
    0,
  );
  return { name, balance, paid };
}

async function readAmounts(lab: Lab, topic: string, name: string) {
  const records = await lab.kafka.records(topic, { isolation: 'read_committed' });
  return records
    .filter(({ key }) => key === name)
    .map(({ offset, value }) => ({ offset, amount: Number.parseInt(value ?? '', 10) || 0 }));
}
