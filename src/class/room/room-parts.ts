import type { Members } from '../people/members.ts';
import type { PersonalCodes } from '../people/secrets.ts';
import type { RoomOptions, RoomPorts } from './room-ports.ts';
import type { RoomState } from './room-state.ts';
import type { Screens } from './screens.ts';

/** What the helpers of a room read. */
export interface RoomParts {
  readonly ports: RoomPorts;
  readonly options: RoomOptions;
  readonly state: RoomState;
  readonly members: Members;
  readonly screens: Screens;
  readonly codes: PersonalCodes;
}
