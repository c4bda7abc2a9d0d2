/** The buttons of a question, where the action has no label of its own. */
export const en = {
  cancel: 'Cancel',
  proceed: 'Continue',
  discard: 'Discard the changes',
  replace: 'Replace',
};
