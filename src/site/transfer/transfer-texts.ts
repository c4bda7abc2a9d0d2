import { type Catalogue, named } from '../../ui/translate.ts';

const en = {
  title: 'Your progress',
  intro:
    'Your passed steps and edited files exist only in this browser. Export them as one file to move them to another computer. Topics and their records stay here.',
  needsScript: 'Exporting and importing need JavaScript.',
  exportTitle: 'Export',
  has: 'Passed steps in this browser: {steps}. Edited files: {files}.',
  exportAction: 'Export progress and files',
  importTitle: 'Import',
  importText: 'The file’s work is added to what this browser has. Nothing is overwritten.',
  importAction: 'Choose an exported file',
  imported: 'Imported steps: {steps}. Imported files: {files}. Reload lessons that are open.',
  renamed:
    'This browser has other versions of some files. The imported versions were saved next to them: {paths}',
  unknown: 'Left out, because this course has no such lesson: {ids}',
  unchanged: 'Nothing was changed.',
  tooLarge: '{name} is larger than {size} MiB.',
  foreign: '{name} is not an exported progress file. Choose the file brokerlab-progress-….json.',
  damaged:
    '{name} is damaged, cut off or edited. Export it again in the browser that it came from.',
  newer: '{name} comes from a newer version of the course. Update this one first.',
  notStored: 'This browser cannot store the work, because its storage is full or blocked.',
  storedTitle: 'Stored in this browser',
  storedText:
    'Nothing is deleted automatically. Machines use the most space. If you delete them, your edited files are copied to the new ones.',
  nothingStored: 'Nothing yet. Lessons appear here once you start their labs.',
  lessonHas: 'Passed steps: {steps} · Edited files: {files}',
  drafts: 'Unsaved text: {names}',
  leftOut:
    'Only on the machines, and in no export or submission (over 256 KiB, not text, or beyond 2,000 files): {names}',
  lab: 'Machines of {when}, {size} MiB',
  labIsOpen: 'open in another tab',
  labIsNewest: 'newest',
  downloadFiles: 'Download files',
  deleteLesson: 'Delete all',
  deleteLab: 'Delete machines',
  deleteSure:
    'Delete the steps, files and machines of {title} in this browser? You cannot undo this.',
  deleteLabSure:
    'Delete these machines with their topics? Your passed steps and edited text files stay.',
  notDeleted: 'It could not be deleted. Reload the page and try again.',
  unreadable: 'This browser could not read your stored work. Reload the page and try again.',
  tabIsSilent:
    'Another tab with a lab is not responding, so its latest changes may be missing from the file.',
  noProgram: '{folder} has no JavaScript or TypeScript program.',
  projectTooLarge:
    '{folder} is too large for a download. The limits are {files} files and {size} MiB.',
};

const zh: typeof en = {
  title: '学习进度',
  intro:
    '已通过的步骤和改过的文件只保存在这个浏览器里。导出成一个文件，就能带到另一台电脑上。主题和其中的记录不会导出。',
  needsScript: '导出和导入需要启用 JavaScript。',
  exportTitle: '导出',
  has: '这个浏览器里有 {steps} 个已通过的步骤、{files} 个改过的文件。',
  exportAction: '导出进度和文件',
  importTitle: '导入',
  importText: '文件里的内容会与这个浏览器已有的进度合并，不会覆盖任何内容。',
  importAction: '选择导出的文件',
  imported: '已导入 {steps} 个已通过的步骤、{files} 个文件。已经打开的课程页面需要刷新。',
  renamed: '有些文件与这个浏览器里的版本不同，导入的版本已另存为：{paths}',
  unknown: '本课程没有以下课，已跳过：{ids}',
  unchanged: '现有内容没有任何改动。',
  tooLarge: '{name} 超过了 {size} MiB。',
  foreign: '{name} 不是导出的进度文件。请选择 brokerlab-progress-….json。',
  damaged: '{name} 已损坏、不完整或被修改过。请回到原来的浏览器重新导出。',
  newer: '{name} 来自更新版本的课程，请先升级本课程。',
  notStored: '浏览器的存储已满或被禁用，无法保存。',
  storedTitle: '这个浏览器里保存的内容',
  storedText: '课程不会自动删除任何内容。最占空间的是机器；删除后，新机器仍会带上你改过的文件。',
  nothingStored: '还没有内容。启动某节课的实验后，它会出现在这里。',
  lessonHas: '已通过 {steps} 个步骤 · 改过 {files} 个文件',
  drafts: '未保存的文本：{names}',
  leftOut: '只保存在机器上，不会导出或提交（超过 256 KiB、不是文本，或超出 2,000 个文件）：{names}',
  lab: '{when} 的机器，{size} MiB',
  labIsOpen: '正在另一个标签页中使用',
  labIsNewest: '最新',
  downloadFiles: '下载文件',
  deleteLesson: '全部删除',
  deleteLab: '删除机器',
  deleteSure: '要删除这个浏览器里“{title}”的步骤、文件和机器吗？此操作无法撤销。',
  deleteLabSure: '要删除这些机器和其中的主题吗？已通过的步骤和改过的文本文件会保留。',
  notDeleted: '删除失败。请刷新页面后重试。',
  unreadable: '浏览器没能读出你保存的内容。请刷新页面后重试。',
  tabIsSilent: '另一个开着实验的标签页没有响应，导出的文件可能缺少它最后的改动。',
  noProgram: '{folder} 里没有 JavaScript 或 TypeScript 程序。',
  projectTooLarge: '{folder} 太大，无法下载。上限是 {files} 个文件、{size} MiB。',
};

export const transferTexts: Catalogue<typeof en> = named('transfer', { en, zh });
