export * from '../../course/model/checks/api.ts';
