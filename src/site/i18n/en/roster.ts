import { rosterProblems } from '../../../class/roster/roster-error.ts';

/** Texts for importing a roster, submission files or a backup. They are a part of the instructor's catalogue. */
export const rosterEn = {
  importRoster: 'Import a roster',
  rosterFile: 'Excel or CSV file, up to 2 MB',
  rosterPaste: 'Or paste the list',
  whichDecoding:
    'This file does not name its encoding. Click the correct spelling. If none is correct, save the file as .xlsx.',
  sheet: 'Sheet',
  chooseColumns: 'Choose the columns',
  firstRow: 'Is the first row a heading or a person?',
  firstRowIsPerson: 'A person: {cells}',
  firstRowIsHeading: 'A heading. Start at row {row}: {cells}',
  skipped: 'Skipped rows: {rows}',
  layoutGuessed:
    'No known heading. Row {row} is read as the first person. If the table below is wrong, choose the columns.',
  known: 'In the class',
  knownAs: 'Stays {name}',
  addPeople: 'Import ({count})',
  importLocks:
    'After the import, the class code stops working. Everybody who has not joined yet needs a personal code, even if they are on this list. Hand the codes out with “Print codes” on this page.',
  nameColumn: 'Name, or given name',
  familyColumn: 'Family name, if it has its own column',
  rosterStatus: 'Status in the roster',
  inThisClass: 'This class',
  mayHaveJoined: 'Already in the class? ({count})',
  matchUse: 'A matched learner keeps their work, and gets the name and number from the roster.',
  joinedAs: 'Joined as {name}',
  waitingAs: 'Waiting as {name}',
  someoneNew: 'Add as a new learner',
  newPerson: 'New',
  mergeSure:
    'Merge {name} into {other}? That learner gets the results and files of {name}, whose browsers and personal code then sign in as {other}. You cannot undo the copy.',
  mergedInto: 'Merged into {other}',
  unmergeSure:
    'Restore {name} as a separate learner? {other} keeps the merged results, so both will have a grade for the same work.',
  leftOut: 'Left out',
  absentPeople: 'Left out because of their status, unless you select them: {names}',
  duplicates: 'Duplicates, imported only once: {rows}',
  duplicateRow: '{name} (row {row})',
  rosterImported:
    'Imported {count} people. Hand out the personal codes with “Print codes” or “Codes as xlsx”.',
  rosterImportedOne:
    'Imported 1 person. Hand out the personal code with “Print codes” or “Codes as xlsx”.',
  nobodyImported: 'Nobody was added.',
  alreadyPresent: 'Already in the class: {count}.',
  stillRemoved: 'Still removed, until you click Restore: {names}.',
  takeRow: 'Import this row',
  missingFromRoster: 'In the class, but not on this roster: {count}. They stay.',
  restoreAgainSure:
    '{title} already has learners of this backup, with the same personal codes. Archive it afterwards, so that they sign in to the copy. Restore a copy?',
  backupFile: 'Backup (all of its files)',
  backupHasFiles:
    'This class is large, so its backup has {count} files. Check that the browser has saved all of them.',
  backupIncomplete:
    'These files are not one whole backup. Choose all files of one backup together.',
  importHandIns: 'Import submission files',
  importHandInsUse:
    'Learners save them on any copy of the course, at /en/class/homework/. Their results count as reported.',
  handInFiles: 'Submission files, up to 8 MiB each',
  importFiles: 'Import files ({count})',
  skipFile: 'Skip, or choose a learner',
  olderFile: 'This learner has a newer file.',
  fileOfOther: 'This file has the name or number of {other}, but its points would go to {chosen}.',
  importSure: 'Import anyway?',
  importAnyway: 'Import',
  withdrawImport: 'Withdraw the import',
  withdrawImportSure:
    'Withdraw this file from {name}? Its steps and programs stop counting, in every assignment. So does a grade that you gave for this file. The learner’s own work stays.',
  olderImport:
    'An earlier release imported it. If the file had forfeited a step, that stays until you allow a redo.',
  otherLessons: '{name} has no work for this assignment.',
  tooManyFiles: 'Choose at most {max} files at once.',
  replaceHandIn: 'Replace the submission of {time}',
  imported: 'Imported',
  notImported: 'Files that were not imported: {count}',
  classRestored:
    'Restored: {backup}. Open it from the list. Learners must sign in again with their personal codes, and the class code is new.',
  allFilesImported: 'All files are imported. To withdraw one, click its learner.',
  ...rosterProblems,
} as const;
