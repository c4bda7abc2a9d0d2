export const en = {
  kernel: 'Starting the kernel',
  connect: 'Looking for stackblitz.com',
  container: 'Starting a WebContainer',
  files: 'Copying files',
  ready: 'Ready',
};
