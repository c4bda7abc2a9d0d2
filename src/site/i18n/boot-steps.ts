/** The steps that a runtime reports while it starts, in Chinese. */
const zh: Readonly<Record<string, string>> = {
  'Starting the kernel': '启动内核',
  'Looking for stackblitz.com': '连接 stackblitz.com',
  'Starting a WebContainer': '启动 WebContainer',
  'Copying files': '复制文件',
  Ready: '就绪',
};

export function bootStepIn(lang: string, step: string): string {
  return lang === 'zh' ? (zh[step] ?? step) : step;
}
