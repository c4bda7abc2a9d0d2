import { type Catalogue, named } from '../../../ui/translate.ts';

const en = {
  inOtherTab: 'This lesson’s lab is open in another tab. This tab has started a separate one.',
  takeOver: 'Take that lab over',
  staySeparate: 'Keep both',
  takenOver:
    'Another tab has taken over this lab, so this tab no longer saves it. What you typed is still here.',
  saveSeparately: 'Save as a separate lab',
  takeBack: 'Take it back from the other tab',
  takeBackSure:
    'Continue with the other tab’s machines? Changes made only in this tab will be lost.',
  switchEndsPrograms:
    'Switching the language reloads the page and stops the programs in your terminals. Your files and topics are saved. Switch now?',
  manage: 'Show stored work',
  muchStored:
    'Your saved labs use {size} GiB in this browser. You can delete the ones that you no longer need.',
  draftLost:
    'This browser has no space for your unsaved changes to {name}. Save the file before you leave.',
};

const zh: typeof en = {
  inOtherTab: '这节课的实验已在另一个标签页里打开，这个标签页启动了一套独立的机器。',
  takeOver: '接管那边的实验',
  staySeparate: '两套都保留',
  takenOver: '另一个标签页接管了这个实验，这里不再保存。你输入的内容还在。',
  saveSeparately: '另存为独立的实验',
  takeBack: '从那个标签页接管回来',
  takeBackSure: '要改用另一个标签页的机器吗？只存在于当前机器上的改动会丢失。',
  switchEndsPrograms:
    '切换语言会重新加载页面，终端里正在运行的程序会停止，文件和主题会保留。现在切换吗？',
  manage: '查看已保存的内容',
  muchStored: '已保存的实验在这个浏览器里占用了 {size} GiB，不再需要的可以删除。',
  draftLost: '浏览器没有空间暂存 {name} 的未保存修改。离开前请先保存文件。',
};

export const savingTexts: Catalogue<typeof en> = named('keeping', { en, zh });
