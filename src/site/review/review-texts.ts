import { named } from '../../ui/translate.ts';

const en = {
  recap: 'What to remember',
  questions: 'Interview questions',
  answer: 'Answer',
  right: 'Right.',
  wrong: 'Not quite. This question comes back on the review page.',
  solution: 'The answer',
  proof: 'See it run: {title}',
  toReview: 'Review the questions that are due',
  intro:
    'A missed question is due at once. After a correct answer it comes back in 3 days, then in 7, 21 and 60.',
  showsAll: 'Show all questions of the course',
  due: 'Due now',
  upcoming: 'Coming up',
  notAsked: 'Not asked yet',
  nothingDue: 'Nothing is due.',
  whatBecomesDue:
    'A lesson’s questions appear here when you finish the lesson or miss one of them.',
  nothingUpcoming: 'Questions that you answer correctly are scheduled here.',
  oneIsDue: '1 question {when}',
  someAreDue: '{count} questions {when}',
  nextLesson: 'Next lesson',
};

export const reviewTexts = named('review', {
  en,
  zh: {
    recap: '本课要点',
    questions: '面试题',
    answer: '作答',
    right: '答对了。',
    wrong: '不对。这道题会出现在复习页里。',
    solution: '答案与解析',
    proof: '动手验证：{title}',
    toReview: '去复习到期的题目',
    intro: '答错的题立即进入复习。答对之后，依次隔 3 天、7 天、21 天和 60 天再问一次。',
    showsAll: '显示全课程的所有题目',
    due: '现在要复习',
    upcoming: '之后要复习',
    notAsked: '还没做过',
    nothingDue: '目前没有要复习的题。',
    whatBecomesDue: '学完一课或答错一题之后，相应的题目会出现在这里。',
    nothingUpcoming: '答对的题会在这里排好下次复习的日期。',
    oneIsDue: '{when}，1 道题',
    someAreDue: '{when}，{count} 道题',
    nextLesson: '下一课',
  } satisfies typeof en,
});
