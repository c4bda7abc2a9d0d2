// Loaded before each program on the container's own Node.
import { joinLab } from '../../lab/container/join-lab.ts';

const link = process.env['LAB_LINK'];
if (link !== undefined) joinLab(JSON.parse(link));
