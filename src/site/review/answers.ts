import { readFlag, storeFlag } from '../lab/stored-flag.ts';
import { storageName } from '../site-url.ts';
import { afterCorrectAnswer, type Schedule } from './schedule.ts';

const missedFlag = (question: string) => storageName(`missed:${question}`);
const scheduleKey = (question: string) => storageName(`review:${question}`);

export function isMissed(question: string): boolean {
  return readFlag(missedFlag(question));
}

/** Returns undefined for a question that is missed or was never answered. */
export function readSchedule(question: string): Schedule | undefined {
  if (isMissed(question)) return undefined;
  try {
    const { streak, dueAtMs } = JSON.parse(localStorage.getItem(scheduleKey(question)) ?? '{}');
    return 0 < streak && Number.isFinite(dueAtMs) ? { streak, dueAtMs } : undefined;
  } catch {
    return undefined;
  }
}

export function storeAnswer(question: string, isRight: boolean): void {
  const schedule = afterCorrectAnswer(readSchedule(question), Date.now());
  storeFlag(missedFlag(question), !isRight);
  try {
    if (isRight) localStorage.setItem(scheduleKey(question), JSON.stringify(schedule));
  } catch {
    // Without storage, no question comes back.
  }
}
