import type { en } from '../en/manual.ts';

export const zh: typeof en = {
  title: '使用手册',
  intro: '每篇指南带你完成一件事，顶部的搜索也包含这些内容。英文标题的页面只有英文版。',
  learn: '学员',
  learnCovers: '终端、面板、性能测试、故障演练，以及连接自己的 IDE。',
  teach: '教师',
  teachCovers: '用一台笔记本办培训，或者带一学期有作业和成绩的课。',
  write: '课程作者',
  writeCovers: '编写自己的课程、实验和检查。',
  tools: '工具',
  toolsCovers: '在浏览器之外使用 broker、Kafka Streams 和监控。',
  reference: '参考',
  referenceCovers: '常见问题、各项上限和性能数据。',
};
