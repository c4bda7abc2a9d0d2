import { expect, test } from 'vitest';
import { fileError } from '../../base/error-text.ts';
import { VirtualShellHost } from '../testing/virtual-shell-host.ts';

const full = 'No space left on device\n';

test.for([
  ['echo a > new', `bash: line 1: echo: write error: ${full}`],
  ['printf a >> new', `bash: line 1: printf: write error: ${full}`],
  ['f() { pwd; }; (f) 1<> new', `bash: line 1: pwd: write error: ${full}`],
  ['echo a > new & wait $!', `bash: line 1: echo: write error: ${full}`],
  ['cat old old > new', `cat: write error: ${full}`],
  ['yes | cat > new', `cat: write error: ${full}`],
  ['seq 99999 | tee new > /dev/null', `tee: new: ${full}`],
  ['sed -i s/k/x/ old', `sed: ${full}`],
  ['gzip old', `gzip: old: ${full}`],
  ['cp old new', `cp: cannot create regular file 'new': ${full}`],
  ['echo a &> new', ''],
  ['cat old &> new', ''],
  ['exec 2> new; set -x; nosuch; eval "fi"; time cd nowhere', ''],
] as const)('on a full disk, `%s` fails and the shell goes on', async ([script, errors]) => {
  const host = await new VirtualShellHost().prepare();
  host.write('/home/learner/old', 'kept\n');
  const create = host.files.create.bind(host.files);
  host.files.create = (path) =>
    Object.assign(create(path), {
      write() {
        throw fileError('ENOSPC', path);
      },
    });
  expect(await host.run(`${script}; echo $?; cat old`)).toBe(0);
  expect([host.output.join(''), host.errors.join('')]).toEqual(['1\nkept\n', errors]);
});
