import type { en } from '../en/boot.ts';

export const zh: typeof en = {
  kernel: '启动内核',
  connect: '连接 stackblitz.com',
  container: '启动 WebContainer',
  files: '复制文件',
  ready: '就绪',
};
