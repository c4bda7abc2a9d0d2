// Where `svc` expects a machine's services. A lab's setup creates these files, and the lab runs the services.

export const unitFolder = '/usr/lib/svc/units';
export const servicePath = '/usr/lib/svc/service';
export const unitPath = (service: string): string => `${unitFolder}/${service}`;
export const configPath = (service: string): string => `/etc/${service}.properties`;
export const logPath = (service: string): string => `/var/log/${service}.log`;
