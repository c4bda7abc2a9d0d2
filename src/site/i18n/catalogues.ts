import { ltiTexts } from '../../class/platforms/lti-texts.ts';
import { deliveryTexts } from '../../efak/web/texts/delivery-texts.ts';
import { efakTexts } from '../../efak/web/texts/efak-texts.ts';
import { errorTexts } from '../../efak/web/texts/error-texts.ts';
import type { Catalogue } from '../../ui/translate.ts';
import { bridgeTexts } from '../bridge/bridge-texts.ts';
import { debriefTexts } from '../drills/debrief-texts.ts';
import { drillTexts } from '../drills/drill-texts.ts';
import { savingTexts } from '../lab/saving/saving-texts.ts';
import { windowLabPage } from '../lessons/scripting-texts.ts';
import { playgroundTexts } from '../playground/playground-texts.ts';
import { settingPurposes } from '../reference/setting-texts.ts';
import { toolPurposes } from '../reference/tool-texts.ts';
import { reviewTexts } from '../review/review-texts.ts';
import { searchTexts } from '../search/search-texts.ts';
import { projectReadme } from '../transfer/project-readme-texts.ts';
import { transferTexts } from '../transfer/transfer-texts.ts';
import { bootTexts } from './boot-texts.ts';
import { browserCheckTexts } from './browser-check-texts.ts';
import { classTexts } from './class-texts.ts';
import { drawingTexts } from './drawing-texts.ts';
import { figureTexts } from './figure-texts.ts';
import { firstRecordTexts } from './first-record-texts.ts';
import { lessonTexts } from './lesson-texts.ts';
import { panelTexts } from './panel-texts.ts';
import { performanceTexts } from './performance-texts.ts';
import { siteTexts } from './site-texts.ts';
import { stepTexts } from './step-texts.ts';
import { teachTexts } from './teach-texts.ts';
import { timelineTexts } from './timeline-texts.ts';
import { transcriptTexts } from './transcript-texts.ts';
import { workbenchTexts } from './workbench-texts.ts';

/** The catalogues whose texts a course can replace. Only the build imports this list. */
export const catalogues: readonly Catalogue<unknown>[] = [
  bootTexts,
  bridgeTexts,
  browserCheckTexts,
  classTexts,
  debriefTexts,
  deliveryTexts,
  drawingTexts,
  drillTexts,
  efakTexts,
  errorTexts,
  figureTexts,
  firstRecordTexts,
  savingTexts,
  lessonTexts,
  ltiTexts,
  panelTexts,
  performanceTexts,
  playgroundTexts,
  projectReadme,
  reviewTexts,
  searchTexts,
  settingPurposes,
  siteTexts,
  stepTexts,
  teachTexts,
  timelineTexts,
  toolPurposes,
  transcriptTexts,
  transferTexts,
  windowLabPage,
  workbenchTexts,
];
