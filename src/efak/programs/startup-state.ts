/** The response of `/api/startup`. `ke.sh start` draws its progress bar from it. */
export interface StartupState {
  readonly done: number;
  readonly total: number;
  /** Open connections to the web page. */
  readonly connections: number;
}
